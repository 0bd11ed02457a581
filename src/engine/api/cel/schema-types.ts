// The CEL type of an OpenAPI schema: apiserver's `common.SchemaDeclType` and `cel.Escape`.

import { BODY_LENGTH_MAX } from '../../std/json'
import { itemsOf, propertyOf, schemaOf } from '../custom-resources/schema-parts'
import type { JSONSchemaProps } from '../generated/apiextensions-v1'
import { RESERVED_WORDS } from './syntax/parser'
import { type CelType, listOf, mapOf, STRING, simpleType } from './types'

export type CelSchema = JSONSchemaProps

export interface SchemaType extends CelType {
  /** The length of the shortest JSON that the schema allows. */
  readonly minJsonLength: number
}

/** The schema of a map's values. Undefined if the schema isn't a map. */
export const valuesOf = (schema: CelSchema): CelSchema | undefined =>
  schemaOf(schema.additionalProperties)

const ESCAPES = new Map(
  Object.entries({ __: 'underscores', '.': 'dot', '-': 'dash', '/': 'slash' }),
)
const UNESCAPES = new Map([...ESCAPES].map(([raw, word]) => [word, raw]))
const isKeyword = (name: string): boolean =>
  RESERVED_WORDS.has(name) || /^(true|false|null|in)$/.test(name)

/** The property that a field name in an expression refers to: `x__dash__y` is `x-y`. */
export function unescapeField(field: string): string {
  if (!field.includes('__')) return field
  if (/^__\w+__$/.test(field) && isKeyword(field.slice(2, -2))) return field.slice(2, -2)
  return field.replace(/__([^_]+)__/g, (all, word) => UNESCAPES.get(word) ?? all)
}

/** The field name for a property in an expression. */
export function escapeField(name: string): string {
  return isKeyword(name)
    ? `__${name}__`
    : name.replace(/__|[./-]/g, (raw) => `__${ESCAPES.get(raw)}__`)
}

/** Adds the fields that rules can read in every resource, whether its schema lists them or not. */
export function withObjectMeta(schema: CelSchema): CelSchema {
  const text = { type: 'string' }
  const { kind, apiVersion, metadata } = schema.properties ?? {}
  const given = [kind, apiVersion, metadata?.properties?.name, metadata?.properties?.generateName]
  if (given.every((property) => property?.type === 'string')) return schema
  const meta = { type: 'object', properties: { name: text, generateName: text } }
  return {
    ...schema,
    properties: { ...schema.properties, kind: text, apiVersion: text, metadata: meta },
  }
}

/** The longest string that fits in a request, without its quotes. */
const stringLengthMax = BODY_LENGTH_MAX - 2

const scalar = (name: string, minJsonLength: number, maxSize = 0): SchemaType => ({
  ...simpleType(name),
  minJsonLength,
  maxSize,
})

/** Converts a schema. `name` names an object type. Undefined if CEL can't read such values. */
export function schemaType(schema: CelSchema, name: string): SchemaType | undefined {
  const { maxLength } = schema
  if (schema['x-kubernetes-int-or-string']) {
    return scalar('dyn', 1, maxLength === undefined ? stringLengthMax : 4 * maxLength)
  }
  switch (schema.type) {
    case 'boolean':
      return scalar('bool', 4)
    case 'integer':
      return scalar('int', 1)
    case 'number':
      return scalar('double', 1)
    case 'string':
      return stringType(schema)
    case 'array': {
      const item = childType(itemsOf(schema), `${name}.@idx`)
      if (!item) return undefined
      const maxSize = schema.maxItems ?? Math.floor(stringLengthMax / (item.minJsonLength + 1))
      return { ...listOf(item), minJsonLength: 2, maxSize }
    }
    case 'object':
      return valuesOf(schema) ? mapType(schema, name) : objectType(schema, name)
    default:
      return undefined
  }
}

const childType = (schema: CelSchema | undefined, name: string): SchemaType | undefined =>
  schema && schemaType(schema, name)

function stringType({ format, maxLength, enum: values }: CelSchema): SchemaType {
  if (format === 'byte') return scalar('bytes', 2, maxLength ?? stringLengthMax)
  if (format === 'duration') return scalar('duration', 3, 32)
  if (format === 'date') return scalar('timestamp', 12, 12)
  if (format === 'date-time') return scalar('timestamp', 21, 32)
  // A character takes up to four bytes.
  if (maxLength !== undefined) return scalar('string', 2, 4 * maxLength)
  if (!values?.length) return scalar('string', 2, stringLengthMax)
  return scalar(
    'string',
    2,
    values.reduce<number>((max, value) => Math.max(max, String(value).length), 0),
  )
}

function mapType(schema: CelSchema, name: string): SchemaType | undefined {
  const value = childType(valuesOf(schema), `${name}.@elem`)
  if (!value) return undefined
  const maxSize = schema.maxProperties ?? Math.floor(stringLengthMax / (value.minJsonLength + 6))
  return { ...mapOf(STRING, value), minJsonLength: 2, maxSize }
}

/** Converts an object's schema. A field's type is converted when an expression first selects it. */
function objectType(given: CelSchema, name: string): SchemaType {
  const schema = given['x-kubernetes-embedded-resource'] ? withObjectMeta(given) : given
  const fields = new Map<string, SchemaType | undefined>()
  const typeOf = (property: string): SchemaType | undefined => {
    if (!fields.has(property)) {
      fields.set(
        property,
        childType(propertyOf(schema, property), `${name}.${escapeField(property)}`),
      )
    }
    return fields.get(property)
  }
  let minJsonLength = 2
  for (const property of new Set(schema.required)) {
    const type = propertyOf(schema, property)?.default === undefined ? typeOf(property) : undefined
    if (type) minJsonLength += property.length + type.minJsonLength + 4
  }
  return { name, params: [], minJsonLength, field: (field) => typeOf(unescapeField(field)) }
}
