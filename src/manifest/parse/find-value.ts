import { parseQuantity } from '#engine/api/machinery/quantity'
import { invalidBase64Offset } from '#engine/std/base64'
import type { YamlPath } from './field-path'

/** The value to search for: its JSON type and, if the error message has it, its text. */
interface ValueQuery {
  readonly type: string
  readonly text?: string
}

/** Resolves a path without list indexes to the full path of the first matching value. */
export function findValue(from: unknown, steps: YamlPath, query: ValueQuery): YamlPath | undefined {
  const [step, ...rest] = steps
  if (step === undefined) {
    if (matchesQuery(from, query)) return []
    return searchEntries(from, (value) => (matchesQuery(value, query) ? [] : undefined))
  }
  if (Array.isArray(from) && typeof step === 'string') {
    return searchEntries(from, (item) => findValue(item, steps, query))
  }
  const found = findValue(own(from, step), rest, query)
  return found && [step, ...found]
}

const RESOURCE_LIST_FIELDS = ['requests', 'limits', 'overhead', 'hard', 'capacity', 'allocatable']
const QUANTITY_FIELDS = ['sizeLimit', 'divisor']

/**
 * The path of the first invalid quantity in an object. The API server's error doesn't name the
 * field.
 */
export function findInvalidQuantity(from: unknown): YamlPath | undefined {
  const isInvalid = (value: unknown) =>
    typeof value === 'string' ? !parseQuantity(value).ok : typeof value !== 'number'
  return searchEntries(from, (value, key) => {
    if (QUANTITY_FIELDS.includes(String(key))) return isInvalid(value) ? [] : undefined
    if (!RESOURCE_LIST_FIELDS.includes(String(key))) return findInvalidQuantity(value)
    return searchEntries(value, (quantity) => (isInvalid(quantity) ? [] : undefined))
  })
}

/** The path of the first value of a Secret or a ConfigMap that isn't base64. Empty if there is none. */
export function findInvalidBase64(object: unknown): YamlPath {
  const field = own(object, 'kind') === 'Secret' ? 'data' : 'binaryData'
  const isInvalid = (value: unknown) => invalidBase64Offset(String(value)) >= 0
  const key = searchEntries(own(object, field), (value) => (isInvalid(value) ? [] : undefined))
  return key ? [field, ...key] : []
}

/**
 * Calls `search` for each entry of a list or map. Returns the first path found, prefixed with the
 * entry's key.
 */
function searchEntries(
  from: unknown,
  search: (value: unknown, key: string | number) => YamlPath | undefined,
): YamlPath | undefined {
  if (typeof from !== 'object' || from === null) return undefined
  const isList = Array.isArray(from)
  for (const [name, value] of Object.entries(from)) {
    const key = isList ? Number(name) : name
    const found = search(value, key)
    if (found) return [key, ...found]
  }
  return undefined
}

function own(from: unknown, step: string | number): unknown {
  if (typeof from !== 'object' || from === null || !Object.hasOwn(from, step)) return undefined
  return (from as { readonly [field: string]: unknown })[step]
}

function matchesQuery(value: unknown, { type, text }: ValueQuery): boolean {
  const actualType = Array.isArray(value) ? 'array' : typeof value
  return actualType.startsWith(type) && (text === undefined || String(value) === text)
}
