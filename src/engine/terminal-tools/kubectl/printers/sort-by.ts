import { findByPath } from '../../../api/json-path/evaluate'
import { JsonPathError } from '../../../api/json-path/syntax'
import { compareQuantity, parseQuantity } from '../../../api/machinery/quantity'
import { CliFailure } from '../../cobra/failure'
import { goSort } from './go-sort'
import { relaxedPath } from './json-path'
import { compareNaturally } from './natural-order'

/**
 * Sorts items by a JSONPath field for `--sort-by`, like kubectl's `RuntimeSort`. Items that lack
 * the field come first.
 */
export function sortByPath<T>(
  items: readonly T[],
  field: string,
  objectOf: (item: T) => unknown,
): readonly T[] {
  try {
    const path = relaxedPath(field)
    const keyOf = (item: T) => findByPath(path, objectOf(item), { allowsMissing: true })[0]?.[0]
    const keyed = items.map((item) => ({ item, value: keyOf(item) }))
    if (items.length > 0 && keyed.every(({ value }) => value === undefined)) {
      throw new CliFailure(`couldn't find any field with path "${path}" in the list of objects`)
    }
    return goSort(keyed, (a, b) => compareValues(a.value, b.value)).map(({ item }) => item)
  } catch (error) {
    throw error instanceof JsonPathError ? new CliFailure(error.message) : error
  }
}

function compareValues(a: unknown, b: unknown): number {
  // Like kubectl, treat the first item as smaller if it lacks the `--sort-by` field, even if the
  // second lacks it too. This determines the order of such items.
  if (a === undefined) return -1
  if (b === undefined) return 1
  if (a === null || b === null) return Number(a !== null) - Number(b !== null)
  if (typeof a !== 'string' || typeof b !== 'string') return Number(a) - Number(b)
  const [left, right] = [parseQuantity(a), parseQuantity(b)]
  return left.ok && right.ok
    ? compareQuantity(left.quantity, right.quantity)
    : compareNaturally(a, b)
}
