// Converts a CRD's schema for the OpenAPI documents: apiextensions-apiserver's `buildKubeNative`
// and `ToStructuralOpenAPIV2`.
import type { JSONSchemaProps } from '../generated/apiextensions-v1'
import { descriptions } from '../schema/descriptions'
import type { GroupVersionKind } from '../schema/openapi-types'
import { objectMetaName } from './pruning'
import { itemsOf, propertiesOf, propertyOf, schemaOf } from './schema-parts'

export type OpenApiVersion = 2 | 3

/** The name of a custom kind's definition, with the group reversed: `com.example.v1.Widget`. */
export const definitionName = ({ group, version, kind }: GroupVersionKind): string =>
  [...group.split('.').reverse(), version, kind].join('.')

const reference = (name: string, version: OpenApiVersion): JSONSchemaProps => ({
  $ref: `#/${version === 2 ? 'definitions' : 'components/schemas'}/${name}`,
})

/** The properties `apiVersion`, `kind` and `metadata` of an object or a list. */
function standardProperties(version: OpenApiVersion, isList = false) {
  const texts = descriptions()[`io.k8s.api.core.v1.${isList ? 'PodTemplateList' : 'PodTemplate'}`]
  const metadataName = isList ? objectMetaName.replace('ObjectMeta', 'ListMeta') : objectMetaName
  const metadata = reference(metadataName, version)
  return {
    apiVersion: { description: texts?.apiVersion, type: 'string' },
    kind: { description: texts?.kind, type: 'string' },
    metadata: {
      description: texts?.metadata,
      ...(version === 2 ? metadata : { allOf: [metadata] }),
    },
  }
}

export function objectDefinition(root: JSONSchemaProps, version: OpenApiVersion): JSONSchemaProps {
  if (version === 2 && root['x-kubernetes-preserve-unknown-fields']) return { type: 'object' }
  const schema = publish(root, version)
  return { ...schema, properties: { ...schema.properties, ...standardProperties(version) } }
}

export function listDefinition(
  item: GroupVersionKind & { readonly listKind: string; readonly plural: string },
  version: OpenApiVersion,
): JSONSchemaProps {
  const items = reference(definitionName(item), version)
  return {
    description: `${item.listKind} is a list of ${item.kind}`,
    type: 'object',
    required: ['items'],
    properties: {
      ...standardProperties(version, true),
      items: { description: `List of ${item.plural}.`, type: 'array', items },
    },
  }
}

function publish(declared: JSONSchemaProps, version: OpenApiVersion): JSONSchemaProps {
  const { example, externalDocs, $schema, ...rest } = declared
  const schema = version === 2 ? toV2(rest) : withIntOrStringTypes(rest)
  const [items, values] = [itemsOf(schema), schemaOf(schema.additionalProperties)]
  const properties = propertiesOf(schema).map(([name, inner]) => [name, publish(inner, version)])
  const published: JSONSchemaProps = {
    ...schema,
    ...(items && { items: publish(items, version) }),
    ...(values && { additionalProperties: publish(values, version) }),
    ...(properties.length > 0 && { properties: Object.fromEntries(properties) }),
  }
  const isOpaque = version === 2 && schema['x-kubernetes-preserve-unknown-fields']
  if (!schema['x-kubernetes-embedded-resource'] || isOpaque) return published
  return {
    ...published,
    required: [...new Set([...(schema.required ?? []), 'kind', 'apiVersion'])],
    properties: { ...published.properties, ...standardProperties(version) },
  }
}

function withIntOrStringTypes(schema: JSONSchemaProps): JSONSchemaProps {
  if (!schema['x-kubernetes-int-or-string'] || schema.anyOf) return schema
  return { ...schema, anyOf: [{ type: 'integer' }, { type: 'string' }] }
}

/** Drops what OpenAPI 2 can't express, and what would make kubectl reject valid objects. */
function toV2(schema: JSONSchemaProps): JSONSchemaProps {
  const { allOf, anyOf, oneOf, not, default: fallback, nullable, required = [], ...kept } = schema
  const nonNullable = required.filter((name) => !propertyOf(schema, name)?.nullable)
  const simple = { ...kept, ...(nonNullable.length > 0 && { required: nonNullable }) }
  if (!nullable && !schema['x-kubernetes-preserve-unknown-fields']) return simple
  const { type, items, properties, ...untyped } = simple
  return untyped
}
