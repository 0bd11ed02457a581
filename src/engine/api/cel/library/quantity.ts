// Kubernetes' `library.Quantity`.
import {
  addQuantity,
  compareQuantity,
  parseQuantity,
  type Quantity,
  subtractQuantity,
} from '../../machinery/quantity'
import { Boxed, fail, INT_MAX, INT_MIN } from '../values'
import { define, type Overload, READS_STRING } from './overload'

interface Amount extends Quantity {
  /** Whether the quantity was written with fractional units. To Go, `1000m` is not an integer. */
  readonly hasFraction: boolean
}

declare module './overload' {
  interface NativeTypes {
    'kubernetes.Quantity': Boxed<Amount>
  }
}

const Q = 'kubernetes.Quantity'

const box = (quantity: Amount): Boxed<Amount> =>
  new Boxed(Q, quantity, quantity.mantissa * 10n ** BigInt(9 + quantity.exponent10))

const fromInt = (mantissa: bigint): Amount => ({
  mantissa,
  exponent10: 0,
  format: 'DecimalSI',
  hasFraction: false,
})

const isInteger = ({ mantissa, hasFraction }: Amount): boolean =>
  !hasFraction && mantissa < INT_MAX && mantissa > INT_MIN

export function quantityOf(text: string): Boxed<Amount> {
  const parsed = parseQuantity(text)
  if (!parsed.ok) return fail(parsed.error)
  const [, fraction = '', suffix = ''] = /^[+-]?\d*\.?(\d*)(.*)$/.exec(text)!
  const decimalScale = /^[eE]./.test(suffix)
    ? Number(suffix.slice(1))
    : 3 * ('num kMGTPE'.indexOf(suffix || ' ') - 3)
  const scale = suffix.endsWith('i') ? 0 : decimalScale
  return box({ ...parsed.quantity, hasFraction: scale < fraction.length })
}

const combine = (a: Amount, b: Amount, operation: typeof addQuantity): Boxed<Amount> =>
  box({ ...operation(a, b), hasFraction: a.hasFraction || b.hasFraction })

export const quantities = (): readonly Overload[] => [
  define(`quantity(string) ${Q}`, ([text]) => quantityOf(text), READS_STRING),
  define('isQuantity(string) bool', ([text]) => parseQuantity(text).ok, READS_STRING),
  define(`sign(${Q}) int`, ([{ value }]) => BigInt(compareQuantity(value, fromInt(0n)))),
  define(`(${Q}) isGreaterThan(${Q}) bool`, ([a, b]) => compareQuantity(a.value, b.value) > 0),
  define(`(${Q}) isLessThan(${Q}) bool`, ([a, b]) => compareQuantity(a.value, b.value) < 0),
  define(`(${Q}) compareTo(${Q}) int`, ([a, b]) => BigInt(compareQuantity(a.value, b.value))),
  define(`(${Q}) asApproximateFloat() double`, ([{ value }]) =>
    Number(`${value.mantissa}e${value.exponent10}`),
  ),
  define(`(${Q}) isInteger() bool`, ([{ value }]) => isInteger(value)),
  define(`(${Q}) asInteger() int`, ([{ value }]) =>
    isInteger(value) ? value.mantissa : fail('cannot convert value to integer'),
  ),
  define(`(${Q}) add(${Q}) ${Q}`, ([a, b]) => combine(a.value, b.value, addQuantity)),
  define(`(${Q}) add(int) ${Q}`, ([a, b]) => combine(a.value, fromInt(b), addQuantity)),
  define(`(${Q}) sub(${Q}) ${Q}`, ([a, b]) => combine(a.value, b.value, subtractQuantity)),
  define(`(${Q}) sub(int) ${Q}`, ([a, b]) => combine(a.value, fromInt(b), subtractQuantity)),
]
