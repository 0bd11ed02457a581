// Converts the schemas of CustomResourceDefinitions to the editor's JSON Schema. A CRD can come from
// the tab that is being edited, so nothing about its shape is assumed.
import { type Fields, isPlainObject } from '#engine/std/plain-object'

/** One served version of a custom kind. */
export interface CustomSchema {
  readonly apiVersion: string
  readonly kind: string
  readonly schema: Fields
}

const DEPTH_MAX = 30
const OBJECT_META = '#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta'
const TYPES: readonly unknown[] = ['object', 'array', 'string', 'integer', 'number', 'boolean']
/** `pattern` is left to the API server, because the YAML worker would run it with `RegExp`. */
const NUMERIC_KEYWORDS = ['minimum', 'maximum', 'minLength', 'maxLength', 'minItems', 'maxItems']

function fieldsOf(value: unknown): Fields {
  return isPlainObject(value) ? value : {}
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : []
}

/** Returns the schemas of the CRDs among `objects`. A later CRD replaces an earlier one of its kind. */
export function customSchemas(objects: readonly unknown[]): readonly CustomSchema[] {
  const byKind = new Map<string, readonly CustomSchema[]>()
  for (const object of objects.map(fieldsOf)) {
    const { group, names, versions } = fieldsOf(object.spec)
    const { kind } = fieldsOf(names)
    if (object.kind !== 'CustomResourceDefinition') continue
    if (typeof group !== 'string' || typeof kind !== 'string') continue
    const schemas = listOf(versions).flatMap((version) => {
      const { name, served, schema } = fieldsOf(version)
      if (typeof name !== 'string' || served !== true) return []
      const root = convert(fieldsOf(schema).openAPIV3Schema, kind, 0)
      return { apiVersion: `${group}/${name}`, kind, schema: root }
    })
    byKind.set(`${group}/${kind}`, schemas)
  }
  return [...byKind.values()].flat()
}

/** `title` names the value in the editor's messages: `Widget.spec has no field "sise"`. */
function convert(value: unknown, title: string, depth: number): Fields {
  if (depth > DEPTH_MAX) return {}
  const node = fieldsOf(value)
  const schema: { [keyword: string]: unknown } = {}
  if (typeof node.description === 'string') schema.description = node.description
  if (node['x-kubernetes-int-or-string'] === true) schema.type = ['integer', 'string']
  else if (TYPES.includes(node.type)) schema.type = node.nullable ? [node.type, 'null'] : node.type
  if (Array.isArray(node.enum) && node.enum.length > 0) schema.enum = node.enum
  if (node.default !== undefined) schema.default = node.default
  for (const keyword of NUMERIC_KEYWORDS) {
    if (typeof node[keyword] === 'number') schema[keyword] = node[keyword]
  }
  if (node.items !== undefined) schema.items = convert(node.items, `${title}[]`, depth + 1)
  return node.type === 'object'
    ? { ...schema, title, ...objectKeywords(node, title, depth) }
    : schema
}

function objectKeywords(node: Fields, title: string, depth: number): Fields {
  const fields = fieldsOf(node.properties)
  const properties = Object.fromEntries(
    Object.entries(fields).map(([name, field]) => [
      name,
      convert(field, `${title}.${name}`, depth + 1),
    ]),
  )
  const isResource = depth === 0 || node['x-kubernetes-embedded-resource'] === true
  const typeMeta = { apiVersion: { type: 'string' }, kind: { type: 'string' } }
  const { additionalProperties: values } = node
  const isOpen = values === true || node['x-kubernetes-preserve-unknown-fields'] === true
  return {
    properties: isResource
      ? { ...typeMeta, ...properties, metadata: { $ref: OBJECT_META } }
      : properties,
    // Defaulting runs before validation, so a required field with a default can be left out.
    required: listOf(node.required).filter(
      (name) => typeof name === 'string' && fieldsOf(fields[name]).default === undefined,
    ),
    additionalProperties:
      typeof values === 'object' ? convert(values, `${title}.*`, depth + 1) : isOpen,
  }
}
