import { compareTemplateValues, isEqualToAny } from './comparison'
import { spendOnCharacters } from './limits'
import { sprintf } from './printf'
import { type Functions, func, type TemplateFunction } from './signature'
import { fail } from './syntax'
import {
  formatTemplateValue,
  type GoValue,
  goType,
  Int,
  integerOf,
  isDict,
  isNil,
  isTrue,
  itemsOf,
  lengthOf,
  namedTypeOf,
  sliceString,
  stringBytes,
} from './values'

/** The built-in functions of Go's `text/template`. The executor short-circuits `and` and `or`. */
export const builtinFunctions: Functions = {
  and: func('value ...value', (first, rest) => [first, ...rest].at(-1)),
  or: func('value ...value', (first, rest) => [first, ...rest].at(-1)),
  not: func('value', (value) => !isTrue(value)),
  len: func('value', len),
  index: func('value ...value', (value, keys) =>
    keys.reduce(itemAt, value ?? fail('index of untyped nil')),
  ),
  slice: func('value ...value', sliceOf),
  print: func('...any', print),
  printf: func('string ...any', sprintf),
  println: func('...any', (args) => `${args.map((arg) => formatTemplateValue(arg)).join(' ')}\n`),
  call: func('value ...value', (value) =>
    fail(`non-function ${formatTemplateValue(value)} of type ${goType(value)}`),
  ),
  html: escaper((text) => text.replace(/["'&<>]/g, (char) => entities[char] as string)),
  js: escaper((text) =>
    text.replace(/[\\'"]/g, '\\$&').replace(/[<>&=\p{Cc}]/gu, (char) => `\\u${hex(char, 4)}`),
  ),
  urlquery: escaper((text) => percentEncode(text, /[^\w.~ -]/g).replaceAll(' ', '+')),
  eq: func('value ...value', isEqualToAny),
  ne: func('value value', (a, b) => !isEqualToAny(a, [b])),
  lt: func('value value', (a, b) => compareTemplateValues(a, b) < 0),
  le: func('value value', (a, b) => compareTemplateValues(a, b) <= 0),
  gt: func('value value', (a, b) => compareTemplateValues(a, b) > 0),
  ge: func('value value', (a, b) => compareTemplateValues(a, b) >= 0),
}

/** Go's `fmt.Sprint`, which puts a space between two values only if neither is a string. */
function print(args: readonly GoValue[]): string {
  return args
    .map((value, index) => {
      const needsSpace =
        index > 0 && typeof value !== 'string' && typeof args[index - 1] !== 'string'
      return `${needsSpace ? ' ' : ''}${formatTemplateValue(value)}`
    })
    .join('')
}

function len(value: GoValue): Int {
  if (value === undefined) return fail('reflect: call of reflect.Value.Type on zero Value')
  if (value === null) return fail('len of nil pointer')
  return new Int(lengthOf(value) ?? fail(`len of type ${goType(value)}`))
}

function itemAt(value: GoValue, key: GoValue): GoValue {
  if (isNil(value)) return fail('index of nil pointer')
  if (isDict(value)) {
    if (isNil(key)) return fail('value is nil; should be of type string')
    if (typeof key !== 'string') return fail(`value has type ${goType(key)}; should be string`)
    return Object.hasOwn(value, key) ? value[key] : namedTypeOf(value)?.zero
  }
  const length = lengthOf(value) ?? fail(`can't index item of type ${goType(value)}`)
  const index = positionOf(key, length)
  const isString = typeof value === 'string'
  if (index === length) return fail(`reflect: ${isString ? 'string' : 'slice'} index out of range`)
  return isString ? BigInt(stringBytes(value).charCodeAt(index)) : (value as GoValue[])[index]
}

function positionOf(key: GoValue, length: number): number {
  if (isNil(key)) return fail('cannot index slice/array with nil')
  const index = integerOf(key) ?? fail(`cannot index slice/array with type ${goType(key)}`)
  return index < 0 || index > length ? fail(`index out of range: ${index}`) : Number(index)
}

function sliceOf(value: GoValue, bounds: readonly GoValue[]): GoValue {
  if (isNil(value)) return fail('slice of untyped nil')
  if (bounds.length > 3) return fail(`too many slice indexes: ${bounds.length}`)
  const length = lengthOf(value)
  if (length === undefined || isDict(value)) {
    return fail(`can't slice item of type ${goType(value)}`)
  }
  const [start = 0, end = length] = bounds.map((bound) => positionOf(bound, length))
  if (start > end) return fail(`invalid slice index: ${start} > ${end}`)
  return itemsOf(value)?.slice(start, end) ?? sliceString(value as string, start, end)
}

function escaper(escapeText: (text: string) => string): TemplateFunction {
  return func('...any', (args) => {
    const text = print(args.map((arg) => arg ?? '<no value>'))
    spendOnCharacters(text.length)
    return escapeText(text)
  })
}

const entities: { readonly [char: string]: string } = {
  '"': '&#34;',
  "'": '&#39;',
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
}

const hex = (char: string, digits: number): string =>
  char.charCodeAt(0).toString(16).toUpperCase().padStart(digits, '0')

/** Escapes the bytes that `reserved` matches, as in a URL. */
export const percentEncode = (text: string, reserved: RegExp): string =>
  stringBytes(text).replace(reserved, (byte) => `%${hex(byte, 2)}`)
