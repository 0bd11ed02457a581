// Checks that `set` and `map` lists have no duplicates: apiextensions-apiserver's
// `ValidateListSetsAndMaps`.

import { sortedJson } from '../../std/go-text'
import { fieldOf, isPlainObject } from '../../std/plain-object'
import type { JSONSchemaProps } from '../generated/apiextensions-v1'
import { duplicate, type FieldError, invalid } from '../machinery/field'
import { walkValue } from './schema-parts'

/** The identity of a list item: its key fields in a `map` list, otherwise the item itself. */
export function listItemKey(list: JSONSchemaProps, item: unknown): unknown {
  if (list['x-kubernetes-list-type'] !== 'map') return item
  const names = [...(list['x-kubernetes-list-map-keys'] ?? [])].sort()
  const entries = names.map((name) => [name, fieldOf(item, name)])
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined))
}

export function duplicateItemErrors(schema: JSONSchemaProps, value: unknown): FieldError[] {
  const errors: FieldError[] = []
  walkValue({ schema, value, path: '' }, (list, items, path) => {
    const type = list['x-kubernetes-list-type']
    if (!Array.isArray(items) || (type !== 'set' && type !== 'map')) return
    const misfit = items.findIndex(
      (item) => type === 'map' && item !== null && !isPlainObject(item),
    )
    if (misfit >= 0) {
      const detail = 'must be an object for an array of list-type map'
      errors.push(invalid(`${path}[${misfit}]`, items[misfit], detail))
      return
    }
    const counts = new Map<string, number>()
    for (const [i, item] of items.entries()) {
      const key = listItemKey(list, item)
      const text = sortedJson(key)
      const earlier = counts.get(text) ?? 0
      if (earlier === 1) errors.push(duplicate(`${path}[${i}]`, key))
      counts.set(text, earlier + 1)
    }
  })
  return errors
}
