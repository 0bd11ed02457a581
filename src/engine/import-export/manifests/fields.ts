// Copies of an object's fields with some of them removed.
import type { Fields } from '../../std/plain-object'

/** Copies an object without the excluded keys. Undefined if no keys remain. */
export function without(
  fields: object | undefined,
  isExcluded: (name: string) => boolean,
): Fields | undefined {
  const remaining = Object.entries(fields ?? {}).filter(([name]) => !isExcluded(name))
  return remaining.length > 0 ? Object.fromEntries(remaining) : undefined
}

/** Returns the list. Undefined if it is empty. */
export function nonEmpty<T>(list: readonly T[] | undefined): readonly T[] | undefined {
  return list?.length ? list : undefined
}
