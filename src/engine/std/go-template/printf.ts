import { fromByteArray, losslessTextOf } from '../bytes'
import { goFloat, goQuote, padExponent } from '../go-text'
import { nested, spend, spendOnCharacters } from './limits'
import {
  formatTemplateValue,
  type GoValue,
  goType,
  integerOf,
  isDict,
  isNil,
  itemsOf,
  sortedKeys,
  stringBytes,
} from './values'

interface Verb {
  readonly flags: string
  /** Negative for padding on the right. */
  readonly width: number
  readonly precision: number | undefined
  readonly letter: string
}

const verbPattern = /%([-+# 0]*)(\d+|\*)?(?:\.(\*|\d*))?(?:\[(\d+)\])?([\s\S])?/gu
/** The largest width or precision that Go's `fmt` accepts. */
const widthMax = 1_000_000
/** The largest number of fraction digits that JavaScript's `toFixed` accepts. */
const precisionMax = 100
const verbSteps = 24

/**
 * Go's `fmt.Sprintf`, including its markers for bad arguments, such as `%!d(MISSING)` and `%!(EXTRA
 * …)`.
 */
export function sprintf(format: string, args: readonly GoValue[]): string {
  let next = 0
  let isReordered = false
  const number = (part: string) => Number(part === '*' ? integerOf(args[next++]) : part)
  let text = ''
  let end = 0
  const expand = ([, flags = '', width = '', precision, index, letter]: RegExpExecArray) => {
    if (letter === undefined) return '%!(NOVERB)'
    if (letter === '%') return '%'
    const verb: Verb = {
      flags,
      width: number(width),
      precision: precision === undefined ? undefined : number(precision),
      letter,
    }
    if (index !== undefined) {
      isReordered = true
      if (!(Number(index) - 1 in args)) return `%!${letter}(BADINDEX)`
      next = Number(index) - 1
    }
    if (next >= args.length) return `%!${letter}(MISSING)`
    return formatVerb(args[next++], verb)
  }
  for (const match of format.matchAll(verbPattern)) {
    spend(verbSteps)
    text += format.slice(end, match.index) + expand(match)
    end = match.index + match[0].length
  }
  text += format.slice(end)
  if (isReordered || next >= args.length) return text
  return `${text}%!(EXTRA ${args.slice(next).map(describe).join(', ')})`
}

const describe = (value: GoValue): string =>
  isNil(value) ? '<nil>' : `${goType(value)}=${formatTemplateValue(value)}`

function formatVerb(value: GoValue, verb: Verb): string {
  const { letter, flags, width, precision = 0 } = verb
  if (!(Math.abs(width) <= widthMax))
    return `%!(BADWIDTH)${formatVerb(value, { ...verb, width: 0 })}`
  if (!(precision >= 0 && precision <= widthMax)) return '%!(BADPREC)'
  if (letter === 'T') return pad(goType(value), verb)
  if (letter === 'v' && flags.includes('#')) return goSyntax(value)
  const isText = value instanceof Uint8Array && 'sqxX'.includes(letter)
  return formatTemplateValue(isText ? losslessTextOf(fromByteArray(value)) : value, (scalar) => {
    const text = scalarText(scalar, verb)
    if (text !== undefined) return pad(text, verb)
    if (isNil(scalar)) return `%!${letter}(<nil>)`
    return `%!${letter}(${goType(scalar)}=${formatVerb(scalar, { ...verb, letter: 'v' })})`
  })
}

/** Formats a value like `%#v`. */
function goSyntax(value: GoValue): string {
  const format = (item: GoValue) =>
    isNil(item) ? 'interface {}(nil)' : nested(() => goSyntax(item))
  const parts = isDict(value)
    ? sortedKeys(value).map((key) => `${format(key)}:${format(value[key])}`)
    : itemsOf(value)?.map(format)
  const text = parts ? `${goType(value)}{${parts.join(', ')}}` : formatTemplateValue(value)
  spendOnCharacters(text.length)
  return typeof value === 'string' ? goQuote(text) : text
}

function pad(text: string, { flags, width }: Verb): string {
  if (width === 0) return text
  spendOnCharacters(text.length + Math.abs(width))
  const missing = Math.max(0, Math.abs(width) - [...text].length)
  if (flags.includes('-') || width < 0) return text + ' '.repeat(missing)
  if (!flags.includes('0')) return ' '.repeat(missing) + text
  const [sign = ''] = /^[-+]/.exec(text) ?? []
  return sign + '0'.repeat(missing) + text.slice(sign.length)
}

/** Undefined if the verb doesn't apply to the value's type. */
function scalarText(value: GoValue, verb: Verb): string | undefined {
  const { letter, flags } = verb
  if (isNil(value)) return letter === 'v' ? '<nil>' : undefined
  if (typeof value === 'string') return stringText(value, verb)
  if (typeof value === 'boolean') return 'tv'.includes(letter) ? String(value) : undefined
  const integer = integerOf(value)
  const text = integer === undefined ? floatText(value as number, verb) : integerText(integer, verb)
  if (text === undefined || /^[-+]/.test(text)) return text
  return flags.includes('+') && letter !== 'v'
    ? `+${text}`
    : flags.includes(' ')
      ? ` ${text}`
      : text
}

function stringText(value: string, { letter, precision }: Verb): string | undefined {
  const isPlain = letter === 's' || letter === 'v'
  if (!isPlain || precision !== undefined) spendOnCharacters(value.length)
  const text = precision === undefined ? value : [...value].slice(0, precision).join('')
  if (isPlain) return text
  if (letter === 'q') return goQuote(text)
  if (letter !== 'x' && letter !== 'X') return undefined
  const hex = stringBytes(text).replace(/./gs, (byte) =>
    byte.charCodeAt(0).toString(16).padStart(2, '0'),
  )
  return letter === 'x' ? hex : hex.toUpperCase()
}

const bases: { readonly [letter: string]: readonly [radix: number, prefix: string] } = {
  v: [10, ''],
  d: [10, ''],
  b: [2, '0b'],
  o: [8, '0'],
  x: [16, '0x'],
  X: [16, '0X'],
}

function integerText(value: bigint, { letter, flags, precision = 0 }: Verb): string | undefined {
  if (letter === 'c') return runeText(value)
  if (letter === 'q') return `'${goQuote(runeText(value)).slice(1, -1)}'`
  if (letter === 'U') return `U+${value.toString(16).toUpperCase().padStart(4, '0')}`
  const [radix, prefix] = bases[letter] ?? []
  if (!radix) return undefined
  const digits = (value < 0 ? -value : value).toString(radix).padStart(precision, '0')
  const text = `${value < 0 ? '-' : ''}${flags.includes('#') ? prefix : ''}${digits}`
  return letter === 'X' ? text.toUpperCase() : text
}

const runeText = (code: bigint): string =>
  code >= 0 && code <= 0x10ffff ? String.fromCodePoint(Number(code)) : '\ufffd'

function floatText(value: number, { letter, precision }: Verb): string | undefined {
  const digits = Math.min(precision ?? 6, precisionMax)
  if ('fF'.includes(letter)) return toFixed(value, digits)
  if ('eE'.includes(letter)) return padExponent(value.toExponential(digits)).replace('e', letter)
  if (!'vgG'.includes(letter)) return undefined
  const rounded = precision === undefined ? value : Number(value.toPrecision(digits || 1))
  return goFloat(rounded, digits || 1).replace('e', letter === 'G' ? 'E' : 'e')
}

/** Like JavaScript's `toFixed`, but rounds a tie to the even digit. */
function toFixed(value: number, digits: number): string {
  const isTie = Math.abs(value * 2 ** (digits + 1)) % 2 === 1 && digits < precisionMax
  const truncated = isTie ? value.toFixed(digits + 1).replace(/\.?5$/, '') : ''
  return /[02468]$/.test(truncated) ? truncated : value.toFixed(digits)
}
