import { formatNumber } from '../format'

/** A text from outside: it counts as a number where it looks like one. */
export class Given {
  readonly text: string

  constructor(text: string) {
    this.text = text
  }
}

/** Undefined: nobody has given it a value; it is 0 and `''`. */
export type Scalar = number | string | Given | undefined
export type AwkArray = Map<string, Scalar>

const decimal = /^[ \t\n\r\f\v]*[-+]?(?:\d+\.?\d*(?:[eE][-+]?\d+)?|\.\d+(?:[eE][-+]?\d+)?)/
const wholly = /^[ \t\n\r\f\v]*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?[ \t\n\r\f\v]*$/

/** The number that a text begins with, or 0. */
function leading(text: string): number {
  // Most texts are plain digits.
  const plain = text === '' ? 0 : Number(text)
  if (!Number.isNaN(plain) && !/[xXbBoO]/.test(text)) return plain
  return Number(decimal.exec(text)?.[0] ?? 0)
}

export function numberOf(value: Scalar): number {
  if (typeof value === 'number') return value
  if (value === undefined) return 0
  return leading(typeof value === 'string' ? value : value.text)
}

/** `format` is CONVFMT or OFMT; whole numbers do not need it. */
export function textOfValue(value: Scalar, format: string): string {
  if (typeof value === 'string') return value
  if (value === undefined) return ''
  if (typeof value !== 'number') return value.text
  if (Number.isInteger(value)) {
    return Math.abs(value) < 1e16 ? String(value + 0) : BigInt(value).toString()
  }
  const found = /^%([-+ #0]*)(\d*)(?:\.(\d*))?([efgEFGdi])$/.exec(format)
  const [, flags = '', width, precision = '6', kind = 'g'] = found ?? []
  return formatNumber(
    { flags, width: Number(width ?? 0), precision: Number(precision), kind },
    value,
  )
}

export function isTrue(value: Scalar): boolean {
  if (typeof value === 'number') return value !== 0
  if (value === undefined) return false
  if (typeof value === 'string') return value !== ''
  return wholly.test(value.text) ? leading(value.text) !== 0 : value.text !== ''
}

const looksNumeric = (value: Scalar) =>
  typeof value === 'number' ||
  value === undefined ||
  (value instanceof Given && wholly.test(value.text))

/** By number where both are numbers or look like them, else by their bytes. */
export function compare(a: Scalar, b: Scalar, format: string): number {
  if (looksNumeric(a) && looksNumeric(b)) return numberOf(a) - numberOf(b)
  const [one, other] = [textOfValue(a, format), textOfValue(b, format)]
  return one < other ? -1 : one > other ? 1 : 0
}
