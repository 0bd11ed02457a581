import type { Fields } from './plain-object'

/**
 * Deep equality of JSON values, like `reflect.DeepEqual` on unstructured objects: an absent field,
 * `null` and an empty list all differ. Shared subtrees are compared by reference only.
 */
export function jsonEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Array.isArray(a) || Array.isArray(b)) {
    if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false
    return a.every((item, i) => jsonEqual(item, b[i]))
  }
  return containsFields(a as Fields, b as Fields) && hasNoOtherFields(b as Fields, a as Fields)
}

const containsFields = (a: Fields, b: Fields): boolean =>
  Object.keys(a).every((key) => jsonEqual(a[key], Object.hasOwn(b, key) ? b[key] : undefined))

const hasNoOtherFields = (b: Fields, a: Fields): boolean =>
  Object.keys(b).every((key) => b[key] === undefined || Object.hasOwn(a, key))
