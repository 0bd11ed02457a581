import { compareText } from '../machinery/go-text'

/**
 * A set of fields in the `fieldsV1` encoding: structured-merge-diff's `fieldpath.Set`. Keys are
 * `f:name` (a field), `k:{"name":"web"}` (a list item by its keys) and `v:"text"` (a set item). A
 * leaf is always a member; a node with children is a member only if it has the key `.`.
 */
export interface FieldSet {
  readonly [element: string]: FieldSet
}

export const SELF = '.'
export const nothing: FieldSet = Object.freeze({})

export function isEmpty(set: FieldSet): boolean {
  for (const _ in set) return false
  return true
}

type Keeps = (inA: boolean, inB: boolean) => boolean

/**
 * Whether a node is itself in the set: it is a leaf or has the key `.`. Not valid for the root,
 * where empty means no fields.
 */
function isMember(node: FieldSet | undefined): boolean {
  return node !== undefined && (isEmpty(node) || Object.hasOwn(node, SELF))
}

function combined(a: FieldSet | undefined, b: FieldSet | undefined, keeps: Keeps): FieldSet {
  const keys = new Set([...Object.keys(a ?? nothing), ...Object.keys(b ?? nothing)])
  keys.delete(SELF)
  const set: { [element: string]: FieldSet } = {}
  for (const key of [...keys].sort(compareText)) {
    const [nodeA, nodeB] = [a?.[key], b?.[key]]
    const below = combined(nodeA, nodeB, keeps)
    const isKept = keeps(isMember(nodeA), isMember(nodeB))
    if (isEmpty(below)) {
      if (isKept) set[key] = nothing
    } else set[key] = isKept ? { [SELF]: nothing, ...below } : below
  }
  return set
}

export function union(a: FieldSet, b: FieldSet): FieldSet {
  return combined(a, b, (inA, inB) => inA || inB)
}

export function difference(a: FieldSet, b: FieldSet): FieldSet {
  return combined(a, b, (inA, inB) => inA && !inB)
}

export function intersection(a: FieldSet, b: FieldSet): FieldSet {
  return combined(a, b, (inA, inB) => inA && inB)
}

/** The path of each member of a field set, such as `.spec.containers[name="web"].image`. */
export function pathsOf(set: FieldSet, above = ''): string[] {
  return Object.keys(set).flatMap((key) => {
    if (key === SELF) return []
    const node = set[key] as FieldSet
    const path = above + elementText(key)
    return [...(isMember(node) ? [path] : []), ...pathsOf(node, path)]
  })
}

function elementText(key: string): string {
  const rest = key.slice(2)
  if (key.startsWith('f:')) return `.${rest}`
  if (key.startsWith('v:')) return `[=${rest}]`
  const keys = Object.entries(JSON.parse(rest) as { [name: string]: unknown })
  return `[${keys.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(',')}]`
}
