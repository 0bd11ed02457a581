/** Copy-on-write helpers for immutable objects. A helper returns its input if nothing changes. */

/** Fills in each field of `defaults` that is unset or an empty string in `object`. */
export function fillEmpty<T extends object>(object: T, defaults: Partial<T>): T {
  let out: T | undefined
  for (const key in defaults) {
    const value = object[key]
    if (value !== undefined && value !== '') continue
    out ??= { ...object }
    out[key] = defaults[key] as T[typeof key]
  }
  return out ?? object
}

/**
 * Fills in each field of `defaults` that is unset in `object`. An empty string is kept, as for a
 * pointer field in Go.
 */
export function fillUnset<T extends object>(object: T, defaults: Partial<T>): T {
  let out: T | undefined
  for (const key in defaults) {
    if (object[key] !== undefined) continue
    out ??= { ...object }
    out[key] = defaults[key] as T[typeof key]
  }
  return out ?? object
}

/**
 * Returns a copy of `object` with new fields added. `{ ...object, added }` is equivalent, but V8
 * before 12 (Chrome 119) gives every such copy its own hidden class, which costs ten times as much and
 * also slows down later reads.
 */
export function addFields<T extends object, More extends object>(object: T, more: More): T & More {
  return Object.assign({}, object, more)
}

/** Returns `object` with one field replaced. A value of `undefined` removes the field. */
export function put<T extends object, K extends keyof T>(object: T, key: K, value: T[K]): T {
  if (object[key] === value) return object
  if (value !== undefined) return copyWith(object, key, value)
  const { [key]: _, ...rest } = object
  return rest as T
}

/** Copies `object` and assigns one field. This is faster than `{ ...object, [key]: value }`. */
function copyWith<T extends object, K extends keyof T>(object: T, key: K, value: T[K]): T {
  const out = { ...object }
  out[key] = value
  return out
}

/** Returns `object` with `change` applied to one field, unless that field is undefined or null. */
export function mapField<T extends object, K extends keyof T>(
  object: T,
  key: K,
  change: (value: NonNullable<T[K]>) => NonNullable<T[K]>,
): T {
  const value = object[key]
  if (value === undefined || value === null) return object
  const next = change(value)
  return next === value ? object : copyWith(object, key, next)
}

/** Maps `change` over a list, and returns the same list if no item changes. */
export function mapItems<T>(list: readonly T[], change: (item: T) => T): readonly T[] {
  let out: T[] | undefined
  for (let i = 0; i < list.length; i++) {
    const before = list[i]!
    const after = change(before)
    if (after === before) continue
    out ??= list.slice()
    out[i] = after
  }
  return out ?? list
}
