// Converts values from and to YAML and JSON, like sigs.k8s.io/yaml and Go's `encoding/json`.

import { encodeBase64 } from '../../../std/base64'
import { fromByteArray } from '../../../std/bytes'
import { nested, spend, spendOnCharacters, spendOnText } from '../../../std/go-template/limits'
import { func } from '../../../std/go-template/signature'
import {
  type Dict,
  type GoValue,
  goType,
  Int,
  integerOf,
  isDict,
  keysOf,
  kindOf,
  namedTypeOf,
  withType,
} from '../../../std/go-template/values'
import { escapeHtml } from '../../../std/go-text'
import { parseJson, setOwn } from '../../../std/json'
import { parseYaml } from '../../../std/yaml-text'
import { yamlText } from '../../kubectl/printers/yaml'

/** A chart's values. A number is a `float64`, and a `bigint` an `int64`. */
export type Values = Dict

export type Decoded<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: string }

/** The steps for copying or encoding one value. */
const valueSteps = 8

/** Parses a YAML document that is a map, or empty. */
export const parseValues = (text: string): Decoded<Values> => unmarshalYaml(text, {})

/** Parses a YAML document of the same kind as `empty`, which is the result for null. */
export function unmarshalYaml<T>(text: string, empty: T): Decoded<T> {
  const parsed = parseYaml(text)
  if (!parsed.ok) return { ok: false, error: `error converting YAML to JSON: ${parsed.error}` }
  // The copy separates the values that YAML aliases share.
  const result = checkKind(deepCopy(parsed.value), empty)
  if (result.ok) return result
  return { ok: false, error: `error unmarshaling JSON: while decoding JSON: ${result.error}` }
}

/** Like `unmarshalYaml`, for JSON. If `empty` is null, any kind is accepted. */
export function unmarshalJson<T>(text: string, empty: T): Decoded<T> {
  spendOnCharacters(text.length / 4)
  const parsed = parseJson(text, { lengthMax: text.length })
  return parsed.ok ? checkKind(parsed.value, empty) : parsed
}

function checkKind<T>(value: GoValue, empty: T): Decoded<T> {
  if (value === null || empty === null || kindOf(value) === kindOf(empty)) {
    return { ok: true, value: (value as T) ?? empty }
  }
  const kind = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value
  return {
    ok: false,
    error: `json: cannot unmarshal ${kind} into Go value of type ${goType(empty)}`,
  }
}

/** Copies a map, a struct or a list, and converts its items. Returns a scalar as it is. */
export function mapItems(value: GoValue, convert: (item: GoValue) => GoValue): GoValue {
  spend(valueSteps)
  if (typeof value !== 'object' || value === null || value instanceof Int) return value
  return nested(() => {
    if (Array.isArray(value)) return value.map((item) => convert(item))
    const copy: Dict = {}
    for (const key of keysOf(value as Dict)) {
      const item = (value as Dict)[key]
      spendOnText(key.length)
      if (item !== undefined) setOwn(copy, key, convert(item))
    }
    return copy
  })
}

const valuesType = 'common.Values'

/** Marks a map as Helm's `Values`, which has methods. */
export function valuesObject(values: Dict): Dict {
  const methods = {
    AsMap: func('', () => mapItems(values, (item) => item)),
    YAML: func('', () => toYaml(values)),
  }
  return withType(values, { name: valuesType, methods })
}

export function deepCopy(value: GoValue): GoValue {
  // Templates can't change values of the other named types, so those can be shared.
  const isShared = namedTypeOf(value) ? goType(value) !== valuesType : value instanceof Uint8Array
  if (isShared) return value
  return mapItems(value, (item) =>
    namedTypeOf(item)?.name === valuesType ? valuesObject(deepCopy(item) as Dict) : deepCopy(item),
  )
}

/** Converts a value to JSON data, with integers as `bigint`. Structs stay marked as such. */
export function marshal(value: GoValue, depth = 0): GoValue {
  const type = namedTypeOf(value)
  if (type?.marshal) return marshal(type.marshal(), depth)
  if (value instanceof Uint8Array) return marshal(encodeBase64(fromByteArray(value)))
  // The output is indented, so its size grows with the depth.
  spend(depth)
  if (typeof value === 'string') {
    spend(value.length * (1 + depth / 8))
    return value.replace(/\p{Surrogate}/gu, '\ufffd')
  }
  const data = integerOf(value) ?? mapItems(value, (item) => marshal(item, depth + 1))
  return type?.kind ? withType(data as Dict, type) : data
}

/** Formats a value as a YAML document that ends with a line break. */
export const toYaml = (value: GoValue): string => yamlText(marshal(value))

/** Formats a value as JSON with sorted keys. Without `indent`, it takes one line. */
export const toJson = (value: GoValue, indent = ''): string => escapeHtml(toRawJson(value, indent))

/** Like `toJson`, but doesn't escape `<`, `>` and `&`. */
export function toRawJson(value: GoValue, indent = ''): string {
  const format = (data: GoValue, margin: string): string => {
    if (typeof data === 'bigint') return String(data)
    if (typeof data !== 'object' || data === null) return JSON.stringify(data ?? null)
    const inner = margin + indent
    const member = (key: string) =>
      `${JSON.stringify(key)}:${indent && ' '}${format((data as Dict)[key], inner)}`
    const parts = Array.isArray(data)
      ? data.map((item) => format(item, inner))
      : (isDict(data) ? Object.keys(data).sort() : Object.keys(data)).map(member)
    const body = parts.length > 0 ? inner + parts.join(`,${inner}`) + margin : ''
    return Array.isArray(data) ? `[${body}]` : `{${body}}`
  }
  return format(marshal(value), indent && '\n')
}

export const stringList = (items: readonly string[]): readonly string[] =>
  withType(items, { name: '[]string', zero: '' })

/** A nil slice, which is empty but becomes `null` in YAML and JSON. */
export const nilSlice: readonly GoValue[] = withType([], { name: goType([]), marshal: () => null })
