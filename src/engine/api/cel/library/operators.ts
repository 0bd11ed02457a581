// CEL's operators and `size`: cel-go's `stdlib`.
import { compare, equals, includes, unorderedLists } from '../comparison'
import type { CostMeter } from '../meter'
import {
  boxBytes,
  boxUint,
  fail,
  INT_MAX,
  INT_MIN,
  MapLiteral,
  MapValue,
  sizeOf,
  UINT_MAX,
  type Value,
} from '../values'
import { type Costs, define, type Overload, traversal } from './overload'

export const checkInt = (value: bigint): bigint =>
  value > INT_MAX || value < INT_MIN ? fail('integer overflow') : value

export const checkUint = (value: bigint): Value =>
  value > UINT_MAX || value < 0n ? fail('unsigned integer overflow') : boxUint(value)

/** The implementation of overloads that the interpreter evaluates itself, lazily or as a lookup. */
export const interpreted = (): never => fail('no such overload')

const ARITHMETIC: readonly (readonly [string, (a: bigint, b: bigint) => bigint])[] = [
  ['_+_', (a, b) => a + b],
  ['_-_', (a, b) => a - b],
  ['_*_', (a, b) => a * b],
  ['_/_', (a, b) => (b === 0n ? fail('division by zero') : a / b)],
  ['_%_', (a, b) => (b === 0n ? fail('modulus by zero') : a % b)],
]

const ORDERINGS: readonly (readonly [string, (order: number) => boolean])[] = [
  ['_<_', (order) => order < 0],
  ['_<=_', (order) => order <= 0],
  ['_>_', (order) => order > 0],
  ['_>=_', (order) => order >= 0],
]

const NUMBERS = ['int', 'uint', 'double']

/** The types whose values have an order. */
export const COMPARABLE_TYPES = [...NUMBERS, 'bool', 'duration', 'timestamp', 'string', 'bytes']

const COMPARES_STRINGS: Costs = { cost: (a, b) => traversal(Math.min(a, b)) }

const EQUALITY: Costs = {
  ...COMPARES_STRINGS,
  estimate: (a, b) =>
    a.type.name === b.type.name && /^(net|kubernetes)\./.test(a.type.name)
      ? 1
      : traversal(Math.min(a.size, b.size)),
}

const CONCATENATES: Costs = {
  cost: (a, b) => traversal(a + b),
  resultSize: (a, b) => a.size + b.size,
}

const orderings = (): readonly Overload[] =>
  ORDERINGS.flatMap(([name, holds]) =>
    COMPARABLE_TYPES.flatMap((left) =>
      (NUMBERS.includes(left) ? NUMBERS : [left]).map((right) =>
        define(
          `${name}(${left}, ${right}) bool`,
          ([a, b]) => holds(compare(a, b)),
          left === 'string' || left === 'bytes' ? COMPARES_STRINGS : {},
        ),
      ),
    ),
  )

const sizes = (): readonly Overload[] =>
  ['string', 'bytes', 'list<T>', 'map<K,V>'].flatMap((type) => [
    define(`size(${type}) int`, ([value], meter) => size(value, meter)),
    define(`(${type}) size() int`, ([value], meter) => size(value, meter)),
  ])

export const operators = (): readonly Overload[] => [
  define('_?_:_(bool, T, T) T', interpreted),
  define('_[_](list<T>, int) T', interpreted),
  define('_[_](map<K,V>, K) V', interpreted),
  define('@not_strictly_false(bool) bool', interpreted),
  define('!_(bool) bool', ([a]) => !a),
  define('-_(int) int', ([a]) => checkInt(-a)),
  define('-_(double) double', ([a]) => -a),
  define('_==_(T, T) bool', ([a, b], meter) => equals(a, b, meter), EQUALITY),
  define('_!=_(T, T) bool', ([a, b], meter) => !equals(a, b, meter), COMPARES_STRINGS),
  ...orderings(),
  ...ARITHMETIC.flatMap(([name, apply]) => [
    define(`${name as '_'}(int, int) int`, ([a, b]) => checkInt(apply(a, b))),
    define(`${name as '_'}(uint, uint) uint`, ([a, b]) => checkUint(apply(a.value, b.value))),
  ]),
  define('_+_(double, double) double', ([a, b]) => a + b),
  define('_-_(double, double) double', ([a, b]) => a - b),
  define('_*_(double, double) double', ([a, b]) => a * b),
  define('_/_(double, double) double', ([a, b]) => a / b),
  define('_+_(string, string) string', ([a, b]) => a + b, CONCATENATES),
  define('_+_(bytes, bytes) bytes', ([a, b]) => boxBytes(a.value + b.value), CONCATENATES),
  define('_+_(list<T>, list<T>) list<T>', ([a, b], meter) => concatenate(a, b, meter), {
    resultSize: (a, b) => a.size + b.size,
  }),
  define('@in(T, list<T>) bool', ([value, list], meter) => includes(list, value, meter), {
    // cel-go looks a value up in a list of constants at no cost, so `includes` charges by steps.
    estimate: (_, list) => list.size,
  }),
  define('@in(K, map<K,V>) bool', ([key, map]) => map.get(key) !== undefined),
  ...sizes(),
  // The accumulators of the macros belong to their loop, so they may be changed in place.
  define('@append(list<T>, list<T>) list<T>', ([list, [item]]) => append(list as Value[], item!)),
  define('cel.@mapInsert(map<K,V>, K, V) map<K,V>', ([map, key, value]) => insert(map, key, value)),
  define('cel.@mapInsert(map<K,V>, map<K,V>) map<K,V>', ([map, entries], meter) => {
    meter.chargeSteps(4 * entries.keys().length)
    for (const key of entries.keys()) insert(map, key, entries.require(key))
    return map
  }),
]

/** CEL's `size`, which counts a string's code points. */
function size(value: Value, meter: CostMeter): bigint {
  if (typeof value !== 'string') return BigInt(sizeOf(value))
  meter.chargeSteps(value.length >> 6)
  if (!/[\ud800-\udbff]/.test(value)) return BigInt(value.length)
  meter.chargeSteps(value.length)
  return BigInt([...value].length)
}

function append(list: Value[], item: Value): Value {
  list.push(item)
  return list
}

function insert(map: MapValue, key: Value, value: Value): Value {
  if (map.get(key) !== undefined) return fail(`insert failed: key ${key} already exists`)
  return map instanceof MapLiteral ? map.set(key, value) : fail('no such overload')
}

/**
 * Concatenates lists. A set gains only new items, and a map list replaces items with equal keys.
 */
function concatenate(a: readonly Value[], b: readonly Value[], meter: CostMeter): Value {
  meter.chargeSteps(a.length + b.length)
  const keys = unorderedLists.get(a)
  if (!keys) return a.concat(b)
  const identity = (item: Value): Value =>
    item instanceof MapValue && keys.length > 0 ? keys.map((key) => item.entry(key) ?? null) : item
  const merged = [...a]
  for (const item of b) {
    const index = merged.findIndex((other) => equals(identity(other), identity(item), meter))
    merged[index < 0 ? merged.length : index] = item
  }
  unorderedLists.set(merged, keys)
  return merged
}
