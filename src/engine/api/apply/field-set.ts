import { compareText } from '../../std/go-text'

/**
 * A set of fields in the `fieldsV1` encoding: structured-merge-diff's `fieldpath.Set`. Keys are
 * `f:name` (a field), `k:{"name":"web"}` (a list item by its keys) and `v:"text"` (a set item). A
 * leaf is always a member; a node with children is a member only if it has the key `.`.
 */
export interface FieldSet {
  readonly [element: string]: FieldSet
}

export const SELF = '.'
export const emptySet: FieldSet = Object.freeze({})

export function isEmpty(set: FieldSet): boolean {
  for (const _ in set) return false
  return true
}

type MembershipRule = (inA: boolean, inB: boolean) => boolean

/**
 * Whether a node is itself in the set: it is a leaf or has the key `.`. Not valid for the root,
 * where empty means no fields.
 */
function isMember(node: FieldSet | undefined): boolean {
  return node !== undefined && (isEmpty(node) || Object.hasOwn(node, SELF))
}

function combine(a: FieldSet | undefined, b: FieldSet | undefined, rule: MembershipRule): FieldSet {
  const keys = new Set([...Object.keys(a ?? emptySet), ...Object.keys(b ?? emptySet)])
  keys.delete(SELF)
  const set: { [element: string]: FieldSet } = {}
  for (const key of [...keys].sort(compareText)) {
    const [nodeA, nodeB] = [a?.[key], b?.[key]]
    const children = combine(nodeA, nodeB, rule)
    const isInResult = rule(isMember(nodeA), isMember(nodeB))
    if (isEmpty(children)) {
      if (isInResult) set[key] = emptySet
    } else set[key] = isInResult ? { [SELF]: emptySet, ...children } : children
  }
  return set
}

export function union(a: FieldSet, b: FieldSet): FieldSet {
  return combine(a, b, (inA, inB) => inA || inB)
}

export function difference(a: FieldSet, b: FieldSet): FieldSet {
  return combine(a, b, (inA, inB) => inA && !inB)
}

export function intersection(a: FieldSet, b: FieldSet): FieldSet {
  return combine(a, b, (inA, inB) => inA && inB)
}

/** The path of each member of a field set, such as `.spec.containers[name="web"].image`. */
export function fieldPathsOf(set: FieldSet, prefix = ''): string[] {
  return Object.keys(set).flatMap((key) => {
    if (key === SELF) return []
    const node = set[key] as FieldSet
    const path = prefix + formatElement(key)
    return [...(isMember(node) ? [path] : []), ...fieldPathsOf(node, path)]
  })
}

function formatElement(key: string): string {
  const rest = key.slice(2)
  if (key.startsWith('f:')) return `.${rest}`
  if (key.startsWith('v:')) return `[=${rest}]`
  const keys = Object.entries(JSON.parse(rest) as { [name: string]: unknown })
  return `[${keys.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(',')}]`
}
