import { closestWord } from '#engine/std/closest-word'
import { childAt } from '#engine/std/plain-object'
import { CURLY_QUOTES } from '#manifest/parse/curly-quotes'
import type { FieldProblem, YamlPath } from '#manifest/parse/field-path'
import {
  definitionOf,
  resolveNode,
  type SchemaData,
  type SchemaNode,
  versionsOf,
} from '#manifest/parse/kubernetes-schema'

/** Appends a suggested fix to the API server's error message, if one is known. */
export function withHint(problem: FieldProblem, object: unknown, schema: SchemaData): FieldProblem {
  if (problem.message.startsWith('no matches for kind')) return kindHint(problem, object, schema)
  const { path, message } = problem
  if (message.includes('illegal base64 data') && path[0] === 'data') {
    return { ...problem, message: appendHint(message, 'For plain text, use stringData.') }
  }
  if (/unknown field/.test(message) && !ownerNear(path, object, schema))
    return withSpelling(problem, String(path.at(-1)), siblingFields(path, object, schema))
  return { ...problem, message: appendHint(message, hintFor(problem, object, schema)) }
}

/**
 * Adds a hint to "no matches for kind": the API versions that serve the kind, or a kind with a
 * similar name.
 */
function kindHint(problem: FieldProblem, object: unknown, schema: SchemaData): FieldProblem {
  const { message } = problem
  const kind = String((object as { readonly kind?: unknown }).kind)
  const otherVersions = versionsOf(schema, kind)
  if (otherVersions.length > 0) {
    return {
      path: ['apiVersion'],
      message: appendHint(message, `Use ${otherVersions.join(' or ')}.`),
    }
  }
  return withSpelling(problem, kind, kindsOf(schema))
}

function withSpelling(problem: FieldProblem, wrong: string, words: Iterable<string>): FieldProblem {
  const right = closestWord(wrong, words)
  if (!right) return problem
  const message = appendHint(problem.message, `Did you mean ${right}?`)
  return { ...problem, message, typo: { wrong, right } }
}

export function appendHint(message: string, hint: string | undefined): string {
  if (!hint) return message
  return `${message}${/[.?!]$/.test(message) ? '' : '.'} ${hint}`
}

function hintFor(
  { path, message }: FieldProblem,
  object: unknown,
  schema: SchemaData,
): string | undefined {
  if (isComposeVolume(path, object)) return COMPOSE_VOLUME
  if (/unknown field/.test(message)) {
    const owner = ownerNear(path, object, schema)
    return `Check its indentation, because ${path.at(-1)} is a field of ${owner}.`
  }
  if (/cannot unmarshal (number|bool)\b.* of type string/.test(message)) {
    return 'Put the value in quotes.'
  }
  const value = path.reduce<unknown>(childAt, object)
  if (typeof value !== 'string') return undefined
  if (/[“”„‘’‚]/.test(value)) return `This text has curly quotes. ${CURLY_QUOTES}`
  const isQuoted = /cannot unmarshal string .* of type (u?int\d*|float\d*|bool)/.test(message)
  return isQuoted && /^(-?[\d.]+|true|false)$/.test(value) ? 'Remove the quotes.' : undefined
}

const COMPOSE_VOLUME =
  "That is Docker Compose's form. Use volumeMounts in the container, and volumes in the pod."

/** Whether the path leads to, or into, a list of volumes with an item such as `./data:/data`. */
function isComposeVolume(path: YamlPath, object: unknown): boolean {
  const end = path.findLastIndex((step) => step === 'volumes' || step === 'volumeMounts') + 1
  const list = end > 0 && path.slice(0, end).reduce<unknown>(childAt, object)
  return Array.isArray(list) && list.some((item) => typeof item === 'string' && item.includes(':/'))
}

/** Names the field that would own an unknown field if that were indented differently, if any. */
function ownerNear(path: YamlPath, object: unknown, schema: SchemaData): string | undefined {
  const name = String(path.at(-1))
  const parent = path.slice(0, -1)
  const keysAt = (at: YamlPath) => Object.keys(Object(at.reduce<unknown>(childAt, object)))
  // The line above ends the previous field, and also the last field of each level within that.
  const deeper: YamlPath[] = []
  let key = keysAt(parent)[keysAt(parent).indexOf(name) - 1]
  for (let at = parent; key !== undefined; key = keysAt(at).at(-1)) {
    at = [...at, /^\d+$/.test(key) ? Number(key) : key]
    if (typeof at.reduce<unknown>(childAt, object) !== 'object') break
    deeper.push(at)
  }
  const outer = parent.map((_, depth) => parent.slice(0, depth)).reverse()
  const owner = [...deeper, ...outer].find(
    (at) =>
      siblingFields([...at, name], object, schema).includes(name) && !keysAt(at).includes(name),
  )
  return (
    owner && (owner.filter((step) => typeof step === 'string').join('.') || 'the object itself')
  )
}

/** Returns the field names that the schema allows next to the field at `path`. */
function siblingFields(path: YamlPath, object: unknown, schema: SchemaData): readonly string[] {
  const { apiVersion, kind } = object as { readonly apiVersion?: string; readonly kind?: string }
  const root = definitionOf(schema, apiVersion ?? '', kind ?? '')
  const parent = path.slice(0, -1).reduce<SchemaNode | undefined>((node, step) => {
    const { properties, items, additionalProperties } = resolveNode(schema, node) ?? {}
    if (typeof step === 'number') return items
    return (
      properties?.[step] ??
      (typeof additionalProperties === 'object' ? additionalProperties : undefined)
    )
  }, root)
  return Object.keys(resolveNode(schema, parent)?.properties ?? {})
}

/** Returns the names of all kinds in the schema. */
function kindsOf(schema: SchemaData): ReadonlySet<string> {
  return new Set(
    Object.values(schema.definitions)
      .filter(({ properties }) => properties?.metadata)
      .flatMap((definition) => definition['x-kubernetes-group-version-kind'] ?? [])
      .map(({ kind }) => kind),
  )
}
