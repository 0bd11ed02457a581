type Plain = { readonly [key: string]: unknown }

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
  return containsFields(a as Plain, b as Plain) && hasNoOtherFields(b as Plain, a as Plain)
}

const containsFields = (a: Plain, b: Plain): boolean =>
  Object.keys(a).every((key) => jsonEqual(a[key], Object.hasOwn(b, key) ? b[key] : undefined))

const hasNoOtherFields = (b: Plain, a: Plain): boolean =>
  Object.keys(b).every((key) => b[key] === undefined || Object.hasOwn(a, key))
