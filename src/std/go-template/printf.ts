import { bytesOf } from '../bytes'
import { goQuote } from '../go-text'
import { isPlainObject } from '../plain-object'
import { TemplateError } from './syntax'
import { exponentText, floatText, formatTemplateValue, goType, type Value } from './values'

interface Verb {
  readonly flags: string
  readonly width: number | undefined
  readonly precision: number | undefined
  readonly letter: string
}

const verbPattern = /%([-+# 0]*)(\d+|\*)?(?:\.(\d+|\*)?)?([\s\S])?/gu
/** The largest width or precision that Go's `fmt` accepts. */
const widthMax = 1_000_000
/** The largest number of fraction digits that JavaScript's `toFixed` accepts. */
const precisionMax = 100
const lengthMax = 10 * widthMax

/**
 * Go's `fmt.Sprintf`, including its markers for bad arguments, such as `%!d(MISSING)` and `%!(EXTRA
 * …)`.
 */
export function sprintf(format: string, args: readonly Value[]): string {
  let next = 0
  let length = 0
  const text = format.replace(verbPattern, (specifier, flags, width, precision, letter) => {
    if (letter === undefined) return '%!(NOVERB)'
    if (letter === '%') return '%'
    const number = (part: string | undefined) =>
      part === '*' ? Number(args[next++]) : part === undefined ? undefined : Number(part)
    const verb: Verb = {
      flags,
      width: number(width),
      precision: precision === undefined && specifier.includes('.') ? 0 : number(precision),
      letter,
    }
    if (next >= args.length) return `%!${letter}(MISSING)`
    const value = args[next++]
    if (!(Math.abs(verb.width ?? 0) <= widthMax)) return '%!(BADWIDTH)'
    if (!((verb.precision ?? 0) >= 0 && (verb.precision ?? 0) <= widthMax)) return '%!(BADPREC)'
    const part = pad(formatVerb(value, verb), verb)
    length += part.length
    if (length > lengthMax) throw new TemplateError(`the result exceeds ${lengthMax} characters`)
    return part
  })
  if (next >= args.length) return text
  const extra = args.slice(next).map((value) => `${goType(value)}=${formatTemplateValue(value)}`)
  return `${text}%!(EXTRA ${extra.join(', ')})`
}

function pad(text: string, { flags, width = 0, letter }: Verb): string {
  const missing = width - [...text].length
  if (missing <= 0) return text
  if (flags.includes('-')) return text + ' '.repeat(missing)
  if (!flags.includes('0') || /[svqT]/.test(letter)) return ' '.repeat(missing) + text
  const [sign = ''] = /^[-+]/.exec(text) ?? []
  return sign + '0'.repeat(missing) + text.slice(sign.length)
}

function formatVerb(value: Value, verb: Verb): string {
  const { letter, precision } = verb
  if (letter === 'T') return goType(value)
  if (letter === 'v')
    return verb.flags.includes('+') && typeof value === 'number' && value >= 0
      ? `+${formatTemplateValue(value)}`
      : formatTemplateValue(value)
  if (value === null || value === undefined) return `%!${letter}(<nil>)`
  if (Array.isArray(value)) return `[${value.map((item) => formatVerb(item, verb)).join(' ')}]`
  if (isPlainObject(value)) {
    const parts = Object.keys(value)
      .sort()
      .map((key) => `${formatVerb(key, verb)}:${formatVerb(value[key], verb)}`)
    return `map[${parts.join(' ')}]`
  }
  const text = scalarText(value, verb)
  if (text === undefined) return `%!${letter}(${goType(value)}=${formatTemplateValue(value)})`
  return letter === 's' && precision !== undefined ? [...text].slice(0, precision).join('') : text
}

function scalarText(value: Value, verb: Verb): string | undefined {
  if (typeof value === 'string') return stringText(value, verb)
  if (typeof value === 'boolean') return verb.letter === 't' ? String(value) : undefined
  const isInteger = typeof value === 'bigint' || Number.isInteger(value)
  const text = isInteger
    ? integerText(BigInt(value as number), verb)
    : floatingText(value as number, verb)
  return text !== undefined && verb.flags.includes('+') && !/^[-+]/.test(text) ? `+${text}` : text
}

function stringText(value: string, { letter }: Verb): string | undefined {
  if (letter === 's') return value
  if (letter === 'q') return goQuote(value)
  if (letter !== 'x' && letter !== 'X') return undefined
  const hex = [...bytesOf(value)]
    .map((byte) => byte.charCodeAt(0).toString(16).padStart(2, '0'))
    .join('')
  return letter === 'x' ? hex : hex.toUpperCase()
}

function integerText(value: bigint, { letter, flags }: Verb): string | undefined {
  const prefix = flags.includes('#')
  switch (letter) {
    case 'd':
      return String(value)
    case 'b':
      return value.toString(2)
    case 'o':
      return `${prefix ? '0' : ''}${value.toString(8)}`
    case 'x':
      return `${prefix ? '0x' : ''}${value.toString(16)}`
    case 'X':
      return `${prefix ? '0X' : ''}${value.toString(16).toUpperCase()}`
    case 'c':
      return runeText(value)
    case 'q':
      return `'${runeText(value)}'`
    case 'U':
      return `U+${value.toString(16).toUpperCase().padStart(4, '0')}`
    default:
      return undefined
  }
}

const runeText = (code: bigint): string =>
  code >= 0 && code <= 0x10ffff ? String.fromCodePoint(Number(code)) : '\ufffd'

function floatingText(value: number, verb: Verb): string | undefined {
  const { letter } = verb
  const precision = Math.min(verb.precision ?? 6, precisionMax)
  if (letter === 'f' || letter === 'F') return value.toFixed(precision)
  if (letter === 'g' || letter === 'G') return floatText(value)
  if (letter !== 'e' && letter !== 'E') return undefined
  const [digits, exponent = ''] = value.toExponential(precision).split('e')
  return `${digits}${letter}${exponentText(exponent)}`
}
