// Gives server-side apply the list and map types of a CRD's schema: kube-openapi's `schemaconv`,
// and structured-merge-diff's validation of an applied configuration.

import { goJson, goValue } from '../../std/go-text'
import { fieldOf, isPlainObject } from '../../std/plain-object'
import type { JSONSchemaProps } from '../generated/apiextensions-v1'
import { typeName } from '../json-path/evaluate'
import { type FieldNode, type StructType, type TypeNode, typeOf } from '../schema/schema'
import { duplicateItemErrors } from './list-types'
import { objectMetaName, prune } from './pruning'
import { itemsOf, propertiesOf, propertyOf, schemaOf, walkValue } from './schema-parts'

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

function structOfSchema(schema: JSONSchemaProps): StructType {
  const fields = new Map<string, FieldNode>()
  for (const [name, property] of propertiesOf(schema)) {
    fields.set(name, fieldNode(name, typeOfSchema(property), property))
  }
  if (schema['x-kubernetes-embedded-resource']) {
    for (const name of ['apiVersion', 'kind']) fields.set(name, fieldNode(name, atomic))
    fields.set('metadata', fieldNode('metadata', typeOf(objectMetaName)))
  }
  const values = schemaOf(schema.additionalProperties)
  const otherFields = fieldNode('', values ? typeOfSchema(values) : deduced, values)
  return { ...deduced, fields, otherFields }
}

export const applyTypeOf = (schema: JSONSchemaProps): StructType =>
  structOfSchema({ ...schema, 'x-kubernetes-embedded-resource': true })

/** Why a configuration doesn't fit the schema's types. Undefined if it fits. */
export function configurationError(schema: JSONSchemaProps, value: unknown): string | undefined {
  const { unknownFields, error } = prune(schema, value)
  const messages = [
    ...typeMessages(schema, value),
    ...unknownFields.map((path) => `.${path}: field not declared in schema`),
    ...duplicateItemErrors(schema, value)
      .filter(({ type }) => type === 'FieldValueDuplicate')
      .map(({ field, badValue }) => {
        const key = isPlainObject(badValue)
          ? Object.entries(badValue).map(([name, part]) => `${name}=${goJson(part)}`)
          : [`=${goJson(badValue)}`]
        return `.${field.replace(/\[\d+\]$/, '')}: duplicate entries for key [${key.join(',')}]`
      }),
  ]
  if (messages.length <= 1) return messages[0] ?? error
  return `errors:\n${messages.map((message) => `  ${message}`).join('\n')}`
}

function typeMessages(root: JSONSchemaProps, configuration: unknown): string[] {
  const messages: string[] = []
  walkValue({ schema: root, value: configuration, path: '' }, (schema, value, path) => {
    const expected = value === null ? undefined : unmetType(schema, value)
    if (expected) messages.push(`.${path}: expected ${expected}`)
    const keyless = Array.isArray(value) ? value.findIndex((item) => lacksKeys(schema, item)) : -1
    if (keyless < 0) return
    const keys = schema['x-kubernetes-list-map-keys']?.map(goJson).join(' ')
    const problem = `associative list with keys has an element that omits all key fields [${keys}] (and doesn't have default values for any key fields)`
    messages.push(`.${path}: element ${keyless}: ${problem}`)
  })
  return messages
}

function lacksKeys(list: JSONSchemaProps, item: unknown): boolean {
  const isAbsent = (name: string) =>
    (fieldOf(item, name) ?? propertyOf(itemsOf(list) ?? {}, name)?.default) === undefined
  return isPlainObject(item) && (list['x-kubernetes-list-map-keys']?.every(isAbsent) ?? false)
}

/** The expected type and the actual value, for an error. Undefined if the value has the type. */
function unmetType({ type }: JSONSchemaProps, value: unknown): string | undefined {
  const actual = () => `&{${goValue(value)}}`
  switch (type) {
    case 'object':
      return isPlainObject(value) ? undefined : `map, got ${actual()}`
    case 'array':
      return Array.isArray(value) ? undefined : `list, got ${actual()}`
    case 'boolean':
      return typeof value === 'boolean' ? undefined : `boolean, got ${actual()}`
    case 'string':
      if (typeof value === 'string') return undefined
      return `string, got &value.valueUnstructured{Value:${goValue(value)}}`
    case 'integer':
    case 'number':
      return typeof value === 'number'
        ? undefined
        : `numeric (int or float), got ${typeName(value)}`
    default:
      return undefined
  }
}
