// Gives server-side apply the types of a CRD's schema: kube-openapi's `schemaconv`.

import type { JSONSchemaProps } from '../generated/apiextensions-v1'
import { type FieldNode, type StructType, type TypeNode, typeOf } from '../schema/schema'
import { objectMetaName } from './pruning'
import { itemsOf, propertiesOf, schemaOf } from './schema-parts'

const atomic: TypeNode = { kind: 'raw', goName: 'interface {}' }

function fieldNode(name: string, type: TypeNode, schema: JSONSchemaProps = {}): FieldNode {
  return {
    name,
    type,
    embedded: undefined,
    required: false,
    enum: undefined,
    default: schema.default,
    listType: schema['x-kubernetes-list-type'] as FieldNode['listType'],
    listMapKeys: schema['x-kubernetes-list-map-keys'],
    isAtomic: false,
    patchMergeKey: undefined,
    patchStrategies: [],
  }
}

/** The type of a value without a schema: its objects are granular, and its lists are atomic. */
const deduced: StructType = {
  kind: 'struct',
  name: '',
  goName: '',
  fields: new Map(),
  get otherFields() {
    return fieldNode('', deduced)
  },
}

function typeOfSchema(schema: JSONSchemaProps): TypeNode {
  const items = itemsOf(schema)
  if (items) return { kind: 'list', goName: '', items: typeOfSchema(items) }
  const isGranular = schema['x-kubernetes-map-type'] !== 'atomic'
  return isGranular && (schema.type ?? 'object') === 'object' ? structOfSchema(schema) : atomic
}

function structOfSchema(schema: JSONSchemaProps, convert = typeOfSchema): StructType {
  const fields = new Map<string, FieldNode>()
  for (const [name, property] of propertiesOf(schema)) {
    fields.set(name, fieldNode(name, convert(property), property))
  }
  if (schema['x-kubernetes-embedded-resource']) {
    for (const name of ['apiVersion', 'kind']) fields.set(name, fieldNode(name, atomic))
    fields.set('metadata', fieldNode('metadata', typeOf(objectMetaName)))
  }
  const values = schemaOf(schema.additionalProperties)
  const otherFields = fieldNode('', values ? convert(values) : deduced, values)
  return { ...deduced, fields, otherFields }
}

export const applyTypeOf = (schema: JSONSchemaProps): StructType =>
  structOfSchema({ ...schema, 'x-kubernetes-embedded-resource': true })

/**
 * The type that an applied configuration must fit. Unlike `applyTypeOf`, it tells scalars apart,
 * includes the fields of atomic objects, and has `otherFields` only where the schema allows them.
 */
export const configurationTypeOf = (schema: JSONSchemaProps): TypeNode =>
  strictTypeOf({ ...schema, type: 'object', 'x-kubernetes-embedded-resource': true }, false)

function strictTypeOf(schema: JSONSchemaProps, isParentOpen: boolean): TypeNode {
  const { type, format = '', additionalProperties } = schema
  const isOpen = isParentOpen || schema['x-kubernetes-preserve-unknown-fields'] === true
  const convert = (child: JSONSchemaProps) => strictTypeOf(child, isOpen)
  switch (type) {
    case 'array':
      return { kind: 'list', goName: '', items: convert(itemsOf(schema) ?? {}) }
    case 'object': {
      const { otherFields, ...struct } = structOfSchema(schema, convert)
      if (schemaOf(additionalProperties)) return { ...struct, otherFields }
      const allowsOthers = additionalProperties ?? (isOpen || propertiesOf(schema).length === 0)
      return allowsOthers ? { ...struct, otherFields: fieldNode('', atomic) } : struct
    }
    case 'string':
      // A string with a format may be any scalar, like a timestamp of a built-in kind.
      return { kind: format === '' || format === 'byte' ? 'string' : 'time', goName: '' }
    case 'integer':
    case 'number':
      return { kind: 'double', goName: '' }
    case 'boolean':
      return { kind: 'bool', goName: '' }
    default:
      return atomic
  }
}
