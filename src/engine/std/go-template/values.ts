// The values of a template with their Go types: what `text/template` gets from `reflect`.
import { type Bytes, bytesOf, losslessTextOf } from '../bytes'
import { goFloat } from '../go-text'
import { nested, spend, spendOnEncoding, spendOnText } from './limits'
import type { Functions } from './signature'

/**
 * A value in a Go template: JSON data, a `bigint` (`int64`), an `Int` or a `Uint8Array` (`[]byte`).
 * A number is a `float64`. Null is a nil `interface{}`, and undefined is the zero `reflect.Value`.
 * A string holds invalid UTF-8 as `losslessTextOf` decodes it.
 */
export type GoValue = unknown

/** A Go map with string keys. Read it with `Object.hasOwn`, and write it with `setOwn`. */
export type Dict = { [key: string]: GoValue }

/** Go's `int`. A function that expects one rejects an `int64`. */
export class Int {
  readonly value: bigint

  constructor(value: bigint | number) {
    this.value = BigInt(value)
  }
}

/** The type of a list or an object that isn't a `[]interface{}` or a `map[string]interface{}`. */
interface NamedType {
  readonly name: string
  /** Undefined for a map or a slice. */
  readonly kind?: 'struct' | 'ptr'
  /** The value's methods. One named `String` makes it a `fmt.Stringer`. */
  readonly methods?: Functions
  /** The zero value of the elements. Undefined if their type is `interface{}`. */
  readonly zero?: GoValue
  /** Returns the data that stands for the value in JSON. */
  readonly marshal?: () => GoValue
}

const namedType = Symbol('namedType')

export const withType = <T extends object>(value: T, type: NamedType): T =>
  Object.defineProperty(value, namedType, { value: type, configurable: true })

export const namedTypeOf = (value: GoValue): NamedType | undefined =>
  (value as { [namedType]?: NamedType } | undefined)?.[namedType]

export const isNil = (value: GoValue): value is null | undefined =>
  value === undefined || value === null

/** The name of a value's `reflect.Kind`. */
export function kindOf(value: GoValue): string {
  if (isNil(value)) return 'invalid'
  if (typeof value === 'string') return 'string'
  if (typeof value === 'boolean') return 'bool'
  if (typeof value === 'number') return 'float64'
  if (typeof value === 'bigint') return 'int64'
  if (value instanceof Int) return 'int'
  if (Array.isArray(value) || value instanceof Uint8Array) return 'slice'
  return namedTypeOf(value)?.kind ?? 'map'
}

export const isDict = (value: GoValue): value is Dict => kindOf(value) === 'map'

const defaultTypes: { readonly [kind: string]: string } = {
  invalid: '<nil>',
  slice: '[]interface {}',
  map: 'map[string]interface {}',
}

/** Formats a value's type like Go's `%T`. */
export function goType(value: GoValue): string {
  if (value instanceof Uint8Array) return '[]uint8'
  const kind = kindOf(value)
  return namedTypeOf(value)?.name ?? defaultTypes[kind] ?? kind
}

/** The value of an `int` or an `int64`. Undefined for other types. */
export const integerOf = (value: GoValue): bigint | undefined =>
  typeof value === 'bigint' ? value : value instanceof Int ? value.value : undefined

/** The items of a slice. Undefined for other kinds. */
export function itemsOf(value: GoValue): readonly GoValue[] | undefined {
  if (!Array.isArray(value) && !(value instanceof Uint8Array)) return undefined
  spend(value.length)
  return Array.isArray(value) ? value : Array.from(value, BigInt)
}

/** The keys of a map, in no particular order. */
export function keysOf(dict: Dict): string[] {
  const keys = Object.keys(dict)
  // JavaScript engines sort the keys of a large object to list them.
  spend(keys.length * Math.log10(keys.length))
  return keys
}

export function sortedKeys(dict: Dict): string[] {
  const keys = keysOf(dict)
  spend(keys.length * Math.log10(keys.length))
  return keys.sort()
}

/** Builds a map with one entry for each item. */
export function dictOf<T>(
  items: readonly T[],
  toEntry: (item: T, index: number) => [string, GoValue],
): Dict {
  spend(items.length * 12)
  return Object.fromEntries(items.map(toEntry))
}

export function stringBytes(text: string): Bytes {
  if (!/[^\0-\x7f]/.test(text)) return text
  spendOnEncoding(text)
  return bytesOf(text)
}

/** Slices a string at byte offsets, as Go does. */
export const sliceString = (text: string, start: number, end?: number): string =>
  losslessTextOf(stringBytes(text).slice(start, end))

/** Go's `len`. Undefined for a value that has no length. */
export function lengthOf(value: GoValue): number | undefined {
  if (typeof value === 'string') return stringBytes(value).length
  if (Array.isArray(value) || value instanceof Uint8Array) return value.length
  return isDict(value) ? keysOf(value).length : undefined
}

export function isTrue(value: GoValue): boolean {
  if (typeof value !== 'object' || value === null) return Boolean(value)
  return value instanceof Int ? value.value !== 0n : lengthOf(value) !== 0
}

/** Copies JSON data, with whole numbers as `int64`, as Kubernetes decodes unstructured objects. */
export function fromUnstructured(data: unknown): GoValue {
  if (typeof data !== 'object' || data === null) {
    return Number.isInteger(data) ? BigInt(data as number) : data
  }
  if (Array.isArray(data)) return data.map(fromUnstructured)
  const entries = Object.entries(data).filter(([, item]) => item !== undefined)
  return dictOf(entries, ([key, item]) => [key, fromUnstructured(item)])
}

/** Formats a value like Go's `%v`, or with another verb that `format` applies to each scalar. */
export function formatTemplateValue(value: GoValue, format = formatScalar): string {
  const shown = namedTypeOf(value)?.methods?.String?.run() ?? value
  spend(2)
  const isBytes = shown instanceof Uint8Array
  if (typeof shown === 'object' && shown !== null && !isBytes && !(shown instanceof Int)) {
    return nested(() => formatCollection(shown, format))
  }
  const text = isBytes ? `[${shown.join(' ')}]` : format(shown)
  spendOnText(text.length)
  return text
}

function formatCollection(value: object, format: (scalar: GoValue) => string): string {
  const formatItem = (item: GoValue) => (isNil(item) ? '<nil>' : formatTemplateValue(item, format))
  const parts = isDict(value)
    ? sortedKeys(value).map((key) => `${formatItem(key)}:${formatItem(value[key])}`)
    : Object.values(value).map(formatItem)
  spend(parts.length * 2)
  // Unlike `join`, concatenation doesn't copy the text again at each level of nesting.
  const text = parts.reduce((all, part, index) => (index === 0 ? part : `${all} ${part}`), '')
  return Array.isArray(value) ? `[${text}]` : isDict(value) ? `map[${text}]` : `{${text}}`
}

function formatScalar(value: GoValue): string {
  return typeof value === 'number' ? goFloat(value) : String(integerOf(value) ?? value ?? '<nil>')
}
