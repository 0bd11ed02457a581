/**
 * An exact quantity, such as `100m`, `1.5Gi` or `2e3`: apimachinery's `resource.Quantity`. Its
 * value is `mantissa × 10^exponent10`. The mantissa is a bigint, because memory in nano-units
 * quickly exceeds 2^53.
 */
export interface Quantity {
  readonly mantissa: bigint
  /** The decimal exponent, from -9 to 0. Parsing rounds finer fractions up. */
  readonly exponent10: number
  readonly format: 'DecimalSI' | 'BinarySI' | 'DecimalExponent'
}

/** The message of `resource.ErrFormatWrong`, for a string that is not a quantity. */
const QUANTITY_FORMAT_MESSAGE =
  "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"

const QUANTITY_SUFFIX_MESSAGE = "unable to parse quantity's suffix"

const PATTERN = /^([+-]?)(\d*)(?:\.(\d*))?([a-zA-Z]*)([+-]?\d+)?$/

const DECIMAL: { readonly [suffix: string]: number } = {
  n: -9,
  u: -6,
  m: -3,
  '': 0,
  k: 3,
  M: 6,
  G: 9,
  T: 12,
  P: 15,
  E: 18,
}

const BINARY: { readonly [suffix: string]: number } = {
  Ki: 10,
  Mi: 20,
  Gi: 30,
  Ti: 40,
  Pi: 50,
  Ei: 60,
}

const SUFFIX_OF_EXPONENT: { readonly [exponent: number]: string } = {
  [-9]: 'n',
  [-6]: 'u',
  [-3]: 'm',
  0: '',
  3: 'k',
  6: 'M',
  9: 'G',
  12: 'T',
  15: 'P',
  18: 'E',
}

const MAX = (1n << 63n) - 1n
const MAX_DIGITS = String(MAX).length

type ParsedQuantity =
  | { readonly ok: true; readonly quantity: Quantity }
  | { readonly ok: false; readonly error: string }

/** Parses a quantity from a string or a JSON number. Whitespace is not trimmed. */
export function parseQuantity(value: string | number): ParsedQuantity {
  const text = String(value)
  const match = PATTERN.exec(text)
  if (match === null || (match[2] === '' && (match[3] ?? '') === '')) {
    return { ok: false, error: QUANTITY_FORMAT_MESSAGE }
  }
  const [, sign, whole = '', fraction = '', suffix = '', power] = match
  if (/[^eEinumkKMGTP]/.test(suffix)) return { ok: false, error: QUANTITY_FORMAT_MESSAGE }
  const scale = scaleOf(suffix, power)
  if (scale === undefined) return { ok: false, error: QUANTITY_SUFFIX_MESSAGE }
  let mantissa = BigInt(whole + fraction || '0')
  let exponent10 = -fraction.length + scale.exponent10
  mantissa <<= BigInt(scale.exponent2)
  if (exponent10 > 0) {
    // A larger power would be slow to compute, and is capped at `MAX` all the same.
    mantissa *= 10n ** BigInt(Math.min(exponent10, MAX_DIGITS))
    exponent10 = 0
  }
  if (exponent10 < -9) {
    // A divisor with more digits than the mantissa gives the same result as any larger one.
    const digits = Math.min(-9 - exponent10, text.length + MAX_DIGITS)
    mantissa = divideUp(mantissa, 10n ** BigInt(digits))
    exponent10 = -9
  }
  const limit = exponent10 === 0 ? MAX : MAX * 10n ** BigInt(-exponent10)
  if (mantissa > limit) mantissa = limit
  return {
    ok: true,
    quantity: normalize(sign === '-' ? -mantissa : mantissa, exponent10, scale.format),
  }
}

function scaleOf(
  suffix: string,
  power: string | undefined,
): { exponent10: number; exponent2: number; format: Quantity['format'] } | undefined {
  if (power !== undefined) {
    if (suffix !== 'e' && suffix !== 'E') return undefined
    return { exponent10: Number(power), exponent2: 0, format: 'DecimalExponent' }
  }
  const exponent2 = Object.hasOwn(BINARY, suffix) ? BINARY[suffix] : undefined
  if (exponent2 !== undefined) return { exponent10: 0, exponent2, format: 'BinarySI' }
  const exponent10 = Object.hasOwn(DECIMAL, suffix) ? DECIMAL[suffix] : undefined
  if (exponent10 === undefined) return undefined
  return { exponent10, exponent2: 0, format: 'DecimalSI' }
}

function divideUp(value: bigint, divisor: bigint): bigint {
  const down = value / divisor
  return down * divisor === value ? down : down + 1n
}

function normalize(mantissa: bigint, exponent10: number, format: Quantity['format']): Quantity {
  let m = mantissa
  let e = exponent10
  while (e < 0 && m % 10n === 0n) {
    m /= 10n
    e += 1
  }
  return { mantissa: m, exponent10: m === 0n ? 0 : e, format }
}

/** Formats a quantity in canonical form, with the largest suffix that leaves no fraction. */
export function formatQuantity(quantity: Quantity): string {
  const { mantissa, exponent10, format } = quantity
  if (mantissa === 0n) return '0'
  const size = mantissa < 0n ? -mantissa : mantissa
  if (format === 'BinarySI' && exponent10 === 0 && size >= 1024n) return formatBinary(mantissa)
  const decimalFormat = format === 'DecimalExponent' ? 'DecimalExponent' : 'DecimalSI'
  return formatDecimal(mantissa, exponent10, decimalFormat)
}

function formatBinary(value: bigint): string {
  let rest = value
  let step = 0
  while (step < 6 && rest % 1024n === 0n) {
    rest /= 1024n
    step += 1
  }
  return `${rest}${['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'][step]}`
}

function formatDecimal(
  mantissa: bigint,
  exponent10: number,
  format: 'DecimalSI' | 'DecimalExponent',
): string {
  let m = mantissa
  let e = exponent10
  while (m % 10n === 0n) {
    m /= 10n
    e += 1
  }
  while (e % 3 !== 0 || e > 18) {
    m *= 10n
    e -= 1
  }
  if (format === 'DecimalExponent') return e === 0 ? `${m}` : `${m}e${e}`
  return `${m}${SUFFIX_OF_EXPONENT[e]}`
}

/** The canonical form of a quantity: `0.5` is `500m`. Undefined if the value is not a quantity. */
export function canonicalQuantity(value: string | number): string | undefined {
  const parsed = parseQuantity(String(value))
  return parsed.ok ? formatQuantity(parsed.quantity) : undefined
}

/**
 * Parses a quantity that is already validated, like `resource.MustParse`. Throws if it is invalid.
 */
export function mustQuantity(value: string | number): Quantity {
  const parsed = parseQuantity(value)
  if (!parsed.ok) throw new Error(`not a quantity: ${value}`)
  return parsed.quantity
}

/** Returns -1 if `a` is less than `b`, 0 if they are equal, and 1 if `a` is greater. */
export function compareQuantity(a: Quantity, b: Quantity): number {
  const [x, y] = align(a, b)
  return x < y ? -1 : x > y ? 1 : 0
}

/** Adds two quantities. The sum has the format of `a`, or that of `b` if `a` is zero. */
export function addQuantity(a: Quantity, b: Quantity): Quantity {
  const [x, y, exponent10] = align(a, b)
  return normalize(x + y, exponent10, a.mantissa === 0n ? b.format : a.format)
}

/** Subtracts `b` from `a`. The difference has the format of `a`, or that of `b` if `a` is zero. */
export function subtractQuantity(a: Quantity, b: Quantity): Quantity {
  const [x, y, exponent10] = align(a, b)
  return normalize(x - y, exponent10, a.mantissa === 0n ? b.format : a.format)
}

function align(a: Quantity, b: Quantity): readonly [bigint, bigint, number] {
  if (a.exponent10 === b.exponent10) return [a.mantissa, b.mantissa, a.exponent10]
  const exponent10 = Math.min(a.exponent10, b.exponent10)
  return [
    a.mantissa * 10n ** BigInt(a.exponent10 - exponent10),
    b.mantissa * 10n ** BigInt(b.exponent10 - exponent10),
    exponent10,
  ]
}

/** A quantity in whole units, rounded away from zero, like Go's `Value()`. Exact up to 2^53. */
export function quantityValue(quantity: Quantity): number {
  return scaleTo(quantity, 0)
}

/** A quantity in thousandths, rounded away from zero, like Go's `MilliValue()`. */
export function quantityMilliValue(quantity: Quantity): number {
  return scaleTo(quantity, -3)
}

function scaleTo(quantity: Quantity, exponent10: number): number {
  const shift = quantity.exponent10 - exponent10
  if (shift >= 0) return Number(quantity.mantissa * 10n ** BigInt(shift))
  const divisor = 10n ** BigInt(-shift)
  const { mantissa } = quantity
  return Number(mantissa < 0n ? -divideUp(-mantissa, divisor) : divideUp(mantissa, divisor))
}

/** Creates a quantity from a number of whole units, such as bytes. A fraction is truncated. */
export function quantityOf(value: number, format: Quantity['format'] = 'DecimalSI'): Quantity {
  return normalize(BigInt(Math.trunc(value)), 0, format)
}
