import { semanticEqual } from '../machinery/semantic-equal'
import type { FieldNode, TypeNode } from '../schema/schema'
import { elementsOf, type ListElement } from './elements'
import { emptySet, type FieldSet, isEmpty, SELF } from './field-set'

type Part = Pick<ListElement, 'type' | 'field' | 'value'>

/**
 * The fields that an applied configuration sets: structured-merge-diff's `TypedValue.ToFieldSet`.
 */
export function toFieldSet(type: TypeNode, value: unknown): FieldSet {
  return collectFields({ type, field: undefined, value }, false) ?? emptySet
}

/**
 * The fields inside a value. With `includeParents`, fields that have children are members too.
 * Undefined for null, and for an empty list unless `includeParents` is set.
 */
function collectFields(
  { type, field, value }: Part,
  includeParents: boolean,
): FieldSet | undefined {
  if (value === null) return undefined
  const elements = elementsOf(type, field, value)
  if (!elements) return emptySet
  const set: { [element: string]: FieldSet } = {}
  for (const [key, element] of elements) {
    const node = collectFields(element, includeParents)
    if (!node) continue
    const isMember = (includeParents || element.isItem) && !isEmpty(node)
    set[key] = isMember ? { [SELF]: emptySet, ...node } : node
  }
  return type.kind === 'list' && isEmpty(set) && !includeParents ? undefined : set
}

export interface FieldChanges {
  /** Fields that were added or whose value changed. */
  readonly written: FieldSet
  readonly removed: FieldSet
}

/** The fields that differ between two values of one type. */
export function changedFields(type: TypeNode, before: unknown, after: unknown): FieldChanges {
  return (
    compare({ type, field: undefined }, before, after) ?? { written: emptySet, removed: emptySet }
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
): FieldChanges | undefined {
  if (before === after) return undefined
  const [old, next] = [elementsOf(type, field, before), elementsOf(type, field, after)]
  if (!old || !next) {
    return semanticEqual(before, after) ? undefined : { written: emptySet, removed: emptySet }
  }
  const written: { [element: string]: FieldSet } = {}
  const removed: { [element: string]: FieldSet } = {}
  for (const [key, element] of next) {
    const oldElement = old.get(key)
    if (!oldElement) {
      if (element.value !== null) written[key] = subtreeFields(element)
      continue
    }
    const changes = compare(element, oldElement.value, element.value)
    if (!changes) continue
    const isLeaf = isEmpty(changes.written) && isEmpty(changes.removed)
    if (isLeaf || !isEmpty(changes.written)) written[key] = changes.written
    if (!isEmpty(changes.removed)) removed[key] = changes.removed
  }
  for (const [key, element] of old) {
    if (!next.has(key) && element.value !== null) removed[key] = subtreeFields(element)
  }
  return isEmpty(written) && isEmpty(removed) ? undefined : { written, removed }
}

/** The field set of an added or removed element: the element itself and everything inside it. */
function subtreeFields(element: ListElement): FieldSet {
  const node = collectFields(element, true) ?? emptySet
  return isEmpty(node) ? emptySet : { [SELF]: emptySet, ...node }
}
