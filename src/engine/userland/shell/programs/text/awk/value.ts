import { formatNumber } from '../format'

/**
 * A string that comes from input, such as a field. awk treats it as a number if it looks like one.
 * POSIX calls this a numeric string, and gawk a strnum.
 */
export class StrNum {
  readonly text: string

  constructor(text: string) {
    this.text = text
  }
}

/** An awk value. Undefined is the uninitialized value, which acts as both 0 and `''`. */
export type Scalar = number | string | StrNum | undefined
export type AwkArray = Map<string, Scalar>

const numericPrefix = /^[ \t\n\r\f\v]*[-+]?(?:\d+\.?\d*(?:[eE][-+]?\d+)?|\.\d+(?:[eE][-+]?\d+)?)/
const numericString = /^[ \t\n\r\f\v]*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?[ \t\n\r\f\v]*$/

/** Returns the number that a string starts with, or 0. */
function parseLeadingNumber(text: string): number {
  // Fast path: most strings that awk converts to numbers are plain decimals.
  const plain = text === '' ? 0 : Number(text)
  if (!Number.isNaN(plain) && !/[xXbBoO]/.test(text)) return plain
  return Number(numericPrefix.exec(text)?.[0] ?? 0)
}

export function numberOf(value: Scalar): number {
  if (typeof value === 'number') return value
  if (value === undefined) return 0
  return parseLeadingNumber(typeof value === 'string' ? value : value.text)
}

/**
 * Converts an awk value to a string. `format` is CONVFMT or OFMT, and does not apply to integers.
 */
export function scalarToString(value: Scalar, format: string): string {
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
  return numericString.test(value.text) ? parseLeadingNumber(value.text) !== 0 : value.text !== ''
}

const looksNumeric = (value: Scalar) =>
  typeof value === 'number' ||
  value === undefined ||
  (value instanceof StrNum && numericString.test(value.text))

/** Compares two awk values as numbers if both are numeric, and as byte strings otherwise. */
export function compareScalars(a: Scalar, b: Scalar, format: string): number {
  if (looksNumeric(a) && looksNumeric(b)) return numberOf(a) - numberOf(b)
  const [one, other] = [scalarToString(a, format), scalarToString(b, format)]
  return one < other ? -1 : one > other ? 1 : 0
}
