import type { FieldNode, TypeNode } from '../machinery/schema'
import { semanticEqual } from '../machinery/semantic-equal'
import { elementsOf, joinedParts } from './elements'
import type { FieldSet } from './field-set'

/**
 * Merges an applied configuration into a live value: structured-merge-diff's `TypedValue.Merge`.
 * Unchanged parts are shared with the live value.
 */
export function merged(
  type: TypeNode,
  field: FieldNode | undefined,
  live: unknown,
  applied: unknown,
): unknown {
  if (live === undefined || live === null) return applied
  const [before, wanted] = [elementsOf(type, field, live), elementsOf(type, field, applied)]
  if (!before || !wanted) return semanticEqual(live, applied) ? live : applied
  const parts = new Map<string, unknown>()
  for (const key of inOrder([...before.keys()], [...wanted.keys()])) {
    const [old, next] = [before.get(key), wanted.get(key)]
    const part = next && old ? merged(next.type, next.field, old.value, next.value) : undefined
    parts.set(key, part ?? (next ?? old)?.value)
  }
  const value = joinedParts(type, parts)
  return semanticEqual(value, live) ? live : value
}

/**
 * The keys of a merged value: the applied keys in the configuration's order, with the other live
 * keys kept in their positions between them.
 */
function inOrder(before: readonly string[], wanted: readonly string[]): readonly string[] {
  const [isOld, isWanted] = [new Set(before), new Set(wanted)]
  const order: string[] = []
  let at = 0
  const takeOthers = () => {
    for (; at < before.length && !isWanted.has(before[at]!); at++) order.push(before[at]!)
  }
  takeOthers()
  for (const key of wanted) {
    order.push(key)
    if (!isOld.has(key)) continue
    at++
    takeOthers()
  }
  return order
}

/**
 * Removes the fields that the manager applied last time and that are no longer in `owned`, the
 * union of all managers' fields.
 */
export function pruned(
  part: { readonly type: TypeNode; readonly field: FieldNode | undefined; readonly value: unknown },
  last: FieldSet,
  owned: FieldSet | undefined,
): unknown {
  const { type, field, value } = part
  const elements = elementsOf(type, field, value)
  if (!elements) return value
  let isSame = true
  const parts = new Map<string, unknown>()
  for (const [key, element] of elements) {
    const was = last[key]
    if (was && owned?.[key] === undefined) {
      isSame = false
      continue
    }
    const kept = was ? pruned(element, was, owned?.[key]) : element.value
    if (kept !== element.value) isSame = false
    parts.set(key, kept)
  }
  return isSame ? value : joinedParts(type, parts)
}
