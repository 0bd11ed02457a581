// Sprig's `numeric.go`, with the conversions of spf13/cast, which return 0 for invalid input.

import { spend } from '../../../../std/go-template/limits'
import { type Functions, func, type TemplateFunction } from '../../../../std/go-template/signature'
import { fail } from '../../../../std/go-template/syntax'
import {
  formatTemplateValue,
  type GoValue,
  Int,
  integerOf,
  withType,
} from '../../../../std/go-template/values'
import { goFloat } from '../../../../std/go-text'

const int64 = (value: bigint): bigint => BigInt.asIntN(64, value)

const foldIntegers = (combine: (a: bigint, b: bigint) => bigint): TemplateFunction =>
  func('any ...any', (first, rest) =>
    [first, ...rest].map(toInt64).reduce((a, b) => int64(combine(a, b))),
  )

const foldFloats = (combine: (a: number, b: number) => number): TemplateFunction =>
  func('any ...any', (first, rest) => [first, ...rest].map(toFloat).reduce((a, b) => combine(a, b)))

const foldDecimals = (combine: (a: bigint, b: bigint) => bigint): TemplateFunction =>
  func('any ...any', (first, rest) => fromDecimal([first, ...rest].map(toDecimal).reduce(combine)))

const divisor = (value: GoValue): bigint =>
  toInt64(value) || fail('runtime error: integer divide by zero')

export const numberFunctions: Functions = {
  int: func('any', (value) => new Int(toInt64(value))),
  int64: func('any', toInt64),
  float64: func('any', toFloat),
  atoi: func('string', (text) => new Int(/^[-+]?\d{1,19}$/.test(text) ? BigInt(text) : 0)),
  toDecimal: func('any', (value) => toInt64(formatTemplateValue(value).replace(/\d/, '0o$&'))),
  add: func('...any', (values) => int64(values.map(toInt64).reduce((a, b) => a + b, 0n))),
  add1: func('any', (value) => int64(toInt64(value) + 1n)),
  sub: func('any any', (a, b) => int64(toInt64(a) - toInt64(b))),
  mul: foldIntegers((a, b) => a * b),
  div: func('any any', (a, b) => toInt64(a) / divisor(b)),
  mod: func('any any', (a, b) => toInt64(a) % divisor(b)),
  max: foldIntegers((a, b) => (a - b > 0n ? a : b)),
  biggest: foldIntegers((a, b) => (a - b > 0n ? a : b)),
  min: foldIntegers((a, b) => (a - b < 0n ? a : b)),
  addf: foldDecimals((a, b) => a + b),
  add1f: func('any', (value) => fromDecimal(toDecimal(value) + decimalOne)),
  subf: foldDecimals((a, b) => a - b),
  mulf: foldDecimals((a, b) => (a * b) / decimalOne),
  divf: foldDecimals(divideDecimals),
  maxf: foldFloats(Math.max),
  minf: foldFloats(Math.min),
  floor: func('any', (value) => Math.floor(toFloat(value))),
  ceil: func('any', (value) => Math.ceil(toFloat(value))),
  round: func('any int ...float64', (value, places, [threshold = 0.5]) => {
    const scaled = toFloat(value) * 10 ** places
    return (scaled % 1 >= threshold ? Math.ceil(scaled) : Math.floor(scaled)) / 10 ** places
  }),
  until: func('int', (count) => untilStep(0, count, Math.sign(count))),
  untilStep: func('int int int', untilStep),
  seq: func('...int', (args) => {
    const [start = 1, end = 1] = args.length > 1 ? [args[0], args.at(-1)] : [1, args[0]]
    const direction = end < start ? -1 : 1
    const step = [0, direction, direction, args[1]][args.length] ?? 0
    return formatTemplateValue(untilStep(start, end + direction, step)).slice(1, -1)
  }),
}

export function toInt64(value: GoValue): bigint {
  if (typeof value === 'boolean') return BigInt(value)
  if (typeof value === 'number') {
    return Math.abs(value) < 2 ** 63 ? BigInt(Math.trunc(value)) : -(2n ** 63n)
  }
  if (typeof value !== 'string' || value.length > 100) return integerOf(value) ?? 0n
  const pattern = /^([-+]?)(0x[\da-f]+|0b[01]+|0o?[0-7]+|[1-9]\d*)(?:\.0+)?$/i
  const [, sign, digits = '0'] = pattern.exec(value.replace(/\B_\B/g, '')) ?? []
  const result = BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n)
  return result === int64(result) ? result : 0n
}

function toFloat(value: GoValue): number {
  if (typeof value !== 'string') return typeof value === 'number' ? value : Number(toInt64(value))
  return /^[-+.\de]+$/i.test(value) && Number.isFinite(Number(value)) ? Number(value) : 0
}

/** Sprig calculates in decimal, so that 0.1 + 0.2 is 0.3. A decimal here is a scaled integer. */
const decimalPlaces = 64
const decimalOne = 10n ** BigInt(decimalPlaces)
const decimalSteps = 40

function toDecimal(value: GoValue): bigint {
  spend(decimalSteps)
  const float = toFloat(value)
  if (!Number.isFinite(float)) fail(`Cannot create a Decimal from ${goFloat(float)}`)
  const [, whole, fraction = '', exponent] = /(-?\d)\.?(\d*)e(.*)/.exec(float.toExponential()) ?? []
  const shift = decimalPlaces + Number(exponent) - fraction.length
  return shift < 0 ? 0n : BigInt(whole + fraction) * 10n ** BigInt(shift)
}

const fromDecimal = (value: bigint): number => Number(`${value}e-${decimalPlaces}`)

/** Divides and rounds to 16 places, like shopspring/decimal. */
function divideDecimals(a: bigint, b: bigint): bigint {
  const scale = 10n ** 16n
  const doubled = (2n * a * scale) / (b || fail('decimal division by 0'))
  return (doubled - doubled / 2n) * (decimalOne / scale)
}

function untilStep(start: number, stop: number, step: number): readonly Int[] {
  const length = step === 0 ? 0 : Math.ceil((stop - start) / step)
  spend(length * 8)
  const items = Array.from({ length }, (_, index) => new Int(start + index * step))
  return withType(items, { name: '[]int', zero: new Int(0) })
}
