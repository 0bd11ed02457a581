// JSON values as jq represents, orders and prints them. Upstream, this is the `jv` type.
import { type Gap, ProgramError } from '../../../../../std/gap'
import { formatNumber } from '../format'

/**
 * A JSON object. It is a Map so that all keys keep their insertion order, including integer-like
 * keys.
 */
export type JqObject = ReadonlyMap<string, Json>
export type Json = null | boolean | number | string | readonly Json[] | JqObject

/** A runtime error in a jq filter. `try` catches it and passes `value` to the handler. */
export class JqError extends ProgramError {
  readonly value: Json

  constructor(value: Json, gap?: Gap) {
    super(gap ?? (typeof value === 'string' ? value : 'not a string'))
    this.value = value
  }
}

export const jqRefusal = (gap: Gap): JqError => new JqError(gap.notice, gap)

export function isArray(value: Json): value is readonly Json[] {
  return Array.isArray(value)
}

export function isObject(value: Json): value is JqObject {
  return value instanceof Map
}

export type JqType = 'null' | 'boolean' | 'number' | 'string' | 'array' | 'object'

export function typeOf(value: Json): JqType {
  if (value === null) return 'null'
  if (isArray(value)) return 'array'
  return typeof value as Exclude<JqType, 'null' | 'array'>
}

/** jq's truthiness: every value except `false` and `null` is true. */
export const isTrue = (value: Json) => value !== null && value !== false

/** The maximum nesting depth at which jq compares or prints JSON values. */
const depthMax = 1_000

const ranks = ['null', 'false', 'true', 'number', 'string', 'array', 'object']
const rankOf = (value: Json) =>
  ranks.indexOf(typeof value === 'boolean' ? String(value) : typeOf(value))

/**
 * Compares strings by code point, which is UTF-8 byte order. JavaScript's `<` compares UTF-16 code
 * units.
 */
function compareStrings(a: string, b: string): number {
  if (a === b) return 0
  for (let i = 0; i < Math.min(a.length, b.length); i++) {
    if (a[i] === b[i]) continue
    const [one, other] = [a.charCodeAt(i), b.charCodeAt(i)]
    const isOneSurrogate = one >= 0xd800 && other >= 0xd800 && one >= 0xe000 !== other >= 0xe000
    return isOneSurrogate ? other - one : one - other
  }
  return a.length - b.length
}

export const sortedKeys = (value: JqObject) => [...value.keys()].sort(compareStrings)

/** Compares values in jq's sort order: null, false, true, numbers, strings, arrays, objects. */
export function compareJson(a: Json, b: Json, depth = 0): number {
  const rankOrder = rankOf(a) - rankOf(b)
  if (rankOrder !== 0 || depth > depthMax) return rankOrder
  if (typeof a === 'number') return Number.isNaN(a) || a < (b as number) ? -1 : a === b ? 0 : 1
  if (typeof a === 'string') return compareStrings(a, b as string)
  if (isArray(a)) {
    const other = b as readonly Json[]
    for (let i = 0; i < Math.min(a.length, other.length); i++) {
      const order = compareJson(a[i] as Json, other[i] as Json, depth + 1)
      if (order !== 0) return order
    }
    return a.length - other.length
  }
  if (!isObject(a)) return 0
  const other = b as JqObject
  const keys = sortedKeys(a)
  const order = compareJson(keys, sortedKeys(other), depth + 1)
  if (order !== 0) return order
  for (const key of keys) {
    const value = compareJson(a.get(key) as Json, other.get(key) as Json, depth + 1)
    if (value !== 0) return value
  }
  return 0
}

export function formatJsonNumber(value: number): string {
  if (Number.isNaN(value)) return 'null'
  if (!Number.isFinite(value))
    return value < 0 ? '-1.7976931348623157e+308' : '1.7976931348623157e+308'
  if (value === 0) return Object.is(value, -0) ? '-0' : '0'
  const [mantissa = '', exponent = '0'] = Math.abs(value).toExponential().split('e')
  const digits = mantissa.replace('.', '').length
  const point = Number(exponent) + 1
  if (point > -4 && point <= digits + 15) {
    return Math.abs(value) < 1e21 ? String(value) : BigInt(value).toString()
  }
  return formatNumber({ flags: '', width: 0, precision: digits - 1, kind: 'e' }, value)
}

export function quoteString(text: string, isAscii = false): string {
  const plain = JSON.stringify(text).replaceAll('\x7f', '\\u007f')
  if (!isAscii) return plain
  return plain.replace(
    /[^\0-\x7e]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

export interface JsonLayout {
  /** The indentation for one nesting level. `''` prints the value on a single line. */
  readonly indent: string
  readonly isSorted?: boolean
  readonly isAscii?: boolean
  readonly isColoured?: boolean
}

const compact: JsonLayout = { indent: '' }

/** The ANSI colors of jq 1.7's output, by JSON type. */
const colours = {
  null: '0;90',
  boolean: '0;39',
  number: '0;39',
  string: '0;32',
  array: '1;39',
  object: '1;39',
  key: '1;34',
}

export function formatJson(value: Json, layout: JsonLayout = compact, depth = 0): string {
  if (depth > depthMax) return '<skipped: too deep>'
  const kind = typeOf(value)
  const colour = layout.isColoured ? `\x1b[${colours[kind]}m` : ''
  const end = layout.isColoured ? '\x1b[0m' : ''
  if (!isArray(value) && !isObject(value)) {
    const isText = typeof value === 'string'
    const text = isText
      ? quoteString(value, layout.isAscii)
      : typeof value === 'number'
        ? formatJsonNumber(value)
        : String(value)
    return colour + text + end
  }
  const [open, close] = isArray(value) ? '[]' : '{}'
  const size = isArray(value) ? value.length : value.size
  if (size === 0) return colour + open + (layout.isColoured ? colour : '') + close + end
  const line = layout.indent === '' ? '' : `\n${layout.indent.repeat(depth + 1)}`
  const last = layout.indent === '' ? '' : `\n${layout.indent.repeat(depth)}`
  const items = isArray(value)
    ? value.map((item) => formatJson(item, layout, depth + 1))
    : (layout.isSorted ? sortedKeys(value) : [...value.keys()]).map((key) => {
        const item = formatJson(value.get(key) as Json, layout, depth + 1)
        const gap = layout.indent === '' ? '' : ' '
        const name = quoteString(key, layout.isAscii)
        if (!layout.isColoured) return `${name}:${gap}${item}`
        return `${end}\x1b[${colours.key}m${name}${end}${colour}:${gap}${end}${item}`
      })
  const joined = items.join(`${colour},${line}`)
  return `${colour}${open}${line}${joined}${colour}${last}${colour}${close}${end}`
}

/** Describes a value for an error message: its type and its JSON, truncated to a few characters. */
export function describeValue(value: Json): string {
  const text = formatJson(value)
  return `${typeOf(value)} (${text.length > describedLengthMax ? `${text.slice(0, describedLengthMax - 3)}...` : text})`
}

const describedLengthMax = 14
