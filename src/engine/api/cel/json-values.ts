// Converts between JSON and CEL values: apiserver's `common.UnstructuredToVal`. An object's fields
// are converted when an expression first reads them.

import { decodeBase64, encodeBase64 } from '../../std/base64'
import { setOwn } from '../../std/json'
import { itemsOf, propertyOf } from '../custom-resources/schema-parts'
import { unorderedLists } from './comparison'
import {
  boxDuration,
  formatDuration,
  formatTimestamp,
  parseDuration,
  parseTimestamp,
} from './library/time'
import type { CostMeter } from './meter'
import { type CelSchema, unescapeField, valuesOf, withObjectMeta } from './schema-types'
import { Boxed, boxBytes, fail, isList, MapValue, typeNameOf, type Value } from './values'

type JsonObject = { readonly [key: string]: unknown }

/**
 * Converts JSON. Without a schema, whole numbers become ints. Throws an `ErrorValue` for bad data.
 */
export function fromJson(json: unknown, schema?: CelSchema): Value {
  if (json === null || json === undefined) return null
  if (typeof json === 'number') {
    return Number.isInteger(json) && schema?.type !== 'number' ? BigInt(json) : json
  }
  if (typeof json === 'string') return schema?.format ? formatted(json, schema.format) : json
  if (typeof json !== 'object') return json as boolean
  if (!Array.isArray(json)) return new JsonMap(json as JsonObject, schema)
  const list = json.map((item) => fromJson(item, schema && itemsOf(schema)))
  const listType = schema?.['x-kubernetes-list-type']
  if (listType === 'set' || listType === 'map') {
    unorderedLists.set(list, schema?.['x-kubernetes-list-map-keys'] ?? [])
  }
  return list
}

/** The units of OpenAPI's durations in nanoseconds, each after the pattern of its names. */
const DURATION_UNITS = [
  [/^(ns$|nano)/i, 1],
  [/^([uµ]s$|micro)/i, 1e3],
  [/^(ms$|milli)/i, 1e6],
  [/^(s$|sec)/i, 1e9],
  [/^(m$|min)/i, 60e9],
  [/^(hr?$|hour)/i, 3600e9],
  [/^(d$|day)/i, 86_400e9],
  [/^(wk?$|week)/i, 604_800e9],
] as const

/** strfmt's `ParseDuration`, for what Go's durations lack: `1d12h`, `2 weeks`. */
function parseLongDuration(text: string): Value {
  let nanos = 0n
  for (const [, count, word] of text.matchAll(/(?<!\d)(\d{1,18})\s*([a-zµ]+)/gi)) {
    nanos += BigInt(count!) * BigInt(DURATION_UNITS.find(([names]) => names.test(word!))?.[1] ?? 0)
  }
  return boxDuration(nanos)
}

function formatted(text: string, format: string): Value {
  const invalid = (): never => fail(`Invalid ${format} formatted string ${text}`)
  switch (format) {
    case 'byte':
      return boxBytes(decodeBase64(text))
    case 'date':
      return parseTimestamp(`${text}T00:00:00Z`) ?? invalid()
    case 'date-time':
      return parseTimestamp(text.toUpperCase()) ?? invalid()
    case 'duration':
      return parseDuration(text) ?? parseLongDuration(text)
    default:
      return text
  }
}

/** A JSON object. If its schema lists properties, expressions can read only those. */
class JsonMap extends MapValue {
  readonly #json: JsonObject
  readonly #schema: CelSchema | undefined
  readonly #values = new Map<string, Value>()
  #keys: readonly string[] | undefined

  constructor(json: JsonObject, schema: CelSchema | undefined) {
    super()
    this.#json = json
    this.#schema = schema?.['x-kubernetes-embedded-resource'] ? withObjectMeta(schema) : schema
  }

  keys(): readonly string[] {
    this.#keys ??= Object.keys(this.#json).filter((key) => this.#json[key] !== undefined)
    return this.#keys
  }

  get(key: Value): Value | undefined {
    if (!this.#schema || valuesOf(this.#schema) || typeof key !== 'string') return this.entry(key)
    const name = unescapeField(key)
    // A null field of an object counts as absent.
    return (propertyOf(this.#schema, name) && this.entry(name)) ?? undefined
  }

  override entry(key: Value): Value | undefined {
    if (typeof key !== 'string' || !Object.hasOwn(this.#json, key)) return undefined
    if (!this.#values.has(key) && this.#json[key] !== undefined) {
      const schema = this.#schema && (propertyOf(this.#schema, key) ?? valuesOf(this.#schema))
      this.#values.set(key, fromJson(this.#json[key], schema))
    }
    return this.#values.get(key)
  }
}

/** Converts a value to JSON. Throws an `ErrorValue` if it has no JSON form. */
export function toJson(value: Value, meter: CostMeter): unknown {
  meter.charge(1)
  if (typeof value === 'string') meter.charge(value.length / 4)
  if (typeof value === 'bigint') return Number(value)
  if (value === null || typeof value !== 'object') return value
  if (isList(value)) return value.map((item) => toJson(item, meter))
  if (value instanceof MapValue) {
    const json = {}
    for (const key of value.keys()) {
      if (typeof key !== 'string') return fail(`map key is of type ${typeNameOf(key)}, not string`)
      setOwn(json, key, toJson(value.require(key), meter))
    }
    return json
  }
  const type = typeNameOf(value)
  const inner = value instanceof Boxed ? value.value : undefined
  if (type === 'uint') return Number(inner)
  if (type === 'bytes') return toJson(encodeBase64(inner as string), meter)
  if (type === 'timestamp') return formatTimestamp(inner as bigint)
  if (type === 'duration') return formatDuration(inner as bigint)
  return fail(`a value of type ${type} has no JSON form`)
}
