// List and set functions: Kubernetes' `library.Lists`, and cel-go's `ext.Lists` and `ext.Sets`.
import { compare, equals, includes } from '../comparison'
import type { CostMeter } from '../meter'
import { Boxed, boxUint, fail, isList, MapValue, sizeOf, typeNameOf, type Value } from '../values'
import { COMPARABLE_TYPES, checkInt, checkUint } from './operators'
import {
  type CelOperand,
  type Costs,
  define,
  type Overload,
  traversal,
  UNKNOWN_SIZE,
} from './overload'
import { boxDuration } from './time'

type List = readonly Value[]

/** The costs of a function that reads a whole list. `chargeReading` counts the actual cost. */
const READS_LIST: Costs = {
  cost: () => 0,
  estimate: ({ size, itemSize, type }) =>
    size * (1 + (/^(string|bytes)$/.test(type.params[0]?.name ?? '') ? traversal(itemSize) : 0)),
}

/** The cost of a call that allocates a list. */
const allocation = (size: number): number => Math.floor(size) + 11

const integerOr = ({ literal }: CelOperand, fallback: number): number =>
  typeof literal === 'bigint' ? Math.max(0, Number(literal)) : fallback

/** The costs of a function that allocates a list of the estimated size. */
function allocates(
  resultSize: NonNullable<Costs['resultSize']>,
  cost: (size: number) => number,
): Costs {
  return { cost, resultSize, estimate: (...args) => allocation(resultSize(...args)) }
}

const COMPARES_PAIRS: Costs = {
  cost: (size) => allocation(2 * size * size),
  resultSize: ({ size }) => size * size,
}

const SUMS: readonly (readonly [string, Value, (a: never, b: never) => Value])[] = [
  ['int', 0n, (a: bigint, b: bigint) => checkInt(a + b)],
  ['uint', boxUint(0n), (a: Boxed<bigint>, b: Boxed<bigint>) => checkUint(a.value + b.value)],
  ['double', 0, (a: number, b: number) => a + b],
  [
    'duration',
    boxDuration(0n),
    (a: Boxed<bigint>, b: Boxed<bigint>) => boxDuration(a.value + b.value),
  ],
]

/** Declares a method that reads all of its receiver, a list. */
function reader(
  signature: string,
  run: (list: List, arg: Value, meter: CostMeter) => Value,
): Overload {
  const read = ([list, arg]: [List, Value], meter: CostMeter): Value => {
    chargeReading(list, meter)
    return run(list, arg, meter)
  }
  return define(signature as '(list<T>) _(T) T', read, READS_LIST)
}

export const lists = (): readonly Overload[] => [
  ...COMPARABLE_TYPES.flatMap((type) => [
    reader(`(list<${type}>) isSorted() bool`, (list) =>
      list.every((item, i) => i === 0 || compare(list[i - 1]!, item) <= 0),
    ),
    reader(`(list<${type}>) min() ${type}`, (list) => extreme(list, 'min')),
    reader(`(list<${type}>) max() ${type}`, (list) => extreme(list, 'max')),
    define(
      `(list<${type as '_'}>) sort() list<${type}>`,
      ([list]) => sortByKeys(list, list),
      COMPARES_PAIRS,
    ),
    define(
      `(list<T>) @sortByAssociatedKeys(list<${type as '_'}>) list<T>`,
      ([list, keys]) => sortByKeys(list, keys),
      COMPARES_PAIRS,
    ),
  ]),
  ...SUMS.map(([type, zero, add]) =>
    reader(`(list<${type}>) sum() ${type}`, (list) =>
      list.reduce(
        (sum, item) =>
          typeNameOf(item) === type ? add(sum as never, item as never) : fail('no such overload'),
        zero,
      ),
    ),
  ),
  reader('(list<T>) indexOf(T) int', (list, value, meter) =>
    BigInt(list.findIndex((item) => equals(item, value, meter))),
  ),
  reader('(list<T>) lastIndexOf(T) int', (list, value, meter) =>
    BigInt(list.findLastIndex((item) => equals(item, value, meter))),
  ),
  define(
    '(list<T>) slice(int, int) list<T>',
    slice,
    allocates(
      (list, start, end) => integerOr(end!, list.size) - integerOr(start, 0),
      () => 0,
    ),
  ),
  define(
    'lists.range(int) list<int>',
    range,
    allocates(
      (n) => integerOr(n, UNKNOWN_SIZE),
      () => 0,
    ),
  ),
  define(
    '(list<T>) reverse() list<T>',
    ([list]) => list.toReversed(),
    allocates(({ size }) => size, allocation),
  ),
  define(
    '(list<list<T>>) flatten() list<T>',
    ([list], meter) => flatten(list, 1n, meter),
    allocates(({ size }) => size, allocation),
  ),
  define(
    '(list<dyn>) flatten(int) list<dyn>',
    (args, meter) => flatten(...args, meter),
    allocates(({ size }) => size, allocation),
  ),
  define(
    '(list<T>) distinct() list<T>',
    ([list], meter) => list.filter((item, i) => !includes(list.slice(0, i), item, meter)),
    COMPARES_PAIRS,
  ),
]

export const sets = (): readonly Overload[] => [
  define('sets.contains(list<T>, list<T>) bool', (args, meter) => containsAll(...args, meter), {
    cost: (a, b) => 1 + a * b,
  }),
  define(
    'sets.equivalent(list<T>, list<T>) bool',
    ([a, b], meter) => containsAll(a, b, meter) && containsAll(b, a, meter),
    { cost: (a, b) => 1 + 2 * a * b },
  ),
  define(
    'sets.intersects(list<T>, list<T>) bool',
    ([a, b], meter) => b.length > 0 && a.some((item) => includes(b, item, meter)),
    { cost: (a, b) => 1 + a * b },
  ),
]

const containsAll = (list: List, items: List, meter: CostMeter): boolean =>
  items.every((item) => includes(list, item, meter))

/** Kubernetes' `traversalCost`. */
function chargeReading(value: Value, meter: CostMeter): void {
  meter.chargeSteps(1)
  if (isList(value)) for (const item of value) chargeReading(item, meter)
  else if (value instanceof MapValue) {
    for (const key of value.keys()) chargeReading([key, value.get(key) ?? null], meter)
  } else {
    const isText = typeof value === 'string' || (value instanceof Boxed && value.type === 'bytes')
    meter.charge(isText ? Math.floor(sizeOf(value) * 0.1) : 1)
  }
}

function extreme(list: List, name: 'min' | 'max'): Value {
  if (list.length === 0) return fail(`${name} called on empty list`)
  const sign = name === 'min' ? -1 : 1
  return list.reduce((best, item) => (compare(item, best) * sign > 0 ? item : best))
}

function sortByKeys(list: List, keys: List): Value {
  if (keys.some((key) => typeNameOf(key) !== typeNameOf(keys[0]!))) {
    return fail('list elements must have the same type')
  }
  return [...keys.keys()].sort((a, b) => compare(keys[a]!, keys[b]!)).map((i) => list[i]!)
}

function slice([list, start, end]: readonly [List, bigint, bigint], meter: CostMeter): Value {
  const cannot = (why: string): never => fail(`cannot slice(${start}, ${end}), ${why}`)
  if (start < 0n || end < 0n) return cannot('negative indexes not supported')
  if (start > end) return cannot('start index must be less than or equal to end index')
  if (end > list.length) return cannot(`list is length ${list.length}`)
  meter.charge(allocation(Number(end - start)))
  return list.slice(Number(start), Number(end))
}

function range([count]: readonly [bigint], meter: CostMeter): Value {
  const length = Math.max(0, Number(count))
  meter.charge(allocation(length))
  return Array.from({ length }, (_, i) => BigInt(i))
}

function flatten(list: List, depth: bigint, meter: CostMeter): List {
  if (depth < 0n) return fail('level must be non-negative')
  const flat: Value[] = []
  const add = (items: List, levels: number): void => {
    meter.chargeSteps(2 * items.length)
    for (const item of items) {
      if (levels > 0 && isList(item)) add(item, levels - 1)
      else flat.push(item)
    }
  }
  add(list, Number(depth))
  return flat
}
