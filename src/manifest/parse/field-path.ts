import type { Status } from '#engine/api/generated/meta-v1'
import { findInvalidBase64, findInvalidQuantity, findValue } from './find-value'

export type YamlPath = readonly (string | number)[]

/**
 * Parses a field path: `spec.containers[0].image` → `['spec', 'containers', 0, 'image']`. A map key
 * may be in brackets too: `labels[app]`.
 */
export function parseFieldPath(text: string): YamlPath {
  const path: (string | number)[] = []
  for (const match of text.matchAll(/\[([^\]]*)\]|([^.[\]]+)/g)) {
    const [, inBrackets, name] = match
    if (name !== undefined) path.push(name)
    else if (inBrackets !== undefined) {
      path.push(/^\d+$/.test(inBrackets) ? Number(inBrackets) : inBrackets.replace(/^"|"$/g, ''))
    }
  }
  return path
}

export interface FieldProblem {
  readonly path: YamlPath
  readonly message: string
  /** Undefined unless the message suggests another spelling. */
  readonly typo?: { readonly wrong: string; readonly right: string } | undefined
}

/**
 * Extracts the errors of individual fields from a failure Status. An error without a field is
 * reported at the root. The rejected `object` is searched for the value when the message has no
 * exact path.
 */
export function fieldProblems(status: Partial<Status>, object?: object): readonly FieldProblem[] {
  const causes = status.details?.causes ?? []
  const message = status.message ?? 'The API server refused this object.'
  const fields = [...message.matchAll(/(?:unknown|duplicate) field "([^"]+)"/g)]
  // The cause for a patch with unknown fields quotes the whole patch, and its message names them.
  const fieldCauses = causes.filter(
    ({ field }) => field && (field !== 'patch' || fields.length === 0),
  )
  if (fieldCauses.length > 0) {
    return fieldCauses.map((cause) => ({
      path: parseFieldPath(cause.field!),
      message: `${cause.field}: ${cause.message ?? cause.reason ?? 'Invalid'}`,
    }))
  }
  if (fields.length > 0) {
    return fields.map(([text, field]) => ({ path: parseFieldPath(field!), message: text }))
  }
  if (/^namespaces ".*" not found$/.test(message)) {
    return [{ path: ['metadata', 'namespace'], message }]
  }
  if (message.endsWith('cannot use generate name with apply')) {
    return [{ path: ['metadata', 'generateName'], message }]
  }
  if (message === 'resource name may not be empty') return [{ path: ['metadata'], message }]
  if (status.reason === 'NoKindMatch') return [{ path: ['kind'], message }]
  return [typeProblem(message, object) ?? { path: [], message }]
}

const IMMUTABLE_ERRORS = [
  /is immutable|may not change|updates to .* are forbidden/,
  /may not add or remove containers|existing toleration can not be modified/,
  /cannot change roleRef|can not be less than status\.capacity/,
]

/** Whether an error of the API server says that a field of an existing object can't be changed. */
export const isImmutableError = (message: string): boolean =>
  IMMUTABLE_ERRORS.some((form) => form.test(message))

const MISMATCH = /cannot unmarshal (\w+)(?: (\S+))? into Go struct field \w+\.([\w.[\]]+) of type/

/** Locates a value of the wrong type. Go's JSON decoder names the field, but without list indexes. */
function typeProblem(message: string, object: object | undefined): FieldProblem | undefined {
  if (message.includes('quantities must match')) {
    return { path: findInvalidQuantity(object) ?? [], message }
  }
  if (message.includes('illegal base64 data')) return { path: findInvalidBase64(object), message }
  const [, type, text, field] = MISMATCH.exec(message) ?? []
  if (type === undefined || field === undefined) return undefined
  // Capitalized segments are Go struct names, not JSON fields.
  const steps = parseFieldPath(field).filter((step) => !/^[A-Z]/.test(String(step)))
  return { path: findValue(object, steps, { type, text }) ?? steps, message }
}
