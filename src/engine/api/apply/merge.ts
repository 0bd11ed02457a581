import { semanticEqual } from '../machinery/semantic-equal'
import type { FieldNode, TypeNode } from '../schema/schema'
import { elementsOf, fromElements } from './elements'
import type { FieldSet } from './field-set'

/**
 * Merges an applied configuration into a live value: structured-merge-diff's `TypedValue.Merge`.
 * Unchanged parts are shared with the live value.
 */
export function mergeConfiguration(
  type: TypeNode,
  field: FieldNode | undefined,
  live: unknown,
  applied: unknown,
): unknown {
  if (live === undefined || live === null) return applied
  const [before, desired] = [elementsOf(type, field, live), elementsOf(type, field, applied)]
  if (!before || !desired) return semanticEqual(live, applied) ? live : applied
  const parts = new Map<string, unknown>()
  for (const key of orderKeys([...before.keys()], [...desired.keys()])) {
    const [old, next] = [before.get(key), desired.get(key)]
    const part =
      next && old ? mergeConfiguration(next.type, next.field, old.value, next.value) : undefined
    parts.set(key, part ?? (next ?? old)?.value)
  }
  const value = fromElements(type, parts)
  return semanticEqual(value, live) ? live : value
}

/**
 * The keys of a merged value: the applied keys in the configuration's order, with the other live
 * keys kept in their positions between them.
 */
function orderKeys(before: readonly string[], desired: readonly string[]): readonly string[] {
  const [liveKeys, desiredKeys] = [new Set(before), new Set(desired)]
  const order: string[] = []
  let index = 0
  const takeOthers = () => {
    for (; index < before.length && !desiredKeys.has(before[index]!); index++)
      order.push(before[index]!)
  }
  takeOthers()
  for (const key of desired) {
    order.push(key)
    if (!liveKeys.has(key)) continue
    index++
    takeOthers()
  }
  return order
}

/**
 * Removes the fields that the manager applied last time and that are no longer in `owned`, the
 * union of all managers' fields.
 */
export function pruneFields(
  part: { readonly type: TypeNode; readonly field: FieldNode | undefined; readonly value: unknown },
  lastApplied: FieldSet,
  owned: FieldSet | undefined,
): unknown {
  const { type, field, value } = part
  const elements = elementsOf(type, field, value)
  if (!elements) return value
  let isSame = true
  const parts = new Map<string, unknown>()
  for (const [key, element] of elements) {
    const appliedChild = lastApplied[key]
    if (appliedChild && owned?.[key] === undefined) {
      isSame = false
      continue
    }
    const prunedValue = appliedChild
      ? pruneFields(element, appliedChild, owned?.[key])
      : element.value
    if (prunedValue !== element.value) isSame = false
    parts.set(key, prunedValue)
  }
  return isSame ? value : fromElements(type, parts)
}
