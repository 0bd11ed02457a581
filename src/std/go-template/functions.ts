import { decodeBase64, invalidBase64Offset } from '../base64'
import { bytesOf, textOf } from '../bytes'
import { type Fields, isPlainObject } from '../plain-object'
import { compareTemplateValues, isEqualToAny } from './comparison'
import { sprintf } from './printf'
import { TemplateError } from './syntax'
import { formatTemplateValue, goType, isTrue, type Value } from './values'

interface TemplateFunction {
  /** The required number of arguments, or the minimum number if `isVariadic` is set. */
  readonly count: number
  readonly isVariadic?: boolean
  /** The indexes of the template function's arguments that must be strings. */
  readonly stringArgs?: readonly number[]
  run(args: readonly Value[]): Value
}

const fail = (message: string): never => {
  throw new TemplateError(message)
}

const join = (args: readonly Value[]) =>
  args.length === 1 ? formatTemplateValue(args[0]) : print(args)

/** Go's `fmt.Sprint`, which puts a space between two values only if neither is a string. */
function print(args: readonly Value[]): string {
  return args
    .map((value, index) => {
      const needsSpace =
        index > 0 && typeof value !== 'string' && typeof args[index - 1] !== 'string'
      return `${needsSpace ? ' ' : ''}${formatTemplateValue(value)}`
    })
    .join('')
}

/**
 * The built-in functions of Go's `text/template`, plus `exists` and `base64decode`, which
 * cli-runtime adds. `execute.ts` implements the short-circuiting of `and` and `or`.
 */
export const functions: { readonly [name: string]: TemplateFunction } = {
  and: {
    count: 1,
    isVariadic: true,
    run: (args) => args.find((value) => !isTrue(value)) ?? args.at(-1),
  },
  or: { count: 1, isVariadic: true, run: (args) => args.find(isTrue) ?? args.at(-1) },
  not: { count: 1, run: ([value]) => !isTrue(value) },
  len: { count: 1, run: ([value]) => lengthOf(value) },
  index: { count: 1, isVariadic: true, run: ([value, ...keys]) => keys.reduce(itemAt, value) },
  slice: { count: 1, isVariadic: true, run: ([value, ...bounds]) => sliceOf(value, bounds) },
  print: { count: 0, isVariadic: true, run: print },
  printf: {
    count: 1,
    isVariadic: true,
    stringArgs: [0],
    run: ([format, ...args]) => sprintf(format as string, args),
  },
  println: {
    count: 0,
    isVariadic: true,
    run: (args) => `${args.map(formatTemplateValue).join(' ')}\n`,
  },
  call: {
    count: 1,
    isVariadic: true,
    run: ([value]) => fail(`non-function ${formatTemplateValue(value)} of type ${goType(value)}`),
  },
  html: { count: 0, isVariadic: true, run: (args) => escapeHtml(join(args)) },
  js: { count: 0, isVariadic: true, run: (args) => escapeScript(join(args)) },
  urlquery: {
    count: 0,
    isVariadic: true,
    run: (args) =>
      encodeURIComponent(textOf(bytesOf(join(args))))
        .replace(/%20/g, '+')
        .replace(/[!'()*]/g, percent),
  },
  eq: { count: 1, isVariadic: true, run: ([value, ...others]) => isEqualToAny(value, others) },
  ne: { count: 2, run: ([a, b]) => !isEqualToAny(a, [b]) },
  lt: { count: 2, run: ([a, b]) => compareTemplateValues(a, b) < 0 },
  le: { count: 2, run: ([a, b]) => compareTemplateValues(a, b) <= 0 },
  gt: { count: 2, run: ([a, b]) => compareTemplateValues(a, b) > 0 },
  ge: { count: 2, run: ([a, b]) => compareTemplateValues(a, b) >= 0 },
  exists: { count: 1, isVariadic: true, run: ([value, ...keys]) => exists(value, keys) },
  base64decode: { count: 1, stringArgs: [0], run: ([text]) => base64Decode(text as string) },
}

function lengthOf(value: Value): bigint {
  if (value === undefined || value === null) {
    return fail('reflect: call of reflect.Value.Type on zero Value')
  }
  if (typeof value === 'string') return BigInt(bytesOf(value).length)
  if (Array.isArray(value)) return BigInt(value.length)
  if (isPlainObject(value)) return BigInt(Object.keys(value).length)
  return fail(`len of type ${goType(value)}`)
}

function itemAt(value: Value, key: Value, position?: number): Value {
  if (value === undefined || value === null) {
    return fail(position === 0 ? 'index of untyped nil' : 'index of nil pointer')
  }
  if (isPlainObject(value)) {
    if (typeof key !== 'string') return fail(`value has type ${goType(key)}; should be string`)
    return Object.hasOwn(value, key) ? value[key] : undefined
  }
  if (!Array.isArray(value) && typeof value !== 'string') {
    return fail(`can't index item of type ${goType(value)}`)
  }
  const index = positionOf(key)
  if (index < 0 || index >= value.length) return fail(`index out of range: ${index}`)
  return typeof value === 'string' ? BigInt(value.charCodeAt(index)) : value[index]
}

function positionOf(key: Value): number {
  if (typeof key === 'bigint' || (typeof key === 'number' && Number.isInteger(key)))
    return Number(key)
  if (key === undefined || key === null) return fail('cannot index slice/array with nil')
  return fail(`cannot index slice/array with type ${goType(key)}`)
}

function sliceOf(value: Value, bounds: readonly Value[]): Value {
  if (value === undefined || value === null) return fail('slice of untyped nil')
  if (bounds.length > 3) return fail(`too many slice indexes: ${bounds.length}`)
  if (!Array.isArray(value) && typeof value !== 'string') {
    return fail(`can't slice item of type ${goType(value)}`)
  }
  const [start = 0, end = value.length] = bounds.map((bound) => {
    const at = positionOf(bound)
    return at < 0 || at > value.length ? fail(`index out of range: ${at}`) : at
  })
  if (start > end) return fail(`invalid slice index: ${start} > ${end}`)
  return value.slice(start, end)
}

function exists(value: Value, keys: readonly Value[]): boolean {
  let inner = value
  for (const key of keys) {
    if (isPlainObject(inner) && Object.hasOwn(inner, String(key)))
      inner = (inner as Fields)[String(key)]
    else if (Array.isArray(inner) && typeof key !== 'string' && Number(key) < inner.length) {
      inner = inner[Number(key)]
    } else return false
  }
  return true
}

function base64Decode(text: string): string {
  const invalidOffset = invalidBase64Offset(text)
  if (invalidOffset >= 0)
    return fail(`base64 decode failed: illegal base64 data at input byte ${invalidOffset}`)
  return textOf(decodeBase64(text))
}

const entities: { readonly [char: string]: string } = {
  '"': '&#34;',
  "'": '&#39;',
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
}

const escapeHtml = (text: string) => text.replace(/["'&<>]/g, (char) => entities[char] as string)

const percent = (char: string) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`

const escapeScript = (text: string) =>
  text.replace(/[\\'"<>&=\p{Cc}]/gu, (char) =>
    /[\\'"]/.test(char)
      ? `\\${char}`
      : `\\u${char.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`,
  )
