// Separates the fields that the user wrote from those of controllers and of the API server.

import { jsonEqual } from '../../std/json-equal'
import { fieldOf, isPlainObject } from '../../std/plain-object'

/**
 * Returns the current values of the fields that `written` has. This omits the fields that only
 * controllers wrote, such as a claim's `volumeName` or a webhook's injected `caBundle`.
 */
export function currentValues(live: unknown, written: unknown): unknown {
  if (Array.isArray(live)) {
    return live.flatMap((item, index) => {
      if (fieldOf(item, 'name') === undefined) return [item]
      const writtenItem = counterpartOf(item, index, written)
      return writtenItem === undefined ? [] : [currentValues(item, writtenItem)]
    })
  }
  if (!isPlainObject(live) || !isPlainObject(written)) return live
  const names = Object.keys(live).filter((name) => Object.hasOwn(written, name))
  return Object.fromEntries(names.map((name) => [name, currentValues(live[name], written[name])]))
}

/** One value at three times: now, after the object was created, and in the user's request. */
interface Versions {
  readonly current: unknown
  readonly created: unknown
  readonly requested: unknown
}

/**
 * Removes what admission and allocation added to a new object, such as a LimitRange's resources, an
 * injected sidecar or the default StorageClass, unless it has changed since. Undefined if the whole
 * value was added.
 */
export function withoutAdditions({ current, created, requested }: Versions): unknown {
  if (requested === undefined && jsonEqual(current, created)) return undefined
  if (Array.isArray(current) && Array.isArray(created) && Array.isArray(requested)) {
    return itemsWithoutAdditions(current, created, requested)
  }
  if (!isPlainObject(current) || !isPlainObject(created)) return current
  const fields = Object.entries(current).map(([name, value]) => [
    name,
    withoutAdditions({
      current: value,
      created: fieldOf(created, name),
      requested: fieldOf(requested, name),
    }),
  ])
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined))
}

type List = readonly unknown[]

/** Matches items by name. Items without one are matched by position, in lists of equal length. */
function itemsWithoutAdditions(current: List, created: List, requested: List): List {
  const isAligned = current.length === created.length && created.length === requested.length
  return current
    .map((item, index) => {
      if (fieldOf(item, 'name') === undefined && !isAligned) return item
      return withoutAdditions({
        current: item,
        created: counterpartOf(item, index, created),
        requested: counterpartOf(item, index, requested),
      })
    })
    .filter((item) => item !== undefined)
}

/**
 * Finds a list item in another version of its list, by name or else by position. Undefined if it is
 * missing there.
 */
export function counterpartOf(item: unknown, index: number, list: unknown): unknown {
  if (!Array.isArray(list)) return undefined
  const name = fieldOf(item, 'name')
  // Names can repeat, as those of volume mounts do, so the item at the same position comes first.
  if (fieldOf(list[index], 'name') === name) return list[index]
  return name === undefined ? undefined : list.find((other) => fieldOf(other, 'name') === name)
}
