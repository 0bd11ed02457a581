// Decodes request bodies: apimachinery's JSON serializer, with the messages of the API server's
// `transformDecodeError`.

import { goQuote } from '../../std/go-text'
import { parseJson } from '../../std/json'
import type { Fields } from '../../std/plain-object'
import type { Status } from '../generated/meta-v1'
import { badRequestStatus, requestEntityTooLargeStatus } from '../machinery/status'
import type { KubeObject } from '../object'
import { decodeValue, jsonType } from './decode-value'
import { structOfKind } from './schema'

export { decodeValue }

/** How a request treats unknown and duplicate fields. The API server's default is `Warn`. */
export type FieldValidation = 'Strict' | 'Warn' | 'Ignore'

export interface DecodeRequest {
  /** The request body, as a JSON string or as plain data. */
  readonly body: unknown
  /** The group, version and kind that the request path expects. */
  readonly group: string
  readonly version: string
  readonly kind: string
  readonly fieldValidation?: FieldValidation | undefined
  /**
   * A previously decoded object, such as the stored one. Subtrees that the request body shares with
   * it are not decoded again.
   */
  readonly baseline?: unknown
  /** The maximum length of a body that is a string. Defaults to 3 MiB. */
  readonly lengthMax?: number
}

export type DecodeResult =
  | { readonly ok: true; readonly object: KubeObject; readonly warnings: readonly string[] }
  | { readonly ok: false; readonly status: Status }

/**
 * Decodes a request body as the API server does. Checks the kind, the version, field types, and
 * unknown and duplicate fields. Drops nulls and unknown fields, and canonicalizes quantities and
 * times. Plain data that needs no change is returned by reference. Does not apply defaults or Go's
 * zero values.
 */
export function decodeBody(request: DecodeRequest): DecodeResult {
  const parsed = parseBody(request)
  if ('status' in parsed) return { ok: false, status: parsed.status }
  const { body, duplicates } = parsed
  const typeMeta = parseTypeMeta(body)
  if (typeof typeMeta === 'string') return unrecognizedBody(request, typeMeta)
  const apiVersion = typeMeta.apiVersion ?? formatApiVersion(request.group, request.version)
  const kind = typeMeta.kind ?? request.kind
  const slash = apiVersion.indexOf('/')
  const group = slash < 0 ? '' : apiVersion.slice(0, slash)
  const version = apiVersion.slice(slash + 1)
  const cannotHandle = (reason: string): DecodeResult =>
    badRequest(
      `${kind} in version ${goQuote(version)} cannot be handled as a ${request.kind}: ${reason}`,
    )
  const type = structOfKind(group, version, kind)
  if (type === undefined) return cannotHandle(notRegisteredMessage(apiVersion, kind))
  const typed = decodeValue(type, body, request.baseline)
  if (typed.error !== undefined) return cannotHandle(typed.error)
  const validation = request.fieldValidation ?? 'Warn'
  const strict = validation === 'Ignore' ? [] : concat(typed.strict, duplicates)
  if (validation === 'Strict' && strict.length > 0) {
    return cannotHandle(`strict decoding error: ${strict.join(', ')}`)
  }
  if (kind !== request.kind || group !== request.group || version !== request.version) {
    return rejectKindMismatch(request, { group, version, kind, apiVersion })
  }
  return {
    ok: true,
    object: withTypeMeta((typed.value ?? {}) as KubeObject, apiVersion, kind),
    warnings: strict,
  }
}

function concat(a: readonly string[], b: readonly string[]): readonly string[] {
  if (b.length === 0) return a
  return [...a, ...b]
}

type BodyOfKind = Pick<DecodeRequest, 'body' | 'kind' | 'lengthMax'>

/** The error for a body whose `apiVersion` and `kind` can't be determined. */
export function unrecognizedBody({ body, kind }: BodyOfKind, reason: string): DecodeResult {
  const summary = summarizeBody(typeof body === 'string' ? body : undefined, body)
  return badRequest(`${unrecognizedMessage(kind)}: ${reason} (${summary})`)
}

/** Parses a body that is a JSON string. `duplicates` are the messages for its duplicate fields. */
export function parseBody(
  request: BodyOfKind,
): { body: unknown; duplicates: readonly string[] } | { status: Status } {
  const text = request.body
  if (typeof text !== 'string') return { body: request.body, duplicates: [] }
  const lengthMax = request.lengthMax
  const parsed = parseJson(text, lengthMax === undefined ? undefined : { lengthMax })
  if (parsed.ok) {
    const duplicates = parsed.duplicates.map((path) => `duplicate field ${goQuote(path)}`)
    return { body: parsed.value, duplicates: [...new Set(duplicates)] }
  }
  if (parsed.tooLarge !== undefined) return { status: requestEntityTooLargeStatus(parsed.tooLarge) }
  const reason = `couldn't get version/kind; json parse error: ${parsed.error}`
  return {
    status: badRequestStatus(
      `${unrecognizedMessage(request.kind)}: ${reason} (${summarizeBody(text, {})})`,
    ),
  }
}

const TYPE_META_STRUCT =
  'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }'

/** Returns a body's `apiVersion` and `kind`, or Go's error if either is not a string. */
export function parseTypeMeta(
  body: unknown,
): { readonly apiVersion?: string; readonly kind?: string } | string {
  const typeError = (actual: string, where: string) =>
    `couldn't get version/kind; json parse error: json: cannot unmarshal ${actual} into Go ${where}`
  const type = jsonType(body)
  if (type === 'null') return {}
  if (type !== 'object') return typeError(type, `value of type ${TYPE_META_STRUCT}`)
  const { apiVersion, kind } = body as Fields
  if (typeof apiVersion === 'string' && typeof kind === 'string' && apiVersion && kind) {
    return { apiVersion, kind }
  }
  for (const [name, value] of [
    ['apiVersion', apiVersion],
    ['kind', kind],
  ] as const) {
    if (value === undefined || value === null || typeof value === 'string') continue
    return typeError(jsonType(value), `struct field .${name} of type string`)
  }
  return {
    apiVersion: (apiVersion as string | null | undefined) || undefined,
    kind: (kind as string | null | undefined) || undefined,
  }
}

/** The API server's error message for a body that is not JSON and cannot be decoded. */
export function decodeErrorMessage(body: {
  /** The kind that the request path expects. */
  readonly expected: string
  readonly error: string
  /** The `apiVersion` and `kind` that the body declares. Undefined if they could not be decoded. */
  readonly found: { readonly apiVersion: string; readonly kind: string } | undefined
  /** The raw body, one character per byte. */
  readonly body: string
}): string {
  const { expected, error, found } = body
  if (!found?.kind)
    return `${unrecognizedMessage(expected)}: ${error} (${summarizeBody(body.body, {})})`
  const version = found.apiVersion.slice(found.apiVersion.indexOf('/') + 1)
  return `${found.kind} in version ${goQuote(version)} cannot be handled as a ${expected}: ${error}`
}

function formatApiVersion(group: string, version: string): string {
  return group === '' ? version : `${group}/${version}`
}

function unrecognizedMessage(kind: string): string {
  return `the object provided is unrecognized (must be of type ${kind})`
}

function notRegisteredMessage(apiVersion: string, kind: string): string {
  const where = 'in scheme "pkg/api/legacyscheme/scheme.go:30"'
  return `no kind ${goQuote(kind)} is registered for version ${goQuote(apiVersion)} ${where}`
}

function rejectKindMismatch(
  request: DecodeRequest,
  actual: {
    readonly group: string
    readonly version: string
    readonly kind: string
    readonly apiVersion: string
  },
): DecodeResult {
  const expected = formatApiVersion(request.group, request.version)
  if (actual.kind === request.kind) {
    return badRequest(
      `the API version in the data (${actual.apiVersion}) does not match the expected API version ` +
        `(${expected})`,
    )
  }
  const internal = request.group === '' ? 'core' : request.group.split('.')[0]
  return badRequest(
    `${actual.kind} in version ${goQuote(actual.version)} cannot be handled as a ${request.kind}: ` +
      `converting (${actual.version}.${actual.kind}) to (${internal}.${request.kind}): unknown conversion`,
  )
}

export function badRequest(message: string): DecodeResult {
  return { ok: false, status: badRequestStatus(message) }
}

/**
 * The first 30 bytes of a body, as the API server quotes them in errors: hexadecimal unless the
 * body starts with `{`.
 */
function summarizeBody(text: string | undefined, body: unknown): string {
  const json = text ?? JSON.stringify(body) ?? ''
  if (json.length === 0) return '<empty>'
  const head = json.slice(0, 30)
  const tail = json.length > 30 ? ' ...' : ''
  if (json.startsWith('{')) return head + tail
  let hex = ''
  for (let i = 0; i < head.length; i++) hex += head.charCodeAt(i).toString(16).padStart(2, '0')
  return hex + tail
}

function withTypeMeta(object: KubeObject, apiVersion: string, kind: string): KubeObject {
  if (object.apiVersion === apiVersion && object.kind === kind) return object
  return { ...object, kind, apiVersion }
}
