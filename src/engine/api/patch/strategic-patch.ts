import { goValue } from '../../std/go-text'
import { setOwn } from '../../std/json'
import { type Fields, isPlainObject } from '../../std/plain-object'
import type { FieldNode, TypeNode } from '../schema/schema'

type Mutable = { [key: string]: unknown }

const DOLLAR = 36
const DIRECTIVE = '$patch'
const RETAIN_KEYS = '$retainKeys'
const DELETE_FROM = '$deleteFromPrimitiveList/'
const SET_ORDER = '$setElementOrder/'

type StrategicPatchResult =
  | { readonly ok: true; readonly value: unknown }
  /**
   * The patch failed. `code` is the HTTP status of the API server's response: 400, 422, or 500 for
   * errors that it doesn't wrap in a Status error.
   */
  | { readonly ok: false; readonly code: 400 | 422 | 500; readonly error: string }

class PatchError {
  readonly code: 400 | 422 | 500
  readonly message: string
  constructor(code: 400 | 422 | 500, message: string) {
    this.code = code
    this.message = message
  }
}

/**
 * Applies a strategic merge patch: apimachinery's `StrategicMergeMapPatch`. Lists are merged by the
 * schema's merge keys. Supports `$patch`, `$deleteFromPrimitiveList`, `$setElementOrder` and
 * `$retainKeys`. Neither input is mutated, and unchanged parts are shared.
 */
export function applyStrategicPatch(
  type: TypeNode,
  original: unknown,
  patch: unknown,
): StrategicPatchResult {
  if (!isPlainObject(patch)) return { ok: false, code: 400, error: 'invalid JSON document' }
  try {
    return { ok: true, value: mergeMap(isPlainObject(original) ? original : {}, patch, type) }
  } catch (error) {
    if (error instanceof PatchError) return { ok: false, code: error.code, error: error.message }
    throw error
  }
}

function isNull(value: unknown): value is null | undefined {
  return value === null || value === undefined
}

function getOwn(object: Fields, key: string): unknown {
  return Object.hasOwn(object, key) ? object[key] : undefined
}

/** A struct's field by name. Undefined for an unknown field, or if the type is not a struct. */
function fieldOf(type: TypeNode | undefined, key: string): FieldNode | undefined {
  return type?.kind === 'struct' ? type.fields.get(key) : undefined
}

function childTypeOf(type: TypeNode | undefined, key: string): TypeNode | undefined {
  if (type?.kind === 'map') return type.values
  return fieldOf(type, key)?.type
}

function mergeMap(original: Fields, patch: Fields, type: TypeNode | undefined): Fields {
  for (const key in patch) {
    if (key.charCodeAt(0) === DOLLAR) return mergeWithDirectives(original, patch, type)
  }
  let out: Mutable | undefined
  let removedKeys: string[] | undefined
  for (const name in patch) {
    const before = getOwn(original, name)
    const value = mergeField(before, name, patch[name], false, type)
    if (value === undefined) {
      if (Object.hasOwn(original, name)) {
        removedKeys ??= []
        removedKeys.push(name)
      }
    } else if (before !== value) {
      out ??= Object.assign({}, original)
      setOwn(out, name, value)
    }
  }
  return removedKeys ? omitKeys(out ?? original, removedKeys) : (out ?? original)
}

/**
 * Copies an object without some keys. Avoids `delete`, which would make all later reads of the
 * object slow.
 */
function omitKeys(object: Fields, removedKeys: readonly string[]): Fields {
  const out: Mutable = {}
  for (const key of Object.keys(object))
    if (!removedKeys.includes(key)) setOwn(out, key, object[key])
  return out
}

function mergeWithDirectives(original: Fields, patch: Fields, type: TypeNode | undefined): Fields {
  const directive = getOwn(patch, DIRECTIVE)
  if (directive !== undefined) return applyDirective(directive, patch)
  let out = retainKeys(original, patch)
  const ordered = new Set<string>()
  for (const key of Object.keys(patch)) {
    if (!key.startsWith(SET_ORDER)) continue
    const name = key.slice(SET_ORDER.length)
    ordered.add(name)
    out = withField(out, name, applyElementOrder(out, patch, { key, name }, type))
  }
  for (const key of Object.keys(patch)) {
    if (key === RETAIN_KEYS || key.startsWith(SET_ORDER) || ordered.has(key)) continue
    const isDeletion = key.startsWith(DELETE_FROM)
    const name = isDeletion ? key.slice(DELETE_FROM.length) : key
    out = withField(out, name, mergeField(getOwn(out, name), name, patch[key], isDeletion, type))
  }
  return out
}

/**
 * Copies an object with one field set, or removed if the value is undefined. Returns the same
 * object if nothing changes.
 */
function withField(object: Fields, key: string, value: unknown): Fields {
  if (getOwn(object, key) === value && (value !== undefined || !Object.hasOwn(object, key))) {
    return object
  }
  if (value === undefined) return omitKeys(object, [key])
  const copy: Mutable = { ...object }
  setOwn(copy, key, value)
  return copy
}

function applyDirective(directive: unknown, patch: Fields): Fields {
  if (directive === 'replace') {
    const { [DIRECTIVE]: _, ...rest } = patch
    return rest
  }
  if (directive === 'delete') return {}
  throw new PatchError(500, `unknown patch type: ${goValue(directive)} in map: ${goValue(patch)}`)
}

function retainKeys(original: Fields, patch: Fields): Fields {
  const list = getOwn(patch, RETAIN_KEYS)
  if (list === undefined) return original
  if (!Array.isArray(list)) throw new PatchError(400, 'invalid patch format of retainKeys')
  for (const key of Object.keys(patch)) {
    if (key === RETAIN_KEYS || isNull(patch[key])) continue
    if (key.startsWith(DELETE_FROM) || key.startsWith(SET_ORDER)) continue
    if (!list.includes(key)) {
      throw new PatchError(422, "patch content doesn't match retainKeys list")
    }
  }
  let out = original
  for (const key of Object.keys(original)) {
    if (!list.includes(key)) out = withField(out, key, undefined)
  }
  return out
}

function mergeField(
  before: unknown,
  name: string,
  change: unknown,
  isDeletion: boolean,
  type: TypeNode | undefined,
): unknown {
  if (isDeletion && !Array.isArray(change)) {
    throw new PatchError(400, 'invalid patch format of primitive list')
  }
  if (isNull(change)) return undefined
  if (typeof change !== 'object') return change
  if (isNull(before) || kindOf(before) !== kindOf(change)) {
    return isDeletion ? before : withoutDirectives(change)
  }
  const strategies = fieldOf(type, name)?.patchStrategies ?? []
  if (isPlainObject(before)) {
    if (strategies.includes('replace')) return change
    return mergeMap(before, change as Fields, childTypeOf(type, name))
  }
  if (Array.isArray(before)) {
    if (!strategies.includes('merge') && !isDeletion) return withoutDirectives(change)
    const list = change as readonly unknown[]
    return isDeletion
      ? before.filter((item) => !list.includes(item))
      : mergeList(before, list, listShapeOf(type, name))
  }
  return change
}

interface ListShape {
  readonly mergeKey: string | undefined
  readonly items: TypeNode | undefined
  readonly isMerged: boolean
}

function listShapeOf(type: TypeNode | undefined, name: string): ListShape {
  const field = fieldOf(type, name)
  const list = childTypeOf(type, name)
  return {
    mergeKey: field?.patchMergeKey,
    items: list?.kind === 'list' ? list.items : undefined,
    isMerged: field?.patchStrategies.includes('merge') ?? false,
  }
}

function kindOf(value: unknown): string {
  return Array.isArray(value) ? 'slice' : isPlainObject(value) ? 'map' : typeof value
}

function applyElementOrder(
  original: Fields,
  patch: Fields,
  directive: { readonly key: string; readonly name: string },
  type: TypeNode | undefined,
): unknown {
  const order = patch[directive.key]
  if (!Array.isArray(order)) {
    throw new PatchError(400, 'invalid patch format of setElementOrder list')
  }
  const shape = listShapeOf(type, directive.name)
  const before = getOwn(original, directive.name)
  const change = getOwn(patch, directive.name)
  validateElementOrder(change, order, shape.mergeKey)
  if (isNull(before) && isNull(change)) {
    return Object.hasOwn(patch, directive.name) ? undefined : before
  }
  if (change === null) return undefined
  let merged: readonly unknown[]
  if (!Array.isArray(change)) merged = before as readonly unknown[]
  else if (!Array.isArray(before)) merged = withoutDirectives(change) as readonly unknown[]
  else merged = shape.isMerged ? mergeList(before, change, shape) : change
  if (!Array.isArray(merged)) return merged
  return reorderItems(merged, order, Array.isArray(before) ? before : [], shape.mergeKey)
}

function validateElementOrder(
  change: unknown,
  order: readonly unknown[],
  mergeKey: string | undefined,
): void {
  if (!Array.isArray(change)) return
  let index = 0
  for (const item of change) {
    if (isPlainObject(item) && Object.hasOwn(item, DIRECTIVE)) continue
    const id = identityOf(item, mergeKey)
    while (index < order.length && identityOf(order[index], mergeKey) !== id) index += 1
    if (index >= order.length) {
      throw new PatchError(
        500,
        `The order in patch list:\n${goValue(change)}\n doesn't match $setElementOrder list:\n` +
          `${goValue(order)}\n`,
      )
    }
    index += 1
  }
}

/**
 * The identity of a list item: the value of its merge key, or the item itself if it is a scalar.
 */
function identityOf(item: unknown, mergeKey: string | undefined): unknown {
  return mergeKey !== undefined && isPlainObject(item) ? getOwn(item, mergeKey) : item
}

function mergeList(
  original: readonly unknown[],
  patch: readonly unknown[],
  shape: ListShape,
): readonly unknown[] {
  if (patch.length === 0) return original
  const sample = original.length > 0 ? original[0] : patch[0]
  if (Array.isArray(sample)) throw new PatchError(422, 'lists of lists are not supported')
  if (!isPlainObject(sample)) {
    return reorderItems([...new Set([...original, ...patch])], patch, original, undefined)
  }
  const { mergeKey } = shape
  if (mergeKey === undefined) {
    throw new PatchError(500, `cannot merge lists without merge key for ${shape.items?.goName}`)
  }
  const { base, changes } = applyListDirectives(original, patch, mergeKey)
  const merged = base.slice()
  let last = -1
  let isInOrder = true
  for (const change of changes) {
    const at = mergeItem(merged, change, mergeKey, shape.items)
    if (at <= last || at >= base.length) isInOrder = false
    last = at
  }
  return isInOrder ? reuseIfEqual(merged, base) : reorderItems(merged, changes, base, mergeKey)
}

function applyListDirectives(
  original: readonly unknown[],
  patch: readonly unknown[],
  mergeKey: string,
): { readonly base: readonly unknown[]; readonly changes: readonly Fields[] } {
  let base = original
  let isReplaced = false
  const changes: Fields[] = []
  for (const item of patch) {
    if (!isPlainObject(item)) throw new PatchError(500, 'list element types are not identical')
    const directive = getOwn(item, DIRECTIVE)
    if (directive === undefined) changes.push(item)
    else if (directive === 'replace') isReplaced = true
    else if (directive === 'delete') {
      const key = keyOfItem(item, mergeKey)
      const remaining = base.filter((other) => identityOf(other, mergeKey) !== key)
      if (remaining.length < base.length) base = remaining
    } else if (directive === 'merge') {
      throw new PatchError(500, 'merging lists cannot yet be specified in the patch')
    } else applyDirective(directive, item)
  }
  return isReplaced ? { base: changes, changes: [] } : { base, changes }
}

function keyOfItem(item: Fields, mergeKey: string): unknown {
  const key = item[mergeKey]
  if (typeof key === 'string' || Object.hasOwn(item, mergeKey)) return key
  throw new PatchError(
    500,
    `map: ${goValue(item)} does not contain declared merge key: ${mergeKey}`,
  )
}

/**
 * Merges a patch item into the list item with the same merge key, or appends it. Returns the item's
 * index.
 */
function mergeItem(
  list: unknown[],
  change: Fields,
  mergeKey: string,
  type: TypeNode | undefined,
): number {
  const key = keyOfItem(change, mergeKey)
  for (let i = 0; i < list.length; i++) {
    const item = list[i]
    if (!isPlainObject(item) || keyOfItem(item, mergeKey) !== key) continue
    list[i] = mergeMap(item, change, type)
    return i
  }
  return list.push(withoutDirectives(change)) - 1
}

/**
 * Sorts the items listed in `order` into that order. The other items go between them, as near to
 * their old positions as possible: `normalizeElementOrder`.
 */
function reorderItems(
  merged: readonly unknown[],
  order: readonly unknown[],
  before: readonly unknown[],
  mergeKey: string | undefined,
): readonly unknown[] {
  const requestedIndexes = indexesByIdentity(order, mergeKey)
  if (isOrdered(merged, requestedIndexes, mergeKey)) return reuseIfEqual(merged, before)
  const oldIndexes = indexesByIdentity(before, mergeKey)
  const indexIn = (map: ReadonlyMap<unknown, number>, item: unknown): number =>
    map.get(identityOf(item, mergeKey)) ?? Number.POSITIVE_INFINITY
  const named: unknown[] = []
  const others: unknown[] = []
  for (const item of merged) {
    ;(requestedIndexes.has(identityOf(item, mergeKey)) ? named : others).push(item)
  }
  named.sort((a, b) => indexIn(requestedIndexes, a) - indexIn(requestedIndexes, b))
  others.sort((a, b) => indexIn(oldIndexes, a) - indexIn(oldIndexes, b) || 0)
  const out: unknown[] = []
  let n = 0
  let o = 0
  while (n < named.length || o < others.length) {
    if (n >= named.length) out.push(others[o++])
    else if (o >= others.length) out.push(named[n++])
    else {
      const [left, right] = [indexIn(oldIndexes, others[o]), indexIn(oldIndexes, named[n])]
      const isBefore = Number.isFinite(left) && Number.isFinite(right) && left < right
      out.push(isBefore ? others[o++] : named[n++])
    }
  }
  return reuseIfEqual(out, before)
}

function indexesByIdentity(
  list: readonly unknown[],
  mergeKey: string | undefined,
): ReadonlyMap<unknown, number> {
  const indexes = new Map<unknown, number>()
  for (let i = 0; i < list.length; i++) indexes.set(identityOf(list[i], mergeKey), i)
  return indexes
}

/**
 * Whether a list is already in the order that a patch requests. False if that order omits one of
 * the list's items.
 */
function isOrdered(
  items: readonly unknown[],
  requestedIndexes: ReadonlyMap<unknown, number>,
  mergeKey: string | undefined,
): boolean {
  let last = -1
  for (let i = 0; i < items.length; i++) {
    const index = requestedIndexes.get(identityOf(items[i], mergeKey))
    if (index === undefined || index < last) return false
    last = index
  }
  return true
}

/**
 * Returns `before` if `list` has identical items, otherwise `list`, so that a list that a patch
 * didn't change keeps its identity.
 */
function reuseIfEqual(list: readonly unknown[], before: readonly unknown[]): readonly unknown[] {
  if (list.length !== before.length) return list
  for (let i = 0; i < list.length; i++) if (list[i] !== before[i]) return list
  return before
}

/**
 * Strips directives and nulls from a value that the patch adds. Returns the same value if it has
 * none.
 */
function withoutDirectives(value: unknown): unknown {
  if (typeof value !== 'object') return value
  if (Array.isArray(value)) {
    let out: unknown[] | undefined
    for (let i = 0; i < value.length; i++) {
      const item: unknown = value[i]
      const hasDirective = isPlainObject(item) && Object.hasOwn(item, DIRECTIVE)
      const clean = hasDirective ? stripItemDirective(item) : withoutDirectives(item)
      if (out === undefined && clean !== item) out = value.slice(0, i)
      if (clean !== undefined) out?.push(clean)
    }
    return out ?? value
  }
  if (!isPlainObject(value)) return value
  let out: Mutable | undefined
  let removedKeys: string[] | undefined
  for (const key in value) {
    const item = value[key]
    const clean = item === null || isDirective(key) ? undefined : withoutDirectives(item)
    if (clean === item && clean !== undefined) continue
    if (clean === undefined) {
      removedKeys ??= []
      removedKeys.push(key)
    } else {
      out ??= { ...value }
      setOwn(out, key, clean)
    }
  }
  return removedKeys ? omitKeys(out ?? value, removedKeys) : (out ?? value)
}

function isDirective(key: string): boolean {
  if (key.charCodeAt(0) !== DOLLAR) return false
  if (key === DIRECTIVE || key === RETAIN_KEYS) return true
  return key.startsWith(DELETE_FROM) || key.startsWith(SET_ORDER)
}

/**
 * Strips the `$patch` directive from an item of a list that a strategic merge patch adds. Undefined
 * if the item is dropped: for `$patch: delete`, or if it has no other fields.
 */
function stripItemDirective(item: Fields): unknown {
  if (item[DIRECTIVE] === 'delete') return undefined
  const rest = withoutDirectives(item) as Fields
  return Object.keys(rest).length === 0 ? undefined : rest
}
