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

declare module './overload' {
  interface NativeTypes {
    'kubernetes.Quantity': Boxed<Quantity>
  }
}

const Q = 'kubernetes.Quantity'

const box = (quantity: Quantity): Boxed<Quantity> =>
  new Boxed(Q, quantity, quantity.mantissa * 10n ** BigInt(9 + quantity.exponent10))

const fromInt = (mantissa: bigint): Quantity => ({ mantissa, exponent10: 0, format: 'DecimalSI' })

const isInteger = ({ mantissa, exponent10 }: Quantity): boolean =>
  exponent10 === 0 && mantissa < INT_MAX && mantissa > INT_MIN

function parse(text: string): Boxed<Quantity> {
  const parsed = parseQuantity(text)
  return parsed.ok ? box(parsed.quantity) : fail(parsed.error)
}

export const quantities = (): readonly Overload[] => [
  define(`quantity(string) ${Q}`, ([text]) => parse(text), READS_STRING),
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
  define(`(${Q}) add(${Q}) ${Q}`, ([a, b]) => box(addQuantity(a.value, b.value))),
  define(`(${Q}) add(int) ${Q}`, ([a, b]) => box(addQuantity(a.value, fromInt(b)))),
  define(`(${Q}) sub(${Q}) ${Q}`, ([a, b]) => box(subtractQuantity(a.value, b.value))),
  define(`(${Q}) sub(int) ${Q}`, ([a, b]) => box(subtractQuantity(a.value, fromInt(b)))),
]
