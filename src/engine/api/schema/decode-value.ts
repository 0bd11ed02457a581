// Decodes plain JSON data against a Go type, with the errors of Go's `encoding/json` and the strict
// errors of sigs.k8s.io/json.
import { invalidBase64Offset } from '../../std/base64'
import { goQuote } from '../../std/go-text'
import { setOwn } from '../../std/json'
import type { Fields } from '../../std/plain-object'
import { canonicalQuantity, parseQuantity } from '../machinery/quantity'
import {
  formatMicroTime,
  formatTime,
  MICRO_TIME_LAYOUT,
  parseTime,
  TIME_LAYOUT,
  timeError,
} from '../machinery/time'
import type { FieldNode, ListType, MapType, ScalarType, StructType, TypeNode } from './schema'

/**
 * The result of decoding a value into a Go type. `error` is the error that Go would return;
 * `strict` lists the unknown fields.
 */
export interface DecodedValue {
  readonly value: unknown
  readonly error: string | undefined
  /**
   * The error as `runtime.DefaultUnstructuredConverter` would report it. Strategic merge patches go
   * through that converter.
   */
  readonly conversionError: string | undefined
  readonly strict: readonly string[]
}

const EMPTY: Fields = {}

/** The type of a JSON value, as Go's error messages name it. Undefined counts as null. */
export type JsonType = 'null' | 'string' | 'number' | 'bool' | 'array' | 'object'

export function jsonType(value: unknown): JsonType {
  if (value === null || value === undefined) return 'null'
  if (Array.isArray(value)) return 'array'
  const type = typeof value
  return type === 'boolean' ? 'bool' : (type as JsonType)
}

/**
 * Decodes plain data into a type: the core of `decodeBody`, also used for patches and parts of
 * objects. `baseline` is already decoded, so subtrees that the value shares with it are skipped.
 */
export function decodeValue(type: TypeNode, value: unknown, baseline?: unknown): DecodedValue {
  if (isCanonical(type, value, baseline)) {
    return { value, error: undefined, conversionError: undefined, strict: noErrors }
  }
  const decoder = new Decoder()
  try {
    const decoded = decoder.decode(type, value, baseline)
    const { error, conversionError, strict } = decoder
    return { value: decoded, error, conversionError, strict }
  } catch (thrown) {
    if (thrown instanceof FatalDecodeError) {
      const { message } = thrown
      // The converter calls `UnmarshalJSON` itself, so its error names no struct field.
      const conversionError = message.replace(/ into Go struct field \S+/, ' into Go value')
      return { value: undefined, error: message, conversionError, strict: decoder.strict }
    }
    throw thrown
  }
}

const noErrors: readonly string[] = []

/**
 * Whether decoding would return the value unchanged and without errors. This is the fast path for
 * most objects that components send.
 */
function isCanonical(type: TypeNode, value: unknown, baseline: unknown): boolean {
  if (value === undefined) return true
  // Decoding drops nulls, except where the previously decoded object (`baseline`) has a zero
  // timestamp, which is stored as null.
  if (value === null) return baseline === null && type.kind === 'time'
  if (value === baseline) return true
  switch (type.kind) {
    case 'struct':
      return isCanonicalStruct(type, value, baseline)
    case 'list':
      return isCanonicalList(type.items, value, baseline)
    case 'map':
      return isCanonicalMap(type.values, value)
    default:
      return isCanonicalScalar[type.kind](value)
  }
}

/**
 * For each scalar type, checks whether decoding would leave a value unchanged. A table instead of a
 * switch, because V8 recompiles a function when one of its branches first runs, and some types are
 * rare.
 */
const isCanonicalScalar: {
  readonly [kind in Exclude<TypeNode['kind'], 'struct' | 'list' | 'map'>]: (
    value: unknown,
  ) => boolean
} = {
  string: (value) => typeof value === 'string',
  duration: (value) => typeof value === 'string',
  int32: isInt32,
  int64: Number.isInteger,
  double: (value) => typeof value === 'number',
  bool: (value) => typeof value === 'boolean',
  bytes: (value) => typeof value === 'string' && invalidBase64Offset(value) < 0,
  quantity: (value) => typeof value === 'string' && canonicalQuantity(value) === value,
  intOrString: (value) => typeof value === 'string' || isInt32(value),
  time: (value) => typeof value === 'string' && isCanonicalTime(value),
  microTime: (value) => typeof value === 'string' && isCanonicalMicroTime(value),
  raw: () => true,
}

/**
 * Whether decoding would leave a map unchanged. Uses `Object.keys`, because in a `for … in` loop V8
 * recompiles the property lookup as the keys change.
 */
function isCanonicalMap(values: TypeNode, value: unknown): boolean {
  if (typeof value !== 'object' || Array.isArray(value)) return false
  const map = value as Fields
  for (const key of Object.keys(map)) if (!isCanonical(values, map[key], undefined)) return false
  return true
}

function isCanonicalStruct(type: StructType, value: unknown, baseline: unknown): boolean {
  if (typeof value !== 'object' || Array.isArray(value)) return false
  const object = value as Fields
  const before =
    typeof baseline === 'object' && baseline !== null ? (baseline as Fields) : undefined
  const { fields } = type
  for (const key of Object.keys(object)) {
    const field = fields.get(key)
    if (field === undefined) return false
    if (!isCanonical(field.type, object[key], before?.[key])) return false
  }
  return true
}

function isCanonicalList(items: TypeNode, value: unknown, baseline: unknown): boolean {
  if (!Array.isArray(value)) return false
  const before: readonly unknown[] | undefined = Array.isArray(baseline) ? baseline : undefined
  for (let i = 0; i < value.length; i++) {
    const item: unknown = value[i]
    if (item === undefined || !isCanonical(items, item, before?.[i] ?? before?.[0])) return false
  }
  return true
}

/**
 * Caches timestamps that are known to be in canonical form, because the same timestamp tends to
 * occur many times in a row. Keyed by the seconds field, so it holds at most 60.
 */
const canonicalTimeCache: string[] = new Array(60).fill('')

function isCanonicalTime(text: string): boolean {
  if (text.length !== 20) return false
  const slot = (text.charCodeAt(17) - 48) * 10 + text.charCodeAt(18) - 48
  if (canonicalTimeCache[slot] === text) return true
  const micros = parseTime(text)
  if (micros === undefined || formatTime(micros) !== text) return false
  canonicalTimeCache[slot] = text
  return true
}

/**
 * Whether a MicroTime has the form that `formatMicroTime` produces: UTC, with six fractional
 * digits.
 */
function isCanonicalMicroTime(text: string): boolean {
  return text.length === 27 && text[19] === '.' && text[26] === 'Z' && parseTime(text) !== undefined
}

/** An error that aborts decoding, as an error from an `UnmarshalJSON` method does in Go. */
class FatalDecodeError {
  readonly message: string
  constructor(message: string) {
    this.message = message
  }
}

class Decoder {
  /** The first type error. Go continues decoding after a type error, and returns it at the end. */
  error: string | undefined
  conversionError: string | undefined
  readonly strict: string[] = []
  /** The path of the current value, for strict decoding errors. */
  readonly #path: (string | number)[] = []
  /**
   * The field path of the value being decoded, as Go's type errors print it: it includes embedded
   * structs, but not list indexes or map keys.
   */
  readonly #fields: string[] = []
  /** The Go name of the innermost struct being decoded, for type errors. Empty at the top level. */
  #struct = ''

  /**
   * Decodes one value. Returns undefined for Go's zero value, and the caller then omits the field.
   */
  decode(type: TypeNode, value: unknown, baseline?: unknown): unknown {
    if (value === null || value === undefined) return undefined
    if (value === baseline) return value
    switch (type.kind) {
      case 'struct':
        return this.#decodeStruct(type, value, baseline)
      case 'list':
        return this.#decodeList(type, value, baseline)
      case 'map':
        return this.#decodeMap(type, value)
      case 'string':
        if (typeof value === 'string') return value
        return this.#recordTypeError(jsonType(value), type)
      case 'int32':
      case 'int64':
        return this.#decodeInteger(type, value)
      case 'double':
        if (typeof value === 'number') return value
        return this.#recordTypeError(jsonType(value), type)
      case 'bool':
        if (typeof value === 'boolean') return value
        return this.#recordTypeError(jsonType(value), type)
      case 'bytes':
        return this.#decodeBytes(value)
      case 'quantity':
        return decodeQuantity(value)
      case 'intOrString':
        if (typeof value === 'string') return value
        if (isInt32(value)) return value
        throw new FatalDecodeError(this.#typeErrorMessage(describeNumber(value), 'int32'))
      case 'time':
      case 'microTime':
        return this.#decodeTime(type.kind, value)
      case 'duration':
        if (typeof value === 'string') return value
        throw new FatalDecodeError(this.#typeErrorMessage(jsonType(value), 'string'))
      case 'raw':
        return value
    }
  }

  #recordTypeError(actual: string, type: TypeNode): undefined {
    this.error ??= this.#typeErrorMessage(actual, type.goName)
    this.conversionError ??= conversionErrorMessage(actual, type)
    return undefined
  }

  #typeErrorMessage(actual: string, goType: string): string {
    const where =
      this.#struct === '' ? 'value' : `struct field ${this.#struct}.${this.#fields.join('.')}`
    return `json: cannot unmarshal ${actual} into Go ${where} of type ${goType}`
  }

  #decodeInteger(type: ScalarType, value: unknown): unknown {
    if (typeof value !== 'number') return this.#recordTypeError(jsonType(value), type)
    const fits = type.kind === 'int32' ? isInt32(value) : Number.isInteger(value)
    return fits ? value : this.#recordTypeError(describeNumber(value), type)
  }

  #decodeBytes(value: unknown): unknown {
    if (typeof value !== 'string') return this.#recordTypeError(jsonType(value), BYTES)
    const at = invalidBase64Offset(value)
    if (at >= 0) {
      this.error ??= `illegal base64 data at input byte ${at}`
      this.conversionError ??= `error decoding from json: illegal base64 data at input byte ${at}`
    }
    return value
  }

  #decodeTime(kind: 'time' | 'microTime', value: unknown): unknown {
    if (typeof value !== 'string') {
      throw new FatalDecodeError(this.#typeErrorMessage(jsonType(value), 'string'))
    }
    const micros = parseTime(value)
    if (micros === undefined) {
      throw new FatalDecodeError(
        timeError(value, kind === 'time' ? TIME_LAYOUT : MICRO_TIME_LAYOUT),
      )
    }
    return kind === 'time' ? formatTime(micros) : formatMicroTime(micros)
  }

  #decodeList(type: ListType, value: unknown, baseline: unknown): unknown {
    if (!Array.isArray(value)) return this.#recordTypeError(jsonType(value), type)
    const { items } = type
    const before: readonly unknown[] = Array.isArray(baseline) ? baseline : []
    let out: unknown[] | undefined
    for (let i = 0; i < value.length; i++) {
      const item: unknown = value[i]
      this.#path.push(i)
      const decoded = item === null ? zeroOf(items) : this.decode(items, item, before[i])
      this.#path.pop()
      if (out !== undefined) out.push(decoded)
      else if (decoded !== item) {
        out = value.slice(0, i)
        out.push(decoded)
      }
    }
    return out ?? value
  }

  #decodeMap(type: MapType, value: unknown): unknown {
    if (typeof value !== 'object' || Array.isArray(value)) {
      return this.#recordTypeError(jsonType(value), type)
    }
    const map = value as Fields
    const keys = Object.keys(map)
    let out: { [key: string]: unknown } | undefined
    for (let i = 0; i < keys.length; i++) {
      const key = keys[i]!
      const item = map[key]
      this.#path.push(key)
      const decoded = item === null ? zeroOf(type.values) : this.decode(type.values, item)
      this.#path.pop()
      if (out === undefined) {
        if (decoded === item) continue
        out = copyPrefix(map, keys, i)
      }
      if (decoded !== undefined) setOwn(out, key, decoded)
    }
    return out ?? value
  }

  #decodeStruct(type: StructType, value: unknown, baseline: unknown): unknown {
    if (typeof value !== 'object' || Array.isArray(value)) {
      return this.#recordTypeError(jsonType(value), type)
    }
    const object = value as Fields
    const keys = Object.keys(object)
    const before = typeof baseline === 'object' && baseline !== null ? (baseline as Fields) : EMPTY
    const outer = this.#struct
    let out: { [key: string]: unknown } | undefined
    for (let i = 0; i < keys.length; i++) {
      const key = keys[i]!
      const item = object[key]
      const field = type.fields.get(key)
      const decoded =
        field === undefined
          ? this.#unknownField(key)
          : this.#decodeField(type, field, item, before[key])
      if (out === undefined) {
        if (decoded === item) continue
        out = copyPrefix(object, keys, i)
      }
      if (decoded !== undefined) setOwn(out, key, decoded)
    }
    this.#struct = outer
    return out ?? value
  }

  #decodeField(type: StructType, field: FieldNode, item: unknown, baseline: unknown): unknown {
    if (item === baseline && item !== null) return item
    const depth = this.#fields.length
    this.#struct = type.goName.slice(type.goName.indexOf('.') + 1)
    if (field.embedded !== undefined) this.#fields.push(field.embedded)
    this.#fields.push(field.name)
    this.#path.push(field.name)
    const decoded = this.decode(field.type, item, baseline)
    this.#path.pop()
    while (this.#fields.length > depth) this.#fields.pop()
    return decoded
  }

  #unknownField(key: string): undefined {
    let path = ''
    for (const part of this.#path) {
      if (typeof part === 'number') path += `[${part}]`
      else path += path === '' ? part : `.${part}`
    }
    this.strict.push(`unknown field ${goQuote(path === '' ? key : `${path}.${key}`)}`)
    return undefined
  }
}

const BYTES: ScalarType = { kind: 'bytes', goName: '[]uint8' }

const GO_KINDS: { readonly [type: string]: string } = {
  array: 'slice',
  object: 'map',
  number: 'int64',
}

function conversionErrorMessage(actual: string, type: TypeNode): string {
  const from = GO_KINDS[actual] ?? (actual.startsWith('number ') ? 'float64' : actual)
  switch (type.kind) {
    case 'list':
    case 'bytes':
      return `cannot restore slice from ${from}`
    case 'map':
      return `cannot restore map from ${from}`
    case 'struct':
      return `cannot restore struct from: ${from}`
    default: {
      const isConvertible =
        (from === 'int64' || from === 'float64') && type.kind !== 'bool' && from !== type.kind
      if (isConvertible && !(from === 'float64' && type.kind === 'string')) {
        return `cannot convert ${from} to ${type.goName}`
      }
      return `unrecognized type: ${type.kind}`
    }
  }
}

/** Returns a copy of an object with only the first `count` of its fields. */
function copyPrefix(
  object: Fields,
  keys: readonly string[],
  count: number,
): { [key: string]: unknown } {
  const out: { [key: string]: unknown } = {}
  for (let i = 0; i < count; i++) setOwn(out, keys[i]!, object[keys[i]!])
  return out
}

/** Go's zero value of a type, which replaces a `null` in a list or map. */
export function zeroOf(type: TypeNode): unknown {
  switch (type.kind) {
    case 'struct':
      return {}
    case 'string':
    case 'bytes':
      return ''
    case 'int32':
    case 'int64':
    case 'double':
    case 'intOrString':
      return 0
    case 'bool':
      return false
    case 'quantity':
      return '0'
    case 'duration':
      return '0s'
    default:
      return null
  }
}

function isInt32(value: unknown): boolean {
  return typeof value === 'number' && (value | 0) === value
}

function describeNumber(value: unknown): string {
  return typeof value === 'number' ? `number ${value}` : jsonType(value)
}

function decodeQuantity(value: unknown): string {
  if (typeof value === 'string' || typeof value === 'number') {
    const text = canonicalQuantity(value)
    if (text !== undefined) return text
  }
  const parsed = parseQuantity(typeof value === 'string' ? value : '{')
  throw new FatalDecodeError(parsed.ok ? '' : parsed.error)
}
