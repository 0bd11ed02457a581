// Creates patches from the differences between objects: apimachinery's `strategicpatch` and
// `jsonmergepatch`.
import { setOwn } from '../../std/json'
import { fieldOf, isPlainObject } from '../../std/plain-object'
import { semanticEqual } from '../machinery/semantic-equal'
import type { FieldNode, TypeNode } from '../schema/schema'

type Plain = { readonly [key: string]: unknown }
type Fields = { [key: string]: unknown }

/** Selects what a diff includes: added and changed fields, deleted fields, or both. */
interface DiffScope {
  readonly changes: boolean
  readonly deletions: boolean
}

interface ThreeWayInput {
  /** The last applied configuration. Undefined if the object was never applied. */
  readonly original: unknown
  /** The configuration that is being applied. */
  readonly modified: unknown
  /** The live object on the server. */
  readonly current: unknown
}

/**
 * The strategic merge patch that turns one object into another: `CreateTwoWayMergePatch`. Empty if
 * they are equal.
 */
export function strategicDiff(type: TypeNode | undefined, before: unknown, after: unknown): Plain {
  return diffMaps(type, plainOf(before), plainOf(after), { changes: true, deletions: true }, false)
}

/**
 * The patch of client-side `kubectl apply`: `CreateThreeWayMergePatch`. Sets the configured fields
 * that differ, deletes those that were applied before and are now omitted, and leaves fields set by
 * other clients unchanged. Empty if nothing changes.
 */
export function threeWayPatch(
  type: TypeNode | undefined,
  { original, modified, current }: ThreeWayInput,
): Plain {
  const desired = plainOf(modified)
  const deletionsOnly = { changes: false, deletions: true }
  const deletions = diffMaps(type, plainOf(original), desired, deletionsOnly, false)
  const changesOnly = { changes: true, deletions: false }
  return mergePatches(
    type,
    deletions,
    diffMaps(type, plainOf(current), desired, changesOnly, false),
  )
}

/**
 * The three-way JSON merge patch, for kinds without a built-in type:
 * `CreateThreeWayJSONMergePatch`. Lists are replaced as a whole.
 */
export function threeWayMergePatch({ original, modified, current }: ThreeWayInput): Plain {
  const deletions = onlyNulls(mergeDiff(plainOf(original), plainOf(modified)))
  const changes = withoutNulls(mergeDiff(plainOf(current), plainOf(modified)))
  return mergePatches(undefined, deletions, changes)
}

/** The JSON merge patch that turns one object into another. */
export function mergeDiff(before: Plain, after: Plain): Plain {
  const patch: Fields = {}
  for (const [key, value] of Object.entries(after)) {
    const old = fieldOf(before, key)
    if (isPlainObject(value) && isPlainObject(old)) {
      const part = mergeDiff(old, value)
      if (Object.keys(part).length > 0) setOwn(patch, key, part)
    } else if (!semanticEqual(old, value)) setOwn(patch, key, value)
  }
  for (const key of Object.keys(before)) if (!Object.hasOwn(after, key)) setOwn(patch, key, null)
  return patch
}

/** The part of a merge patch that deletes fields. */
export function onlyNulls(patch: Plain): Plain {
  const entries = Object.entries(patch).flatMap(([key, value]): [string, unknown][] => {
    if (value === null) return [[key, null]]
    if (!isPlainObject(value)) return []
    const part = onlyNulls(value)
    return Object.keys(part).length > 0 ? [[key, part]] : []
  })
  return Object.fromEntries(entries)
}

function withoutNulls(patch: Plain): Plain {
  const entries = Object.entries(patch).flatMap(([key, value]): [string, unknown][] => {
    if (value === null) return []
    if (!isPlainObject(value)) return [[key, value]]
    const part = withoutNulls(value)
    return Object.keys(part).length > 0 || Object.keys(value).length === 0 ? [[key, part]] : []
  })
  return Object.fromEntries(entries)
}

function diffMaps(
  type: TypeNode | undefined,
  before: Plain,
  after: Plain,
  scope: DiffScope,
  retainsKeys: boolean,
): Plain {
  const patch: Fields = {}
  for (const [key, value] of Object.entries(after)) {
    if (!Object.hasOwn(before, key)) {
      if (scope.changes) setOwn(patch, key, value)
    } else diffField(patch, key, { before: before[key], after: value }, type, scope)
  }
  if (scope.deletions) {
    for (const key of Object.keys(before)) if (!Object.hasOwn(after, key)) setOwn(patch, key, null)
  }
  const hasNew = Object.keys(after).some((key) => !Object.hasOwn(before, key))
  if (retainsKeys && (Object.keys(patch).length > 0 || hasNew)) {
    patch.$retainKeys = Object.keys(after)
      .filter((key) => after[key] !== null)
      .sort()
  }
  return patch
}

interface Change {
  readonly before: unknown
  readonly after: unknown
}

function diffField(
  patch: Fields,
  key: string,
  { before, after }: Change,
  type: TypeNode | undefined,
  scope: DiffScope,
): void {
  const { strategies, mergeKey, childType } = patchMetaOf(type, key)
  if (isPlainObject(before) && isPlainObject(after) && !strategies.includes('replace')) {
    const part = diffMaps(childType, before, after, scope, strategies.includes('retainKeys'))
    if (Object.keys(part).length > 0) setOwn(patch, key, part)
  } else if (Array.isArray(before) && Array.isArray(after) && strategies.includes('merge')) {
    const items = childType?.kind === 'list' ? childType.items : undefined
    if (mergeKey) diffItems(patch, key, { before, after }, { items, mergeKey }, scope)
    else diffScalars(patch, key, before, after, scope)
  } else if (scope.changes && !semanticEqual(before, after)) setOwn(patch, key, after)
}

interface Lists {
  readonly before: readonly unknown[]
  readonly after: readonly unknown[]
}

interface ListShape {
  readonly items: TypeNode | undefined
  readonly mergeKey: string
}

/**
 * Diffs a list whose items have a merge key, such as containers, ports or environment variables.
 */
function diffItems(
  patch: Fields,
  key: string,
  { before, after }: Lists,
  { items, mergeKey }: ListShape,
  scope: DiffScope,
): void {
  const nameOf = (item: unknown) => fieldOf(item, mergeKey)
  if (before.length === 0) {
    if (after.length > 0 && scope.changes) setOwn(patch, key, after)
    return
  }
  const old = new Map(before.map((item) => [nameOf(item), item]))
  const parts: unknown[] = []
  for (const item of after) {
    const name = nameOf(item)
    if (!old.has(name)) {
      if (scope.changes) parts.push(item)
      continue
    }
    const part = diffMaps(items, plainOf(old.get(name)), plainOf(item), scope, false)
    if (Object.keys(part).length > 0) parts.push({ ...part, [mergeKey]: name })
  }
  const names = new Set(after.map(nameOf))
  if (scope.deletions) {
    for (const name of old.keys()) {
      if (!names.has(name)) parts.push({ $patch: 'delete', [mergeKey]: name })
    }
  }
  const isReordered =
    before.length !== after.length ||
    before.some((item, index) => nameOf(item) !== nameOf(after[index]))
  if (parts.length > 0) setOwn(patch, key, parts)
  if (parts.length > 0 || (scope.changes && isReordered)) {
    patch[`$setElementOrder/${key}`] = after.map((item) => ({ [mergeKey]: nameOf(item) }))
  }
}

/** Diffs a list of scalars that has the `merge` strategy, such as finalizers. */
function diffScalars(
  patch: Fields,
  key: string,
  before: readonly unknown[],
  after: readonly unknown[],
  scope: DiffScope,
): void {
  const added = scope.changes ? after.filter((item) => !before.includes(item)) : []
  const removed = scope.deletions ? before.filter((item) => !after.includes(item)) : []
  if (added.length > 0) setOwn(patch, key, added)
  if (removed.length > 0) patch[`$deleteFromPrimitiveList/${key}`] = removed
  if (removed.length > 0 || (scope.changes && before.length > 0 && !semanticEqual(before, after))) {
    patch[`$setElementOrder/${key}`] = after
  }
}

/** Combines two patches into one. Where both set a field, the second takes precedence. */
function mergePatches(type: TypeNode | undefined, first: Plain, second: Plain): Plain {
  const out: Fields = { ...first }
  for (const [key, value] of Object.entries(second)) {
    const other = fieldOf(first, key)
    const { mergeKey, childType } = patchMetaOf(type, key)
    if (isPlainObject(value) && isPlainObject(other))
      setOwn(out, key, mergePatches(childType, other, value))
    else if (mergeKey && Array.isArray(value) && Array.isArray(other)) {
      const items = childType?.kind === 'list' ? childType.items : undefined
      setOwn(out, key, mergePatchItems({ items, mergeKey }, other, value))
    } else setOwn(out, key, value)
  }
  return out
}

function mergePatchItems(
  { items, mergeKey }: ListShape,
  first: readonly unknown[],
  second: readonly unknown[],
): readonly unknown[] {
  const hasKey = (name: unknown) => (item: unknown) => fieldOf(item, mergeKey) === name
  const both = second.map((item) => {
    const other = first.find(hasKey(fieldOf(item, mergeKey)))
    return other ? mergePatches(items, plainOf(other), plainOf(item)) : item
  })
  const rest = first.filter((item) => !second.some(hasKey(fieldOf(item, mergeKey))))
  const isDeletion = (item: unknown) => fieldOf(item, '$patch') === 'delete'
  return [...rest.filter((item) => !isDeletion(item)), ...both, ...rest.filter(isDeletion)]
}

interface PatchMeta {
  readonly strategies: readonly string[]
  readonly mergeKey: string | undefined
  readonly childType: TypeNode | undefined
}

function patchMetaOf(type: TypeNode | undefined, key: string): PatchMeta {
  const field: FieldNode | undefined = type?.kind === 'struct' ? type.fields.get(key) : undefined
  return {
    strategies: field?.patchStrategies ?? [],
    mergeKey: field?.patchMergeKey,
    childType: type?.kind === 'map' ? type.values : field?.type,
  }
}

const plainOf = (value: unknown): Plain => (isPlainObject(value) ? value : {})
