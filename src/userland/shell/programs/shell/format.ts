// Number parsing and the conversions of `printf`.
import { quoteForShell } from '../../language/quoting'

export type NumberStyle = 'ash' | 'dash' | 'bash' | 'gnu'

interface Shape {
  readonly flags: string
  readonly width: number
  readonly precision: string | undefined
  readonly letter: string
}

interface NumberRead {
  readonly value: bigint | number
  readonly complaint?: string
}

/**
 * Parses an argument for `%d` or `%f`. Accepts forms such as `0x1f`, `017`, and `'a` for a
 * character's code.
 */
export function numberIn(word: string | undefined, letter: string, style: NumberStyle): NumberRead {
  const isWhole = 'diouxX'.includes(letter)
  if (word === undefined) {
    return style === 'ash' ? { value: 0n, complaint: "invalid number ''" } : { value: 0n }
  }
  if (/^['"]/.test(word)) return { value: BigInt(word.codePointAt(1) ?? 0) }
  const pattern = isWhole
    ? /^\s*([-+]?)(0[xX][\da-fA-F]+|0[0-7]*|[1-9]\d*)/
    : /^\s*([-+]?)(\d+\.?\d*(?:[eE][-+]?\d+)?|\.\d+(?:[eE][-+]?\d+)?|inf|nan)/i
  const [whole = '', sign, digits = ''] = pattern.exec(word) ?? []
  const isAll = whole !== '' && whole.length === word.length
  const plain = isWhole ? wholeOf(digits) : Number(digits.replace(/^inf$/i, 'Infinity') || '0')
  const given = sign === '-' ? -plain : plain
  const value = typeof given === 'bigint' ? within(given) : given
  if (isAll && value !== given) {
    const text = `${word}: Numerical result out of range`
    if (style === 'ash') return { value: 0n, complaint: `invalid number '${word}'` }
    return { value, complaint: text }
  }
  if (isAll || (word === '' && style === 'bash')) return { value }
  const complaint = {
    ash: `invalid number '${word}'`,
    dash: `${word}: ${whole ? 'not completely converted' : 'expected numeric value'}`,
    bash: `${word}: invalid number`,
    gnu: whole
      ? `'${word}': value not completely converted`
      : `'${word}': expected a numeric value`,
  }[style]
  return { value: style === 'ash' ? 0n : value, complaint }
}

/** Clamps a value to the range of a signed 64-bit integer. */
function within(value: bigint): bigint {
  const most = (1n << 63n) - 1n
  return value > most ? most : value < -most - 1n ? -most - 1n : value
}

function wholeOf(digits: string): bigint {
  if (digits === '') return 0n
  return BigInt(/^0[0-7]+$/.test(digits) ? `0o${digits.slice(1)}` : digits)
}

/** Formats the argument of one conversion, padded to its width. */
export function formatted(shape: Shape, word: string, value: bigint | number): string {
  const { flags, letter, width } = shape
  const precision = shape.precision === undefined ? undefined : Number(shape.precision || '0')
  let text: string
  if (letter === 's') text = precision === undefined ? word : word.slice(0, precision)
  else if (letter === 'c') text = word.slice(0, 1)
  else if (letter === 'q') text = escapedForBash(word)
  else if ('diouxX'.includes(letter)) text = wholeText(shape, BigInt(value), precision)
  else
    text = signed(flags, Number(value), realText(letter, Math.abs(Number(value)), precision ?? 6))
  if (text.length >= width) return text
  if (flags.includes('-')) return text.padEnd(width)
  const isNumber = !'scq'.includes(letter)
  if (!flags.includes('0') || !isNumber || (precision !== undefined && 'diouxX'.includes(letter))) {
    return text.padStart(width)
  }
  const [, sign = '', digits = ''] = /^([-+ ]?(?:0[xX])?)(.*)$/.exec(text) ?? []
  return sign + digits.padStart(width - sign.length, '0')
}

function escapedForBash(word: string): string {
  const quoted = quoteForShell('bash', word)
  if (quoted.startsWith('$')) return quoted
  return word === '' ? "''" : word.replace(/[^\w@%+:./=-]/g, '\\$&')
}

function wholeText({ flags, letter }: Shape, value: bigint, precision: number | undefined): string {
  const isSigned = letter === 'd' || letter === 'i'
  const shown = isSigned ? (value < 0n ? -value : value) : BigInt.asUintN(64, value)
  const base = letter === 'o' ? 8 : letter === 'x' || letter === 'X' ? 16 : 10
  const digits = shown.toString(base).padStart(precision ?? 1, '0')
  const mark =
    !flags.includes('#') || value === 0n ? '' : base === 16 ? '0x' : base === 8 ? '0' : ''
  const text = mark + digits
  if (!isSigned) return letter === 'X' ? text.toUpperCase() : text
  return signed(flags, value < 0n ? -1 : 1, text)
}

function signed(flags: string, value: number, digits: string): string {
  if (value < 0 || Object.is(value, -0)) return `-${digits}`
  return (flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '') + digits
}

function realText(letter: string, value: number, precision: number): string {
  const kind = letter.toLowerCase()
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'nan' : 'inf'
  let text: string
  if (kind === 'f') text = value.toFixed(Math.min(precision, 100))
  else if (kind === 'e') text = exponential(value, precision)
  else {
    const exponent =
      value === 0 ? 0 : Number(value.toExponential(Math.max(precision, 1) - 1).split('e')[1])
    const digits = Math.max(precision, 1)
    const isShort = exponent >= -4 && exponent < digits
    text = isShort ? value.toFixed(digits - 1 - exponent) : exponential(value, digits - 1)
    text = text.replace(/(\.\d*?)0+(?=e|$)/, '$1').replace(/\.(?=e|$)/, '')
  }
  return letter === kind ? text : text.toUpperCase()
}

/** Formats a number in exponential notation with at least two exponent digits, as C does. */
function exponential(value: number, precision: number): string {
  return value.toExponential(precision).replace(/e([-+])(\d)$/, 'e$10$2')
}
