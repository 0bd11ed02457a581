/**
 * A conversion specification of C's `printf`, such as `%-5.2f`. `kind` is the conversion letter.
 */
export interface Directive {
  readonly flags: string
  readonly width: number
  readonly precision: number | undefined
  readonly kind: string
}

/** The maximum field width. Larger widths are clamped. */
const widthMax = 1 << 20

/** Formats a number as C's `printf` does. */
export function formatNumber(directive: Directive, value: number): string {
  const { flags, precision, kind } = directive
  const isNegative = value < 0 || Object.is(value, -0)
  const sign = isNegative ? '-' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : ''
  if (!Number.isFinite(value)) {
    const name = Number.isNaN(value) ? 'nan' : 'inf'
    const text = sign + (kind === kind.toUpperCase() ? name.toUpperCase() : name)
    return pad(text, { ...directive, flags: flags.replaceAll('0', '') })
  }
  const digits = digitsOf(directive, Math.abs(value))
  const isWhole = /[diouxX]/.test(kind)
  const isZeroed =
    flags.includes('0') && !flags.includes('-') && !(isWhole && precision !== undefined)
  const signed = /[ouxX]/.test(kind) ? '' : sign
  const prefix = kind.toLowerCase() === 'x' && flags.includes('#') && value !== 0 ? `0${kind}` : ''
  const front = signed + prefix
  const room = Math.min(directive.width, widthMax) - front.length
  return pad(front + (isZeroed ? digits.padStart(room, '0') : digits), directive)
}

/** Pads a string with spaces to the directive's width. */
export function pad(text: string, { flags, width }: Directive): string {
  const wide = Math.min(width, widthMax)
  return flags.includes('-') ? text.padEnd(wide) : text.padStart(wide)
}

const precisionMax = 100

function digitsOf({ flags, precision, kind }: Directive, value: number): string {
  const exact = Math.min(precision ?? 6, precisionMax)
  switch (kind) {
    case 'f':
    case 'F':
      return fixed(value, exact) + (flags.includes('#') && exact === 0 ? '.' : '')
    case 'e':
    case 'E':
      return cased(scientific(value, exact), kind)
    case 'g':
    case 'G':
      return cased(general(value, exact || 1, flags.includes('#')), kind)
    default: {
      const radix = kind === 'o' ? 8 : kind.toLowerCase() === 'x' ? 16 : 10
      const text = BigInt(Math.trunc(value)).toString(radix)
      const whole = kind === 'X' ? text.toUpperCase() : text
      if (precision === 0 && value === 0) return ''
      return whole.padStart(Math.min(precision ?? 1, widthMax), '0')
    }
  }
}

function cased(text: string, kind: string): string {
  return kind === kind.toUpperCase() ? text.toUpperCase() : text
}

/**
 * Formats `%f`. `toFixed` switches to exponential notation at 1e21, where every number is an
 * integer.
 */
function fixed(value: number, precision: number): string {
  if (value < 1e21) return value.toFixed(precision)
  return BigInt(value).toString() + (precision > 0 ? `.${'0'.repeat(precision)}` : '')
}

function scientific(value: number, precision: number): string {
  return value.toExponential(precision).replace(/([-+])(\d)$/, '$10$2')
}

function general(value: number, precision: number, keepsZeros: boolean): string {
  if (value === 0) return keepsZeros ? `0.${'0'.repeat(precision - 1)}` : '0'
  const [, exponent = '0'] = value.toExponential(precision - 1).split('e')
  const power = Number(exponent)
  const isPlain = power >= -4 && power < precision
  const text = isPlain ? fixed(value, precision - 1 - power) : scientific(value, precision - 1)
  if (keepsZeros) return text
  return text.replace(/(\.\d*?)0+(?=e|$)/, '$1').replace(/\.(?=e|$)/, '')
}
