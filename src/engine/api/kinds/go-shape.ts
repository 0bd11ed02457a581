import { setOwn } from '../../std/json'
import { gatewayGroup } from '../gateway-group'
import { zeroOf } from '../schema/decode-value'
import { type FieldNode, type StructType, structOfKind, type TypeNode } from '../schema/schema'
import { NULLABLE, POINTERS, UNSET_VALUES, VALUE_STRUCTS, VALUE_TIMES } from './go-shape-tables'

/**
 * Returns a value as Go would serialize it, or undefined to omit the field. `previous` is an
 * earlier result for the same field; parts shared with it are skipped.
 */
type Write = (value: unknown, previous?: unknown) => unknown

interface FieldRule {
  readonly name: string
  /**
   * Converts the field's value to the form in which Go would serialize it. Undefined if the value
   * never needs converting.
   */
  readonly write: Write | undefined
  /** Returns the value to serialize when the field is unset. Undefined if the field is omitted. */
  readonly absent: (() => unknown) | undefined
}

interface StructRules {
  /** The fields that are serialized as `null` when unset. */
  readonly nulls: ReadonlySet<string>
  /**
   * The functions that convert field values to the form in which Go serializes them, by field name.
   * Fields that need no conversion have no entry.
   */
  readonly writers: ReadonlyMap<string, Write>
  readonly whenAbsent: readonly FieldRule[]
}

type PlainObject = Readonly<Record<string, unknown>>

/**
 * Caches each struct's serialization rules by type name, so the schema bounds its size. Without
 * this cache and `kindStructCache` in schema.ts, `bench idle` takes 27 % more CPU time when warm.
 */
const structRulesCache = new Map<string, StructRules>()

/**
 * Returns an object as it would be after a round trip through kube-apiserver's Go types: zero
 * values of `omitempty` fields are dropped, and required fields and non-pointer structs are always
 * present. Unchanged parts are shared, so the result may be `object` itself. Unknown kinds are
 * returned unchanged. Parts shared with `previous`, an earlier result, are skipped.
 */
export function goShape<T extends object>(
  group: string,
  version: string,
  kind: string,
  object: T,
  previous?: object,
): T {
  const type = isCustom(group) ? undefined : structOfKind(group, version, kind)
  if (type === undefined) return object
  return writeStruct(object, rulesOf(type), previous) as T
}

/** Whether a group holds custom resources, which have no Go type and are stored as sent. */
const isCustom = (group: string) => group === gatewayGroup

function rulesOf(type: StructType): StructRules {
  let cached = structRulesCache.get(type.name)
  if (cached === undefined) {
    const rules = [...type.fields.values()].map((field) => fieldRule(type.name, field))
    cached = {
      nulls: new Set(rules.filter((rule) => rule.absent?.() === null).map(({ name }) => name)),
      writers: new Map(rules.flatMap(({ name, write }) => (write ? [[name, write]] : []))),
      whenAbsent: rules.filter((rule) => rule.absent),
    }
    structRulesCache.set(type.name, cached)
  }
  return cached
}

function structWriter(type: StructType): Write {
  let rules: StructRules | undefined
  return (value, previous) => {
    rules ??= rulesOf(type)
    return writeStruct(value, rules, previous)
  }
}

function writeStruct(value: unknown, rules: StructRules, previous: unknown): unknown {
  if (typeof value !== 'object' || value === null || value === previous) return value
  const source = value as PlainObject
  const earlier = typeof previous === 'object' ? (previous as PlainObject | null) : undefined
  let out: Record<string, unknown> | undefined
  for (const name in source) {
    const before = source[name]
    const previousValue = earlier?.[name]
    let after = before
    if (before === undefined || before === null) {
      if (before === undefined || !rules.nulls.has(name)) after = undefined
    } else if (before !== previousValue) {
      const write = rules.writers.get(name)
      if (write !== undefined) after = write(before, previousValue)
    }
    if (out === undefined) {
      if (after === before && after !== undefined) continue
      out = copyUpTo(source, name)
    }
    if (after !== undefined) setOwn(out, name, after)
  }
  for (const rule of rules.whenAbsent) {
    const before = source[rule.name]
    if (before !== undefined && (before !== null || rules.nulls.has(rule.name))) continue
    out ??= Object.assign({}, source)
    out[rule.name] = rule.absent!()
  }
  return out ?? value
}

/**
 * Copies an object's fields up to, but not including, the one named `end`. Copying all fields and
 * then using `delete` would make every later read of the object slow in V8.
 */
function copyUpTo(source: PlainObject, end: string): Record<string, unknown> {
  const out: Record<string, unknown> = {}
  for (const name in source) {
    if (name === end) break
    setOwn(out, name, source[name])
  }
  return out
}

function fieldRule(struct: string, field: FieldNode): FieldRule {
  const { name, type } = field
  const key = `${struct}.${name}`
  const isListedIn = (table: { readonly [type: string]: ReadonlySet<string> }) =>
    table[struct]?.has(name) === true
  const hasUnsetValue = Object.hasOwn(UNSET_VALUES, key)
  const always = field.required || hasUnsetValue
  const absent = hasUnsetValue ? () => UNSET_VALUES[key] : absentValue(field, always, isListedIn)
  const keepZero = always || isListedIn(POINTERS)
  const write = writer(type, always, keepZero)
  if (UNSET_VALUES[key] === null && type.kind === 'list')
    return { name, write: emptyAsNull(write), absent }
  return { name, write: write === keep ? undefined : write, absent }
}

/** Objects are stored as protobuf, which decodes an empty list as nil. */
const emptyAsNull =
  (write: Write): Write =>
  (value, previous) =>
    (value as unknown[]).length === 0 ? null : write(value, previous)

function absentValue(
  field: FieldNode,
  always: boolean,
  isListedIn: (table: { readonly [type: string]: ReadonlySet<string> }) => boolean,
): (() => unknown) | undefined {
  const { type } = field
  if (type.kind === 'time' || type.kind === 'microTime') {
    return isListedIn(VALUE_TIMES) ? () => null : undefined
  }
  if (type.kind === 'struct') {
    const byValue =
      field.required || isListedIn(VALUE_STRUCTS) || type.name === 'meta.v1.ObjectMeta'
    if (!byValue || isListedIn(NULLABLE)) return undefined
    return zeroStruct(type)
  }
  if (!always || isListedIn(NULLABLE)) return undefined
  // Go marshals a nil slice of bytes as `null`.
  const zero = type.kind === 'bytes' ? null : zeroOf(type)
  return () => zero
}

function zeroStruct(type: StructType): () => unknown {
  let zero: unknown
  return () => {
    zero ??= Object.freeze(structWriter(type)(Object.freeze({})) as object)
    return zero
  }
}

const keep: Write = (value) => value
const keepUnlessZero: Write = (value) => (value === 0 ? undefined : value)
const keepUnlessFalse: Write = (value) => (value === false ? undefined : value)
const keepUnlessEmptyString: Write = (value) => (value === '' ? undefined : value)

function writer(type: TypeNode, always: boolean, keepZero: boolean): Write {
  switch (type.kind) {
    case 'struct':
      return structWriter(type)
    case 'list':
      return listWriter(itemWriter(type.items), always)
    case 'map':
      return mapWriter(itemWriter(type.values), always)
    case 'int32':
    case 'int64':
    case 'double':
      return keepZero ? keep : keepUnlessZero
    case 'bool':
      return keepZero ? keep : keepUnlessFalse
    case 'string':
    case 'bytes':
      return keepZero ? keep : keepUnlessEmptyString
    default:
      return keep
  }
}

/**
 * Returns the function that converts list items or map values to the form in which Go serializes
 * them. Undefined if they need no conversion.
 */
function itemWriter(type: TypeNode): Write | undefined {
  if (type.kind !== 'struct' && type.kind !== 'list' && type.kind !== 'map') return undefined
  return writer(type, true, true)
}

function listWriter(writeItem: Write | undefined, keepEmpty: boolean): Write {
  return (value, previous) => {
    if (!Array.isArray(value)) return value
    if (value.length === 0) return keepEmpty ? value : undefined
    if (writeItem === undefined) return value
    const earlier: readonly unknown[] | undefined = Array.isArray(previous) ? previous : undefined
    let out: unknown[] | undefined
    for (let i = 0; i < value.length; i++) {
      const before: unknown = value[i]
      const after = writeItem(before, earlier?.[i] ?? earlier?.[0])
      if (after === before) continue
      out ??= value.slice()
      out[i] = after
    }
    return out ?? value
  }
}

function mapWriter(writeItem: Write | undefined, keepEmpty: boolean): Write {
  return (value) => {
    if (typeof value !== 'object' || value === null) return value
    let empty = true
    let out: { [key: string]: unknown } | undefined
    for (const key in value) {
      empty = false
      if (writeItem === undefined) return value
      const before = (value as PlainObject)[key]
      const after = writeItem(before)
      if (after === before) continue
      out ??= { ...value }
      setOwn(out, key, after)
    }
    return empty && !keepEmpty ? undefined : (out ?? value)
  }
}
