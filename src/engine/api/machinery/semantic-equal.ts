import type { Fields } from '../../std/plain-object'

/**
 * Deep equality of plain API data, like apimachinery's `equality.Semantic.DeepEqual`: absent,
 * `null` and an empty list are equal. Shared subtrees are compared by reference only.
 */
export function semanticEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (isAbsent(a)) return isAbsent(b)
  if (isAbsent(b)) return false
  if (typeof a !== 'object' || typeof b !== 'object') return Number.isNaN(a) && Number.isNaN(b)
  if (Array.isArray(a)) return Array.isArray(b) && equalLists(a, b)
  if (Array.isArray(b)) return false
  return equalObjects(a as Fields, b as Fields)
}

function isAbsent(value: unknown): value is null | undefined {
  return value === undefined || value === null || (Array.isArray(value) && value.length === 0)
}

function equalLists(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false
  for (let i = 0; i < a.length; i++) if (!semanticEqual(a[i], b[i])) return false
  return true
}

/**
 * Compares two objects field by field. Uses `Object.keys`, because in a `for … in` loop V8
 * recompiles the property lookup as the keys change.
 */
function equalObjects(a: Fields, b: Fields): boolean {
  for (const key of Object.keys(a)) {
    if (!semanticEqual(a[key], Object.hasOwn(b, key) ? b[key] : undefined)) return false
  }
  for (const key of Object.keys(b)) if (!Object.hasOwn(a, key) && !isAbsent(b[key])) return false
  return true
}
