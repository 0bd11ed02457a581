import type { Descriptions } from '#engine/api/schema/descriptions'
import type { SchemaData, SchemaNode } from '#manifest/parse/kubernetes-schema'
import type { CustomSchema } from './custom-schemas'

type JsonSchema = { [keyword: string]: unknown }

/**
 * The schema's identifier, which is never fetched. It is lowercase because monaco-yaml compares
 * URIs in lowercase.
 */
export const SCHEMA_URI = 'https://kubarium.invalid/kubernetes.json'

const INT_OR_STRING = 'io.k8s.apimachinery.pkg.util.intstr.IntOrString'
const QUANTITY = 'io.k8s.apimachinery.pkg.api.resource.Quantity'

export interface SchemaKind {
  readonly apiVersion: string
  readonly kind: string
}

const NON_MANIFEST_KINDS =
  /(List|Options|Review|Status|StatusResult|^Binding|Eviction|Scale|TokenRequest)$/

/**
 * Returns the kinds that users write in manifests, each with its definition name. Lists, options,
 * reviews and subresources are left out.
 */
export function manifestKinds(
  data: SchemaData,
): readonly (SchemaKind & { readonly name: string })[] {
  return Object.entries(data.definitions).flatMap(([name, node]) =>
    (node['x-kubernetes-group-version-kind'] ?? [])
      .filter(({ kind }) => !NON_MANIFEST_KINDS.test(kind) && node.properties?.metadata)
      .map(({ group, version, kind }) => {
        return { apiVersion: group === '' ? version : `${group}/${version}`, kind, name }
      }),
  )
}

/**
 * Converts the OpenAPI definitions to one JSON Schema for any Kubernetes object. `apiVersion` and
 * `kind` select the definition, and unknown fields are errors.
 */
export function kubernetesJsonSchema(
  data: SchemaData,
  descriptions: Descriptions = {},
  custom: readonly CustomSchema[] = [],
): JsonSchema {
  const definitions: JsonSchema = {}
  const builtIn = manifestKinds(data).map(({ apiVersion, kind, name }) => {
    return { apiVersion, kind, schema: { $ref: `#/definitions/${name}` } }
  })
  const isBuiltIn = ({ apiVersion, kind }: SchemaKind) =>
    builtIn.some((other) => other.apiVersion === apiVersion && other.kind === kind)
  const kinds = [...builtIn, ...custom.filter((kind) => !isBuiltIn(kind))]
  for (const [name, node] of Object.entries(data.definitions)) {
    definitions[name] = withDescriptions(convert(name, node), name, descriptions)
  }
  return {
    $id: SCHEMA_URI,
    type: 'object',
    required: ['apiVersion', 'kind'],
    properties: {
      apiVersion: { type: 'string', enum: [...new Set(kinds.map((k) => k.apiVersion))] },
      kind: { type: 'string', enum: [...new Set(kinds.map((k) => k.kind))] },
    },
    allOf: kinds.map(({ apiVersion, kind, schema }) => ({
      if: {
        properties: { apiVersion: { const: apiVersion }, kind: { const: kind } },
        required: ['apiVersion', 'kind'],
      },
      // biome-ignore lint/suspicious/noThenProperty: `then` is a JSON Schema keyword
      then: schema,
    })),
    definitions,
  }
}

/**
 * Adds descriptions to a definition and its fields. A field without a description inherits that of
 * its type.
 */
function withDescriptions(
  schema: JsonSchema,
  name: string,
  descriptions: Descriptions,
): JsonSchema {
  const { [name]: fieldDescriptions = {} } = descriptions
  const describe = ([field, property]: [string, JsonSchema]) => {
    const type = String(property.$ref ?? '').slice('#/definitions/'.length)
    const description = fieldDescriptions[field] ?? descriptions[type]?.['']
    return [field, description === undefined ? property : { ...property, description }]
  }
  const { '': description } = fieldDescriptions
  const { properties } = schema as { properties?: { [field: string]: JsonSchema } }
  return {
    ...schema,
    ...(description === undefined ? {} : { description }),
    ...(properties && { properties: Object.fromEntries(Object.entries(properties).map(describe)) }),
  }
}

function convert(name: string, node: SchemaNode): JsonSchema {
  if (name === INT_OR_STRING) return { type: ['integer', 'string'] }
  if (name === QUANTITY) return { type: ['string', 'number'] }
  const title = name.slice(name.lastIndexOf('.') + 1)
  // The OpenAPI document declares these unions of a CRD's schema as plain objects.
  const props = { $ref: `#/definitions/${name.replace(/Or\w+$/, '')}` }
  if (title === 'JSON') return {}
  if (title === 'JSONSchemaPropsOrArray') return props
  if (title === 'JSONSchemaPropsOrBool') return { anyOf: [props, { type: 'boolean' }] }
  const schema: JsonSchema = { title, ...(strip(node) as JsonSchema) }
  const closed =
    node.properties !== undefined &&
    node.additionalProperties === undefined &&
    !node['x-kubernetes-preserve-unknown-fields']
  return closed ? { ...schema, additionalProperties: false } : schema
}

/** Recursively removes `x-` extensions and `format`, whose values are specific to Go. */
function strip(node: unknown): unknown {
  if (Array.isArray(node)) return node.map(strip)
  if (typeof node !== 'object' || node === null) return node
  const stripped: JsonSchema = {}
  for (const [keyword, value] of Object.entries(node)) {
    if (keyword.startsWith('x-') || keyword === 'format') continue
    // In Kubernetes, an empty enum allows any value. In JSON Schema, it allows none.
    if (keyword === 'enum' && value.length === 0) continue
    if (keyword === 'properties') {
      // The names in `properties` are no keywords: JSONSchemaProps has a field called `format`.
      const fields = Object.entries(value as JsonSchema)
      stripped[keyword] = Object.fromEntries(fields.map(([name, field]) => [name, strip(field)]))
    } else stripped[keyword] = keyword === 'default' || keyword === 'enum' ? value : strip(value)
  }
  return stripped
}
