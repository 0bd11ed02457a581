// Number parsing and the conversions of `printf`.
import { quoteForShell } from '../../language/quoting'

export type NumberStyle = 'ash' | 'dash' | 'bash' | 'gnu'

interface ConversionSpec {
  readonly flags: string
  readonly width: number
  readonly precision: string | undefined
  readonly letter: string
}

interface ParsedNumber {
  readonly value: bigint | number
  readonly complaint?: string
}

/**
 * Parses an argument for `%d` or `%f`. Accepts forms such as `0x1f`, `017`, and `'a` for a
 * character's code.
 */
export function parseNumberArgument(
  arg: string | undefined,
  letter: string,
  style: NumberStyle,
): ParsedNumber {
  const isInteger = 'diouxX'.includes(letter)
  if (arg === undefined) {
    return style === 'ash' ? { value: 0n, complaint: "invalid number ''" } : { value: 0n }
  }
  if (/^['"]/.test(arg)) return { value: BigInt(arg.codePointAt(1) ?? 0) }
  const pattern = isInteger
    ? /^\s*([-+]?)(0[xX][\da-fA-F]+|0[0-7]*|[1-9]\d*)/
    : /^\s*([-+]?)(\d+\.?\d*(?:[eE][-+]?\d+)?|\.\d+(?:[eE][-+]?\d+)?|inf|nan)/i
  const [matched = '', sign, digits = ''] = pattern.exec(arg) ?? []
  const isFullyParsed = matched !== '' && matched.length === arg.length
  const magnitude = isInteger
    ? parseInteger(digits)
    : Number(digits.replace(/^inf$/i, 'Infinity') || '0')
  const unclamped = sign === '-' ? -magnitude : magnitude
  const value = typeof unclamped === 'bigint' ? clampToInt64(unclamped) : unclamped
  if (isFullyParsed && value !== unclamped) {
    const text = `${arg}: Numerical result out of range`
    if (style === 'ash') return { value: 0n, complaint: `invalid number '${arg}'` }
    return { value, complaint: text }
  }
  if (isFullyParsed || (arg === '' && style === 'bash')) return { value }
  const error = {
    ash: `invalid number '${arg}'`,
    dash: `${arg}: ${matched ? 'not completely converted' : 'expected numeric value'}`,
    bash: `${arg}: invalid number`,
    gnu: matched
      ? `'${arg}': value not completely converted`
      : `'${arg}': expected a numeric value`,
  }[style]
  return { value: style === 'ash' ? 0n : value, complaint: error }
}

/** Clamps a value to the range of a signed 64-bit integer. */
function clampToInt64(value: bigint): bigint {
  const max = (1n << 63n) - 1n
  return value > max ? max : value < -max - 1n ? -max - 1n : value
}

function parseInteger(digits: string): bigint {
  if (digits === '') return 0n
  return BigInt(/^0[0-7]+$/.test(digits) ? `0o${digits.slice(1)}` : digits)
}

/** Formats the argument of one conversion, padded to its width. */
export function formatConversion(
  spec: ConversionSpec,
  arg: string,
  value: bigint | number,
): string {
  const { flags, letter, width } = spec
  const precision = spec.precision === undefined ? undefined : Number(spec.precision || '0')
  let text: string
  if (letter === 's') text = precision === undefined ? arg : arg.slice(0, precision)
  else if (letter === 'c') text = arg.slice(0, 1)
  else if (letter === 'q') text = escapeForBash(arg)
  else if ('diouxX'.includes(letter)) text = formatInteger(spec, BigInt(value), precision)
  else
    text = withSign(
      flags,
      Number(value),
      formatFloat(letter, Math.abs(Number(value)), precision ?? 6),
    )
  if (text.length >= width) return text
  if (flags.includes('-')) return text.padEnd(width)
  const isNumber = !'scq'.includes(letter)
  if (!flags.includes('0') || !isNumber || (precision !== undefined && 'diouxX'.includes(letter))) {
    return text.padStart(width)
  }
  const [, sign = '', digits = ''] = /^([-+ ]?(?:0[xX])?)(.*)$/.exec(text) ?? []
  return sign + digits.padStart(width - sign.length, '0')
}

function escapeForBash(arg: string): string {
  const quoted = quoteForShell('bash', arg)
  if (quoted.startsWith('$')) return quoted
  return arg === '' ? "''" : arg.replace(/[^\w@%+:./=-]/g, '\\$&')
}

function formatInteger(
  { flags, letter }: ConversionSpec,
  value: bigint,
  precision: number | undefined,
): string {
  const isSigned = letter === 'd' || letter === 'i'
  const magnitude = isSigned ? (value < 0n ? -value : value) : BigInt.asUintN(64, value)
  const base = letter === 'o' ? 8 : letter === 'x' || letter === 'X' ? 16 : 10
  const digits = magnitude.toString(base).padStart(precision ?? 1, '0')
  const prefix =
    !flags.includes('#') || value === 0n ? '' : base === 16 ? '0x' : base === 8 ? '0' : ''
  const text = prefix + digits
  if (!isSigned) return letter === 'X' ? text.toUpperCase() : text
  return withSign(flags, value < 0n ? -1 : 1, text)
}

function withSign(flags: string, value: number, digits: string): string {
  if (value < 0 || Object.is(value, -0)) return `-${digits}`
  return (flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '') + digits
}

function formatFloat(letter: string, value: number, precision: number): string {
  const kind = letter.toLowerCase()
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'nan' : 'inf'
  let text: string
  if (kind === 'f') text = value.toFixed(Math.min(precision, 100))
  else if (kind === 'e') text = exponential(value, precision)
  else {
    const exponent =
      value === 0 ? 0 : Number(value.toExponential(Math.max(precision, 1) - 1).split('e')[1])
    const digits = Math.max(precision, 1)
    const isFixed = exponent >= -4 && exponent < digits
    text = isFixed ? value.toFixed(digits - 1 - exponent) : exponential(value, digits - 1)
    text = text.replace(/(\.\d*?)0+(?=e|$)/, '$1').replace(/\.(?=e|$)/, '')
  }
  return letter === kind ? text : text.toUpperCase()
}

/** Formats a number in exponential notation with at least two exponent digits, as C does. */
function exponential(value: number, precision: number): string {
  return value.toExponential(precision).replace(/e([-+])(\d)$/, 'e$10$2')
}
