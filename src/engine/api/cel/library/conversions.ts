// CEL's type conversions and optional values: cel-go's `stdlib` and `OptionalTypes`.
import { bytesOf, textOf } from '../../../std/bytes'
import type { CostMeter } from '../meter'
import {
  Boxed,
  boxBytes,
  fail,
  INT_MAX,
  INT_MIN,
  Optional,
  runtimeTypeName,
  sizeOf,
  typeNameOf,
  UINT_MAX,
  type Value,
} from '../values'
import { checkInt, checkUint, interpreted } from './operators'
import { define, type Overload, READS_STRING } from './overload'

export const cannotConvert = (from: string, to: string): never =>
  fail(`type conversion error from '${from}' to '${runtimeTypeName(to)}'`)

const SAME_TYPES = ['bool', 'bytes', 'double', 'duration', 'int', 'string', 'timestamp', 'uint']

export const conversions = (): readonly Overload[] => [
  ...SAME_TYPES.map((type) => define(`${type as '_'}(${type}) ${type}`, (args) => args[0]!)),
  define('dyn(T) dyn', ([value]) => value),
  define('type(T) type<T>', ([value]) => new Boxed('type', runtimeTypeName(typeNameOf(value)))),
  define('int(uint) int', ([{ value }]) => checkInt(value)),
  define('int(double) int', ([value]) =>
    Math.abs(value) < 2 ** 63 ? BigInt(Math.trunc(value)) : fail('integer overflow'),
  ),
  define(
    'int(string) int',
    ([text]) => parseInteger(text, INT_MIN, INT_MAX) ?? cannotConvert('string', 'int'),
  ),
  define('uint(int) uint', ([value]) => checkUint(value)),
  define('uint(double) uint', ([value]) =>
    checkUint(value >= 0 && value < 2 ** 64 ? BigInt(Math.trunc(value)) : -1n),
  ),
  define('uint(string) uint', ([text]) =>
    checkUint(
      (/^\d/.test(text) ? parseInteger(text, 0n, UINT_MAX) : undefined) ??
        cannotConvert('string', 'uint'),
    ),
  ),
  define('double(int) double', ([value]) => Number(value)),
  define('double(uint) double', ([{ value }]) => Number(value)),
  define('double(string) double', ([text], meter) => {
    meter.chargeSteps(text.length)
    return parseDouble(text) ?? cannotConvert('string', 'double')
  }),
  define('bool(string) bool', ([text]) => {
    if (/^(1|t|T|TRUE|true|True)$/.test(text)) return true
    return /^(0|f|F|FALSE|false|False)$/.test(text) ? false : cannotConvert('string', 'bool')
  }),
  define('bytes(string) bytes', ([text]) => boxBytes(bytesOf(text)), {
    ...READS_STRING,
    resultSize: (text) => text.size * 4,
  }),
  define('string(bool) string', ([value]) => String(value)),
  define('string(int) string', ([value]) => String(value)),
  define('string(uint) string', ([{ value }]) => String(value)),
  define('string(double) string', ([value]) => formatDouble(value)),
  define(
    'string(bytes) string',
    ([{ value }]) =>
      bytesOf(textOf(value)) === value
        ? textOf(value)
        : fail('invalid UTF-8 in bytes, cannot convert to string'),
    { ...READS_STRING, resultSize: (bytes) => bytes.size },
  ),
]

export const optionals = (): readonly Overload[] => [
  define('optional.of(T) optional_type<T>', ([value]) => new Optional(value)),
  define('optional.ofNonZeroValue(T) optional_type<T>', ([value]) =>
    isZero(value) ? Optional.none : new Optional(value),
  ),
  define('optional.none() optional_type<T>', () => Optional.none),
  define('optional.unwrap(list<optional_type<T>>) list<T>', unwrap),
  define('(list<optional_type<T>>) unwrapOpt() list<T>', unwrap),
  define('(optional_type<T>) hasValue() bool', ([{ value }]) => value !== undefined),
  define('(optional_type<T>) value() T', ([{ value }]) =>
    value === undefined ? fail('optional.none() dereference') : value,
  ),
  define('(list<T>) first() optional_type<T>', ([list]) => new Optional(list[0])),
  define('(list<T>) last() optional_type<T>', ([list]) => new Optional(list.at(-1))),
  define('(optional_type<T>) or(optional_type<T>) optional_type<T>', interpreted),
  define('(optional_type<T>) orValue(T) T', interpreted),
  ...['_[_]', '_[?_]'].flatMap((name) => [
    define(`${name}(optional_type<list<T>>, int) optional_type<T>`, interpreted),
    define(`${name}(optional_type<map<K,V>>, K) optional_type<V>`, interpreted),
  ]),
  define('_[?_](list<T>, int) optional_type<T>', interpreted),
  define('_[?_](map<K,V>, K) optional_type<V>', interpreted),
]

function unwrap([list]: readonly [readonly Value[]], meter: CostMeter): Value {
  meter.chargeSteps(list.length)
  return list
    .map((item) => (item instanceof Optional ? item.value : fail('no such overload')))
    .filter((value) => value !== undefined)
}

function isZero(value: Value): boolean {
  return !value || sizeOf(value) === 0 || (value instanceof Boxed && value.value === 0n)
}

function parseInteger(text: string, min: bigint, max: bigint): bigint | undefined {
  if (!/^[+-]?0{0,100}\d{1,20}$/.test(text)) return undefined
  const value = BigInt(text)
  return value >= min && value <= max ? value : undefined
}

function parseDouble(text: string): number | undefined {
  if (/^[+-]?inf(inity)?$/i.test(text)) return text[0] === '-' ? -Infinity : Infinity
  if (/^nan$/i.test(text)) return Number.NaN
  const isDecimal = /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i.test(text)
  return isDecimal && Number.isFinite(Number(text)) ? Number(text) : undefined
}

/** Formats a double like Go's `%g`. */
export function formatDouble(value: number): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf'
  const [digits = '', exponent = ''] = value.toExponential().split('e')
  if (Number(exponent) >= -4 && Number(exponent) < 6) return String(value)
  return `${digits}e${exponent[0]}${exponent.slice(1).padStart(2, '0')}`
}
