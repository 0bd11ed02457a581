import type { FieldNode, TypeNode } from '../machinery/schema'
import { semanticEqual } from '../machinery/semantic-equal'
import { type Element, elementsOf } from './elements'
import { type FieldSet, isEmpty, nothing, SELF } from './field-set'

type Part = Pick<Element, 'type' | 'field' | 'value'>

/**
 * The fields that an applied configuration sets: structured-merge-diff's `TypedValue.ToFieldSet`.
 */
export function fieldsOf(type: TypeNode, value: unknown): FieldSet {
  return below({ type, field: undefined, value }, false) ?? nothing
}

/**
 * The fields inside a value. With `includeParents`, fields that have children are members too.
 * Undefined for null, and for an empty list unless `includeParents` is set.
 */
function below({ type, field, value }: Part, all: boolean): FieldSet | undefined {
  if (value === null) return undefined
  const elements = elementsOf(type, field, value)
  if (!elements) return nothing
  const set: { [element: string]: FieldSet } = {}
  for (const [key, element] of elements) {
    const node = below(element, all)
    if (!node) continue
    const isIn = (all || element.isItem) && !isEmpty(node)
    set[key] = isIn ? { [SELF]: nothing, ...node } : node
  }
  return type.kind === 'list' && isEmpty(set) && !all ? undefined : set
}

export interface Changes {
  /** Fields that were added or whose value changed. */
  readonly written: FieldSet
  readonly removed: FieldSet
}

/** The fields that differ between two values of one type. */
export function changedFields(type: TypeNode, before: unknown, after: unknown): Changes {
  return (
    compare({ type, field: undefined }, before, after) ?? { written: nothing, removed: nothing }
  )
}

/**
 * Compares two values recursively. Undefined if they are equal; two empty sets mean that the value
 * changed as a whole.
 */
function compare(
  { type, field }: { readonly type: TypeNode; readonly field: FieldNode | undefined },
  before: unknown,
  after: unknown,
): Changes | undefined {
  if (before === after) return undefined
  const [old, next] = [elementsOf(type, field, before), elementsOf(type, field, after)]
  if (!old || !next) {
    return semanticEqual(before, after) ? undefined : { written: nothing, removed: nothing }
  }
  const written: { [element: string]: FieldSet } = {}
  const removed: { [element: string]: FieldSet } = {}
  for (const [key, element] of next) {
    const was = old.get(key)
    if (!was) {
      if (element.value !== null) written[key] = whole(element)
      continue
    }
    const changes = compare(element, was.value, element.value)
    if (!changes) continue
    const isLeaf = isEmpty(changes.written) && isEmpty(changes.removed)
    if (isLeaf || !isEmpty(changes.written)) written[key] = changes.written
    if (!isEmpty(changes.removed)) removed[key] = changes.removed
  }
  for (const [key, element] of old) {
    if (!next.has(key) && element.value !== null) removed[key] = whole(element)
  }
  return isEmpty(written) && isEmpty(removed) ? undefined : { written, removed }
}

/** The field set of an added or removed element: the element itself and everything inside it. */
function whole(element: Element): FieldSet {
  const node = below(element, true) ?? nothing
  return isEmpty(node) ? nothing : { [SELF]: nothing, ...node }
}
