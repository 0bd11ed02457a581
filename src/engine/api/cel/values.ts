// CEL's runtime values: cel-go's `ref.Val`.
import type { Bytes } from '../../std/bytes'

/** A CEL value. An `int` is a bigint, and a `double` is a number. */
export type Value =
  null | boolean | bigint | number | string | readonly Value[] | MapValue | Optional | Boxed

export const INT_MAX = (1n << 63n) - 1n
export const INT_MIN = -(1n << 63n)
export const UINT_MAX = (1n << 64n) - 1n

/**
 * An evaluation error, which `&&` and `||` may absorb. It is thrown, but isn't an `Error`: a loop
 * can raise one per item, and a stack trace for each would take seconds.
 */
export class ErrorValue {
  readonly message: string

  constructor(message: string) {
    this.message = message
  }
}

/** Ends the evaluation of the current operand with an error. */
export function fail(message: string): never {
  throw new ErrorValue(message)
}

/** A value of a type that JavaScript has no primitive for, such as `uint` or `net.IP`. */
export class Boxed<T = unknown> {
  readonly type: string
  readonly value: T
  /** Two values of one type are equal if their identities are. */
  readonly identity: unknown

  constructor(type: string, value: T, identity: unknown = value) {
    this.type = type
    this.value = value
    this.identity = identity
  }
}

export const boxUint = (value: bigint): Boxed<bigint> => new Boxed('uint', value)
export const boxBytes = (value: Bytes): Boxed<Bytes> => new Boxed('bytes', value)

export class Optional {
  static readonly none: Optional = new Optional(undefined)
  /** Undefined for `optional.none()`. */
  readonly value: Value | undefined

  constructor(value: Value | undefined) {
    this.value = value
  }
}

/** A map or a struct. */
export abstract class MapValue {
  /** The name of the struct's type, or `map`. */
  readonly type: string

  constructor(type = 'map') {
    this.type = type
  }

  abstract keys(): readonly Value[]
  /** Undefined if there is no such key. */
  abstract get(key: Value): Value | undefined

  /** Like `get`, but also finds what a schema hides from expressions. For equality. */
  entry(key: Value): Value | undefined {
    return this.get(key)
  }

  /** Like `get`, but fails if there is no such key. */
  require(key: Value): Value {
    const value = this.get(key)
    return value === undefined
      ? fail(`no such key: ${key instanceof Boxed ? key.value : key}`)
      : value
  }
}

/** A map or struct that an expression builds. */
export class MapLiteral extends MapValue {
  readonly #keys: Value[] = []
  readonly #values = new Map<unknown, Value>()

  keys(): readonly Value[] {
    return this.#keys
  }

  get(key: Value): Value | undefined {
    return this.#values.get(lookupKey(key))
  }

  set(key: Value, value: Value): this {
    if (this.get(key) === undefined) this.#keys.push(key)
    this.#values.set(lookupKey(key), value)
    return this
  }
}

/** `1`, `1u` and `1.0` are the same map key. */
function lookupKey(key: Value): unknown {
  if (typeof key === 'number' && Number.isInteger(key)) return BigInt(key)
  return key instanceof Boxed ? key.identity : key
}

export const isList = (value: Value): value is readonly Value[] => Array.isArray(value)

/** The name of a value's type, as the checker spells it. */
export function typeNameOf(value: Value): string {
  switch (typeof value) {
    case 'string':
      return 'string'
    case 'bigint':
      return 'int'
    case 'boolean':
      return 'bool'
    case 'number':
      return 'double'
    default:
      if (value === null) return 'null'
      if (isList(value)) return 'list'
      return value instanceof Optional ? 'optional_type' : value.type
  }
}

const RUNTIME_NAMES = new Map([
  ['null', 'null_type'],
  ['duration', 'google.protobuf.Duration'],
  ['timestamp', 'google.protobuf.Timestamp'],
])

/** The name that `type()` and evaluation errors use for a type. */
export const runtimeTypeName = (name: string): string => RUNTIME_NAMES.get(name) ?? name

/** The size that cost formulas use for a value: cel-go's `actualSize`. */
export function sizeOf(value: Value): number {
  if (typeof value === 'string' || isList(value)) return value.length
  if (value instanceof MapValue) return value.keys().length
  if (value instanceof Optional) return value.value === undefined ? 1 : sizeOf(value.value)
  return value instanceof Boxed && value.type === 'bytes' ? (value.value as Bytes).length : 1
}
