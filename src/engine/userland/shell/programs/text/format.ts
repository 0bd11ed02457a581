/**
 * A conversion specification of C's `printf`, such as `%-5.2f`. `kind` is the conversion letter.
 */
export interface PrintfDirective {
  readonly flags: string
  readonly width: number
  readonly precision: number | undefined
  readonly kind: string
}

/** The maximum field width. Larger widths are clamped. */
const widthMax = 1 << 20

/** Formats a number as C's `printf` does. */
export function formatNumber(directive: PrintfDirective, value: number): string {
  const { flags, precision, kind } = directive
  const isNegative = value < 0 || Object.is(value, -0)
  const sign = isNegative ? '-' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : ''
  if (!Number.isFinite(value)) {
    const name = Number.isNaN(value) ? 'nan' : 'inf'
    const text = sign + (kind === kind.toUpperCase() ? name.toUpperCase() : name)
    return pad(text, { ...directive, flags: flags.replaceAll('0', '') })
  }
  const digits = digitsOf(directive, Math.abs(value))
  const isInteger = /[diouxX]/.test(kind)
  const isZeroPadded =
    flags.includes('0') && !flags.includes('-') && !(isInteger && precision !== undefined)
  const signed = /[ouxX]/.test(kind) ? '' : sign
  const prefix = kind.toLowerCase() === 'x' && flags.includes('#') && value !== 0 ? `0${kind}` : ''
  const lead = signed + prefix
  const digitsWidth = Math.min(directive.width, widthMax) - lead.length
  return pad(lead + (isZeroPadded ? digits.padStart(digitsWidth, '0') : digits), directive)
}

/** Pads a string with spaces to the field width of a `printf` conversion. */
export function pad(text: string, { flags, width }: PrintfDirective): string {
  const fieldWidth = Math.min(width, widthMax)
  return flags.includes('-') ? text.padEnd(fieldWidth) : text.padStart(fieldWidth)
}

const precisionMax = 100

function digitsOf({ flags, precision, kind }: PrintfDirective, value: number): string {
  const digitCount = Math.min(precision ?? 6, precisionMax)
  switch (kind) {
    case 'f':
    case 'F':
      return formatFixed(value, digitCount) + (flags.includes('#') && digitCount === 0 ? '.' : '')
    case 'e':
    case 'E':
      return matchCase(formatScientific(value, digitCount), kind)
    case 'g':
    case 'G':
      return matchCase(formatGeneral(value, digitCount || 1, flags.includes('#')), kind)
    default: {
      const radix = kind === 'o' ? 8 : kind.toLowerCase() === 'x' ? 16 : 10
      const text = BigInt(Math.trunc(value)).toString(radix)
      const integer = kind === 'X' ? text.toUpperCase() : text
      if (precision === 0 && value === 0) return ''
      return integer.padStart(Math.min(precision ?? 1, widthMax), '0')
    }
  }
}

function matchCase(text: string, kind: string): string {
  return kind === kind.toUpperCase() ? text.toUpperCase() : text
}

/**
 * Formats `%f`. `toFixed` switches to exponential notation at 1e21, where every number is an
 * integer.
 */
function formatFixed(value: number, precision: number): string {
  if (value < 1e21) return value.toFixed(precision)
  return BigInt(value).toString() + (precision > 0 ? `.${'0'.repeat(precision)}` : '')
}

function formatScientific(value: number, precision: number): string {
  return value.toExponential(precision).replace(/([-+])(\d)$/, '$10$2')
}

function formatGeneral(value: number, precision: number, keepsZeros: boolean): string {
  if (value === 0) return keepsZeros ? `0.${'0'.repeat(precision - 1)}` : '0'
  const [, exponent = '0'] = value.toExponential(precision - 1).split('e')
  const power = Number(exponent)
  const isPlain = power >= -4 && power < precision
  const text = isPlain
    ? formatFixed(value, precision - 1 - power)
    : formatScientific(value, precision - 1)
  if (keepsZeros) return text
  return text.replace(/(\.\d*?)0+(?=e|$)/, '$1').replace(/\.(?=e|$)/, '')
}
