import { compareText, goJson } from '../../std/go-text'
import { setOwn } from '../../std/json'
import type { FieldNode, TypeNode } from '../schema/schema'

export type Plain = { readonly [key: string]: unknown }

/**
 * A child of a value that a manager can own separately: a struct field, a map entry or a list item.
 * Its key is structured-merge-diff's `PathElement`.
 */
export interface ListElement {
  readonly type: TypeNode
  readonly field: FieldNode | undefined
  readonly value: unknown
  /**
   * True for a list item or map entry, which a field manager owns in addition to the fields inside
   * it. False for a struct field.
   */
  readonly isItem: boolean
}

export type Elements = ReadonlyMap<string, ListElement>

/**
 * The children of a value by their field set keys, in the value's order. Undefined for values that
 * are owned as a whole: scalars, atomic lists and maps, and values without a schema.
 */
export function elementsOf(
  type: TypeNode,
  field: FieldNode | undefined,
  value: unknown,
): Elements | undefined {
  if (type.kind === 'list') return field ? itemsOf(type.items, field, value) : undefined
  if ((type.kind !== 'struct' && type.kind !== 'map') || field?.isAtomic) return undefined
  // A custom resource's value can have any type where its schema preserves unknown fields.
  if (Array.isArray(value) || typeof (value ?? {}) !== 'object') return undefined
  const elements = new Map<string, ListElement>()
  for (const [name, part] of Object.entries((value ?? {}) as Plain)) {
    if (part === undefined) continue
    const declared = type.kind === 'struct' ? type.fields.get(name) : undefined
    const childField = type.kind === 'struct' ? (declared ?? type.otherFields) : undefined
    if (type.kind === 'struct' && !childField) continue
    const isItem = declared === undefined
    const partType = type.kind === 'map' ? type.values : (childField as FieldNode).type
    elements.set(`f:${name}`, { type: partType, field: childField, value: part, isItem })
  }
  return elements
}

function itemsOf(type: TypeNode, field: FieldNode, value: unknown): Elements | undefined {
  const { listType, listMapKeys = [] } = field
  if ((listType !== 'map' && listType !== 'set') || !Array.isArray(value ?? [])) return undefined
  const elements = new Map<string, ListElement>()
  for (const item of (value ?? []) as readonly unknown[]) {
    const key =
      listType === 'set' ? `v:${goJson(item)}` : `k:${formatItemKey(type, listMapKeys, item)}`
    elements.set(key, { type, field: undefined, value: item, isItem: true })
  }
  return elements
}

function formatItemKey(type: TypeNode, names: readonly string[], item: unknown): string {
  const key: { [name: string]: unknown } = {}
  for (const name of [...names].sort(compareText)) {
    const fallback = type.kind === 'struct' ? type.fields.get(name)?.default : undefined
    const value = (item as Plain | null)?.[name] ?? fallback
    if (value !== undefined) key[name] = value
  }
  return goJson(key)
}

/** Builds a list or an object from its children: the inverse of `elementsOf`. */
export function fromElements(type: TypeNode, parts: ReadonlyMap<string, unknown>): unknown {
  if (type.kind === 'list') return [...parts.values()]
  const value: { [name: string]: unknown } = {}
  for (const [key, part] of parts) setOwn(value, key.slice('f:'.length), part)
  return value
}
