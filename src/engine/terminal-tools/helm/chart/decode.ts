// Decodes a chart's files as sigs.k8s.io/yaml does into maps and Go structs.

import { type Bytes, losslessTextOf, toByteArray } from '../../../std/bytes'
import { decodeText } from '../../../std/decode-text'
import { type Fields, isPlainObject } from '../../../std/plain-object'
import { parseValues, unmarshalYaml, type Values } from '../templates/values'
import { mergeMaps } from './coalesce'
import { HelmError } from './error'

/** A Go type: a built-in one, a slice or a struct. */
export type DecodedType = 'string' | 'bool' | 'any' | 'map[string]string' | [DecodedType] | Struct

export interface Struct {
  /** The name in error messages, such as `v2.Metadata`. */
  readonly name: string
  readonly fields: { readonly [jsonName: string]: DecodedType }
}

export const withoutBom = (data: Bytes): Bytes => data.replace(/^\xef\xbb\xbf/, '')

/** Decodes UTF-8, or UTF-16 with a byte order mark, which PowerShell's `>` writes. */
export function fileText(data: Bytes): string {
  const decoded = /^(\xff\xfe|\xfe\xff)/.test(data) && decodeText(toByteArray(data))
  return decoded && 'text' in decoded ? decoded.text : losslessTextOf(withoutBom(data))
}

/** Splits YAML at its `---` lines, like apimachinery's `YAMLReader`. */
export const yamlDocuments = (text: string): string[] =>
  text.split(/(?<=\n)---[ \t\r]*(?:#[^\n]*)?(?:\n|$)/)

/** Parses a values file. Later documents override earlier ones. Helm's `LoadValues`. */
export function loadValues(data: Bytes): Values {
  const documents = yamlDocuments(fileText(data)).map((document) => {
    const parsed = parseValues(document.endsWith('\n') ? document : `${document}\n`)
    if (!parsed.ok) throw new HelmError(`cannot unmarshal yaml document: ${parsed.error}`)
    return parsed.value
  })
  return documents.reduce(mergeMaps)
}

/**
 * Parses YAML into a struct. Unknown and empty fields are dropped, and numbers and booleans become
 * strings where the struct has a string. Undefined if the document is empty.
 */
export function decodeStruct<T = Fields>(text: string, struct: Struct): T | undefined {
  const parsed = unmarshalYaml(text, null)
  if (!parsed.ok) throw new HelmError(parsed.error)
  return (convert(parsed.value, struct, { owner: '', path: '' }) ?? undefined) as T | undefined
}

function convert(value: unknown, type: DecodedType, at: { owner: string; path: string }): unknown {
  if (type === 'string' && (value === null || typeof value !== 'object')) return String(value ?? '')
  if (value === null || type === 'any') return value
  if (type === 'bool' && typeof value === 'boolean') return value
  if (Array.isArray(type)) {
    if (Array.isArray(value)) return value.map((item) => convert(item, type[0], at))
  } else if (isPlainObject(value)) {
    if (typeof type === 'object') return convertFields(value, type, at.path)
    if (type === 'map[string]string') {
      const entries = Object.entries(value).map(([key, text]) => [key, convert(text, 'string', at)])
      return Object.fromEntries(entries)
    }
  }
  const found = Array.isArray(value) ? 'array' : (typeof value).replace('boolean', 'bool')
  const target = at.path ? `struct field ${at.owner}${at.path}` : 'value'
  throw new HelmError(
    `error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${found} into Go ${target} of type ${typeName(type)}`,
  )
}

function convertFields(fields: Fields, struct: Struct, path: string): Fields {
  const owner = struct.name.split('.')[1] ?? ''
  const result: Values = {}
  for (const [name, type] of Object.entries(struct.fields)) {
    const key = Object.keys(fields).find((key) => key.toLowerCase() === name.toLowerCase())
    const value = key && convert(fields[key], type, { owner, path: `${path}.${name}` })
    if (value && (typeof value !== 'object' || Object.keys(value).length > 0)) result[name] = value
  }
  return result
}

function typeName(type: DecodedType): string {
  if (!Array.isArray(type)) return typeof type === 'string' ? type : type.name
  return `[]${typeof type[0] === 'object' ? '*' : ''}${typeName(type[0])}`
}
