// JSON values as jq represents, orders and prints them. Upstream, this is the `jv` type.
import { formatNumber } from '../format'

/**
 * A JSON object. It is a Map so that all keys keep their insertion order, including integer-like
 * keys.
 */
export type JsonObject = ReadonlyMap<string, Json>
export type Json = null | boolean | number | string | readonly Json[] | JsonObject

/** A runtime error in a jq filter. `try` catches it and passes `value` to the handler. */
export class JqError extends Error {
  readonly value: Json

  constructor(value: Json) {
    super(typeof value === 'string' ? value : 'not a string')
    this.value = value
  }
}

export function isArray(value: Json): value is readonly Json[] {
  return Array.isArray(value)
}

export function isObject(value: Json): value is JsonObject {
  return value instanceof Map
}

export type JsonType = 'null' | 'boolean' | 'number' | 'string' | 'array' | 'object'

export function typeOf(value: Json): JsonType {
  if (value === null) return 'null'
  if (isArray(value)) return 'array'
  return typeof value as Exclude<JsonType, 'null' | 'array'>
}

/** jq's truthiness: every value except `false` and `null` is true. */
export const isTrue = (value: Json) => value !== null && value !== false

/** Values nested deeper than this are not compared or printed. */
const depthMax = 1_000

const ranks = ['null', 'false', 'true', 'number', 'string', 'array', 'object']
const rankOf = (value: Json) =>
  ranks.indexOf(typeof value === 'boolean' ? String(value) : typeOf(value))

/**
 * Compares strings by code point, which is UTF-8 byte order. JavaScript's `<` compares UTF-16 code
 * units.
 */
function compareText(a: string, b: string): number {
  if (a === b) return 0
  for (let i = 0; i < Math.min(a.length, b.length); i++) {
    if (a[i] === b[i]) continue
    const [one, other] = [a.charCodeAt(i), b.charCodeAt(i)]
    const areHalves = one >= 0xd800 && other >= 0xd800 && one >= 0xe000 !== other >= 0xe000
    return areHalves ? other - one : one - other
  }
  return a.length - b.length
}

export const sortedKeys = (value: JsonObject) => [...value.keys()].sort(compareText)

/** Compares values in jq's sort order: null, false, true, numbers, strings, arrays, objects. */
export function compare(a: Json, b: Json, depth = 0): number {
  const ranked = rankOf(a) - rankOf(b)
  if (ranked !== 0 || depth > depthMax) return ranked
  if (typeof a === 'number') return Number.isNaN(a) || a < (b as number) ? -1 : a === b ? 0 : 1
  if (typeof a === 'string') return compareText(a, b as string)
  if (isArray(a)) {
    const other = b as readonly Json[]
    for (let i = 0; i < Math.min(a.length, other.length); i++) {
      const order = compare(a[i] as Json, other[i] as Json, depth + 1)
      if (order !== 0) return order
    }
    return a.length - other.length
  }
  if (!isObject(a)) return 0
  const other = b as JsonObject
  const keys = sortedKeys(a)
  const order = compare(keys, sortedKeys(other), depth + 1)
  if (order !== 0) return order
  for (const key of keys) {
    const value = compare(a.get(key) as Json, other.get(key) as Json, depth + 1)
    if (value !== 0) return value
  }
  return 0
}

export function numberText(value: number): string {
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

export function quoted(text: string, isAscii = false): string {
  const plain = JSON.stringify(text).replaceAll('\x7f', '\\u007f')
  if (!isAscii) return plain
  return plain.replace(
    /[^\0-\x7e]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

export interface Layout {
  /** The indentation for one nesting level. `''` prints the value on a single line. */
  readonly indent: string
  readonly isSorted?: boolean
  readonly isAscii?: boolean
  readonly isColoured?: boolean
}

const compact: Layout = { indent: '' }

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

export function written(value: Json, layout: Layout = compact, depth = 0): string {
  if (depth > depthMax) return '<skipped: too deep>'
  const kind = typeOf(value)
  const colour = layout.isColoured ? `\x1b[${colours[kind]}m` : ''
  const end = layout.isColoured ? '\x1b[0m' : ''
  if (!isArray(value) && !isObject(value)) {
    const isText = typeof value === 'string'
    const text = isText
      ? quoted(value, layout.isAscii)
      : typeof value === 'number'
        ? numberText(value)
        : String(value)
    return colour + text + end
  }
  const [open, close] = isArray(value) ? '[]' : '{}'
  const size = isArray(value) ? value.length : value.size
  if (size === 0) return colour + open + (layout.isColoured ? colour : '') + close + end
  const line = layout.indent === '' ? '' : `\n${layout.indent.repeat(depth + 1)}`
  const last = layout.indent === '' ? '' : `\n${layout.indent.repeat(depth)}`
  const items = isArray(value)
    ? value.map((item) => written(item, layout, depth + 1))
    : (layout.isSorted ? sortedKeys(value) : [...value.keys()]).map((key) => {
        const item = written(value.get(key) as Json, layout, depth + 1)
        const gap = layout.indent === '' ? '' : ' '
        const name = quoted(key, layout.isAscii)
        if (!layout.isColoured) return `${name}:${gap}${item}`
        return `${end}\x1b[${colours.key}m${name}${end}${colour}:${gap}${end}${item}`
      })
  const joined = items.join(`${colour},${line}`)
  return `${colour}${open}${line}${joined}${colour}${last}${colour}${close}${end}`
}

/** Describes a value for an error message: its type and its JSON, truncated to a few characters. */
export function shown(value: Json): string {
  const text = written(value)
  return `${typeOf(value)} (${text.length > shownMax ? `${text.slice(0, shownMax - 3)}...` : text})`
}

const shownMax = 14
