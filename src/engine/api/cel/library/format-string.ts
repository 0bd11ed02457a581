// `'%s has %d'.format([a, b])`: the `format` function of cel-go's `ext.Strings`, version 2.
import { bytesOf, textOf } from '../../../std/bytes'
import { compareText, goQuote } from '../../../std/go-text'
import { numberIn } from '../comparison'
import type { CostMeter } from '../meter'
import { Boxed, fail, isList, MapValue, runtimeTypeName, typeNameOf, type Value } from '../values'
import { formatDouble } from './conversions'
import { formatDuration, formatTimestamp } from './time'

/** The most digits that `toFixed` accepts. */
const precisionMax = 100

const CLAUSE = /%(?:\.(\d+))?(.?)/gs

/** The verbs of a format, one for each argument. */
export const verbsOf = (format: string): readonly string[] =>
  [...format.matchAll(CLAUSE)].filter(([clause]) => clause !== '%%').map((match) => match[2]!)

export function formatString(format: string, args: readonly Value[], meter: CostMeter): string {
  let next = 0
  return format.replace(CLAUSE, (clause, precision = '6', verb: string) => {
    if (clause === '%%') return '%'
    if (next >= args.length) return fail(`index ${next} out of range`)
    if (verb === '') return fail('unexpected end of string')
    const value = args[next++]!
    const digits = Math.min(Number(precision), precisionMax)
    const text = verb === 's' ? asString(value, meter) : formatNumeric(value, verb, digits)
    meter.chargeSteps(text.length)
    return text
  })
}

function wrongType(clause: string, value: Value): never {
  return fail(`error during formatting: ${clause}, was given ${runtimeTypeName(typeNameOf(value))}`)
}

function formatNumeric(value: Value, verb: string, digits: number): string {
  const number = numberIn(value)
  const integer = (radix: number, clause: string): string =>
    typeof number === 'bigint' ? number.toString(radix) : wrongType(clause, value)
  switch (verb) {
    case 'd':
      return integer(10, 'decimal clause can only be used on integers')
    case 'o':
      return integer(8, 'octal clause can only be used on integers')
    case 'b':
      if (typeof value === 'boolean') return value ? '1' : '0'
      return integer(2, 'only integers and bools can be formatted as binary')
    case 'x':
    case 'X': {
      const bytes = typeof value === 'string' ? bytesOf(value) : bytesIn(value)
      const hex =
        bytes?.replace(/./gs, (byte) => byte.charCodeAt(0).toString(16).padStart(2, '0')) ??
        integer(16, 'only integers, byte buffers, and strings can be formatted as hex')
      return verb === 'X' ? hex.toUpperCase() : hex
    }
    case 'f':
      if (typeof value === 'string' && /^(NaN|-?Infinity)$/.test(value)) return value
      if (typeof value === 'number') return groupThousands(value.toFixed(digits))
      return wrongType('fixed-point clause can only be used on doubles', value)
    case 'e':
      if (typeof value === 'number') return scientific(value, digits)
      return wrongType('scientific clause can only be used on doubles', value)
    default:
      return fail(`could not parse formatting clause: unrecognized formatting clause "${verb}"`)
  }
}

const bytesIn = (value: Value): string | undefined =>
  value instanceof Boxed && value.type === 'bytes' ? (value.value as string) : undefined

/** cel-go formats doubles for the locale en-US. */
const groupThousands = (fixed: string): string =>
  fixed.replace(/\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ','))

function scientific(value: number, digits: number): string {
  const [mantissa, exponent = ''] = value.toExponential(digits).split('e')
  const power = exponent
    .slice(1)
    .padStart(2, '0')
    .replace(/./g, (d) => '⁰¹²³⁴⁵⁶⁷⁸⁹'[Number(d)]!)
  return `${mantissa}×10${exponent[0] === '-' ? '⁻' : ''}${power}`
}

function asString(value: Value, meter: CostMeter): string {
  if (isList(value)) return `[${value.map((item) => asLiteral(item, meter)).join(', ')}]`
  if (value instanceof MapValue) {
    const entry = (key: Value): string =>
      `${asLiteral(key, meter)}:${asLiteral(value.require(key), meter)}`
    return `{${value.keys().map(entry).sort(compareText).join(', ')}}`
  }
  if (typeof value === 'number') return formatDouble(value)
  if (value === null || typeof value !== 'object') return String(value)
  const type = typeNameOf(value)
  const inner = (value as Boxed).value
  if (type === 'bytes') return textOf(inner as string)
  if (type === 'duration') return formatDuration(inner as bigint)
  if (type === 'timestamp') return formatTimestamp(inner as bigint)
  if (type === 'uint' || type === 'type') return String(inner)
  const types =
    'strings, bools, bytes, ints, doubles, maps, lists, types, durations, and timestamps'
  return wrongType(`string clause can only be used on ${types}`, value)
}

/** Formats an item of a list or map as a CEL literal. */
function asLiteral(value: Value, meter: CostMeter): string {
  if (typeof value === 'number' && !Number.isFinite(value)) return `"${formatDouble(value)}"`
  const text = typeof value === 'number' ? value.toFixed(6) : asString(value, meter)
  meter.chargeSteps(8 + text.length)
  const type = typeNameOf(value)
  if (type === 'duration' || type === 'timestamp') return `${type}("${text}")`
  return type === 'string' ? goQuote(text) : type === 'bytes' ? `b${goQuote(text)}` : text
}
