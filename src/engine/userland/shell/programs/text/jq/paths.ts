// Reads, sets and deletes parts of a JSON value by key or path. Upstream has this in `jv_aux.c`.
import { isArray, isObject, JqError, type JqObject, type Json, typeOf } from './json'
import { withOrigin } from './origins'

const indexMax = 1 << 24

/** Evaluates jq's `.[key]`. Returns null if the key or index does not exist. */
export function getKey(value: Json, key: Json): Json {
  if (isObject(value) && typeof key === 'string') return value.get(key) ?? null
  if (isArray(value) && typeof key === 'number') {
    const at = Math.floor(key)
    return value[at < 0 ? at + value.length : at] ?? null
  }
  if (isObject(key) && (isArray(value) || value === null || typeof value === 'string')) {
    return slice(value, key)
  }
  if (value === null && (typeof key === 'string' || typeof key === 'number' || key === null))
    return null
  if (isArray(value) && isArray(key)) return indices(value, key)
  throw new JqError(`Cannot index ${typeOf(value)} with ${describeKey(key)}`)
}

const describeKey = (key: Json) => (typeof key === 'string' ? `string "${key}"` : typeOf(key))

/** Returns every index at which `target` occurs as a contiguous subsequence of `value`. */
export function indices(value: readonly Json[], target: readonly Json[]): Json[] {
  const found: number[] = []
  for (let index = 0; target.length > 0 && index + target.length <= value.length; index++) {
    if (target.every((item, i) => isJsonEqual(item, value[index + i] as Json))) found.push(index)
  }
  return found
}

export function isJsonEqual(a: Json, b: Json, depth = 0): boolean {
  if (a === b) return true
  if (depth > depthMax) return false
  if (isArray(a)) {
    return (
      isArray(b) &&
      a.length === b.length &&
      a.every((item, i) => isJsonEqual(item, b[i] as Json, depth + 1))
    )
  }
  if (!isObject(a) || !isObject(b) || a.size !== b.size) return false
  for (const [key, one] of a) {
    const other = b.get(key)
    if (other === undefined || !isJsonEqual(one, other, depth + 1)) return false
  }
  return true
}

const depthMax = 1_000

/**
 * Resolves a slice key, `{"start": …, "end": …}`, to indexes. A missing bound defaults to the start
 * or end of the value.
 */
function bounds(length: number, key: JqObject): readonly [number, number] {
  const [start = null, end = null] = [key.get('start'), key.get('end')]
  for (const bound of [start, end]) {
    if (bound !== null && typeof bound !== 'number') {
      throw new JqError('Start and end indices of an array slice must be numbers')
    }
  }
  const clamp = (bound: number) => Math.min(length, Math.max(0, bound < 0 ? bound + length : bound))
  const from = start === null ? 0 : Math.floor(clamp(start as number))
  const to = end === null ? length : Math.ceil(clamp(end as number))
  return [from, Math.max(from, to)]
}

function slice(value: readonly Json[] | string | null, key: JqObject): Json {
  if (value === null) return null
  if (typeof value !== 'string') return value.slice(...bounds(value.length, key))
  const characters = [...value]
  return characters.slice(...bounds(characters.length, key)).join('')
}

/** Returns a copy of `value` with `newValue` at `key`. */
export function setKey(value: Json, key: Json, newValue: Json): Json {
  if (typeof key === 'string' && (value === null || isObject(value))) {
    return withOrigin(value, new Map(value ?? []).set(key, newValue))
  }
  if (typeof key === 'number' && (value === null || isArray(value))) {
    const items = [...(value ?? [])]
    const index = Math.floor(key) < 0 ? Math.floor(key) + items.length : Math.floor(key)
    if (index < 0) throw new JqError('Out of bounds negative array index')
    if (index > indexMax) throw new JqError('Array index too large')
    while (items.length < index) items.push(null)
    items[index] = newValue
    return withOrigin(value, items)
  }
  if (isObject(key) && (value === null || isArray(value))) {
    if (!isArray(newValue))
      throw new JqError('A slice of an array can only be assigned another array')
    const items = value ?? []
    const [from, to] = bounds(items.length, key)
    return [...items.slice(0, from), ...newValue, ...items.slice(to)]
  }
  throw new JqError(`Cannot index ${typeOf(value)} with ${describeKey(key)}`)
}

export function setPath(value: Json, path: readonly Json[], newValue: Json): Json {
  const [key, ...rest] = path
  if (key === undefined) return newValue
  return setKey(
    value,
    key,
    rest.length === 0 ? newValue : setPath(getKey(value, key), rest, newValue),
  )
}

export function deletePath(value: Json, path: readonly Json[]): Json {
  const [key, ...rest] = path
  if (key === undefined || value === null) return null
  if (rest.length > 0) {
    const inner = getKey(value, key)
    return inner === null ? value : setKey(value, key, deletePath(inner, rest))
  }
  if (isObject(value) && typeof key === 'string') {
    const copy = new Map(value)
    copy.delete(key)
    return withOrigin(value, copy)
  }
  if (isArray(value) && typeof key === 'number') {
    const at = key < 0 ? key + value.length : key
    return withOrigin(
      value,
      value.filter((_, i) => i !== at),
    )
  }
  if (isArray(value) && isObject(key)) {
    const [from, to] = bounds(value.length, key)
    return [...value.slice(0, from), ...value.slice(to)]
  }
  const containerType = isObject(value) ? 'object' : isArray(value) ? 'array' : undefined
  const description = containerType
    ? `field at ${containerType} index of ${containerType === 'array' ? 'array' : 'object'}`
    : 'fields from'
  throw new JqError(
    containerType
      ? `Cannot delete ${description}`
      : `Cannot delete field at ${typeOf(key)} index of ${typeOf(value)}`,
  )
}
