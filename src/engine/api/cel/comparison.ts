// Equality and ordering of CEL values.
import type { CostMeter } from './meter'
import { Boxed, fail, isList, MapValue, Optional, type Value } from './values'

/**
 * The lists that a schema declares as a `set` or a `map`, with the key fields of a `map`. Their
 * order doesn't affect equality, and `+` merges them.
 */
export const unorderedLists = new WeakMap<readonly Value[], readonly string[]>()

const ORDERED_TYPES = new Set(['bytes', 'duration', 'timestamp'])

/** The number in an `int`, `uint` or `double`. Undefined for other values. */
export function numberIn(value: Value): bigint | number | undefined {
  if (typeof value === 'bigint' || typeof value === 'number') return value
  return value instanceof Boxed && value.type === 'uint' ? (value.value as bigint) : undefined
}

/** CEL's `==`. Numbers of different types are equal if their values are. */
export function equals(a: Value, b: Value, meter: CostMeter): boolean {
  meter.chargeSteps(typeof a === 'string' && typeof b === 'string' ? 1 + (b.length >> 6) : 1)
  if (typeof a === 'string' || a === null || typeof a === 'boolean') return a === b
  const [x, y] = [numberIn(a), numberIn(b)]
  if (x !== undefined) return y !== undefined && x >= y && x <= y
  if (isList(a)) return isList(b) && a.length === b.length && listsEqual(a, b, meter)
  if (a instanceof MapValue) return b instanceof MapValue && mapsEqual(a, b, meter)
  if (a instanceof Optional) {
    return b instanceof Optional && optionalsEqual(a.value, b.value, meter)
  }
  return a instanceof Boxed && b instanceof Boxed && a.type === b.type && a.identity === b.identity
}

function optionalsEqual(a: Value | undefined, b: Value | undefined, meter: CostMeter): boolean {
  return a === undefined || b === undefined ? a === b : equals(a, b, meter)
}

function mapsEqual(a: MapValue, b: MapValue, meter: CostMeter): boolean {
  if (a.type !== b.type || a.keys().length !== b.keys().length) return false
  meter.chargeSteps(4 * a.keys().length)
  return a.keys().every((key) => optionalsEqual(a.entry(key), b.entry(key), meter))
}

function listsEqual(a: readonly Value[], b: readonly Value[], meter: CostMeter): boolean {
  if (a.every((item, i) => equals(item, b[i]!, meter))) return true
  return unorderedLists.has(a) && b.every((item) => includes(a, item, meter))
}

export const includes = (list: readonly Value[], value: Value, meter: CostMeter): boolean =>
  list.some((item) => equals(value, item, meter))

/** Returns a negative number, zero or a positive number. Fails for values that have no order. */
export function compare(a: Value, b: Value): number {
  const [x, y] = [numberIn(a), numberIn(b)]
  if (x !== undefined && y !== undefined) {
    return Number.isNaN(x) || Number.isNaN(y) ? fail('NaN values cannot be ordered') : order(x, y)
  }
  if (typeof a === typeof b && (typeof a === 'string' || typeof a === 'boolean')) return order(a, b)
  if (a instanceof Boxed && b instanceof Boxed && a.type === b.type && ORDERED_TYPES.has(a.type)) {
    return order(a.value, b.value)
  }
  return fail('no such overload')
}

const order = <T>(a: T, b: T): number => (a < b ? -1 : Number(a > b))
