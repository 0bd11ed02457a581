import type { Fields } from '../../std/plain-object'
import { writeMessage } from './message-codec'

/**
 * The media types with which clients request the OpenAPI document as protobuf. The second is
 * deprecated.
 */
export const openApiTypes = [
  'application/com.github.proto-openapi.spec.v2.v1.0+protobuf',
  'application/com.github.proto-openapi.spec.v2@v1.0+protobuf',
] as const

/**
 * Encodes an OpenAPI 2 document as the message of gnostic's openapiv2 package (Apache-2.0), which
 * kubectl decodes. Maps become lists of named values, and each alternative of a union is a separate
 * field.
 */
export function writeOpenApi(document: Fields): Uint8Array {
  const { paths, definitions, ...head } = document
  return writeMessage('openapi.v2.Document', {
    ...head,
    paths: { path: namedValues(paths, pathItem) },
    definitions: { additional_properties: namedValues(definitions, schemaMessage) },
  })
}

function namedValues(values: unknown, convert: (value: Fields) => Fields): readonly Fields[] {
  return Object.entries((values ?? {}) as Fields).map(([name, value]) => ({
    name,
    value: convert(value as Fields),
  }))
}

/** gnostic's `Any` holds an arbitrary value as YAML, of which JSON is a subset. */
const anyMessage = (value: unknown): Fields => ({ yaml: JSON.stringify(value) })

function extensions(values: Fields): readonly Fields[] {
  return Object.entries(values)
    .filter(([name]) => name.startsWith('x-'))
    .map(([name, value]) => ({ name, value: anyMessage(value) }))
}

const snakeCase = (name: string) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)

/**
 * Returns the scalar properties of an OpenAPI object under their snake-case protobuf names, leaving
 * out `x-` extensions.
 */
function scalarFields(values: Fields): { [name: string]: unknown } {
  const out: { [name: string]: unknown } = {}
  for (const [name, value] of Object.entries(values)) {
    if (typeof value !== 'object' && !name.startsWith('x-')) out[snakeCase(name)] = value
  }
  return out
}

function pathItem({ parameters, ...operations }: Fields): Fields {
  const message: { [name: string]: unknown } = { parameters: parametersOf(parameters) }
  for (const [method, operation] of Object.entries(operations)) {
    message[method] = operationMessage(operation as Fields)
  }
  return message
}

function operationMessage(operation: Fields): Fields {
  const { tags, parameters, responses } = operation
  const response = ({ description, schema }: Fields): Fields => ({
    response: {
      description,
      ...(schema === undefined
        ? undefined
        : { schema: { schema: schemaMessage(schema as Fields) } }),
    },
  })
  return {
    ...scalarFields(operation),
    tags,
    parameters: parametersOf(parameters),
    responses: { response_code: namedValues(responses, response) },
    vendor_extension: extensions(operation),
  }
}

function parametersOf(parameters: unknown): readonly Fields[] {
  return ((parameters ?? []) as readonly Fields[]).map((parameter) => {
    const values = scalarFields(parameter)
    if (parameter.in === 'body') {
      const schema = schemaMessage(parameter.schema as Fields)
      return { parameter: { body_parameter: { ...values, schema } } }
    }
    const fieldName = `${parameter.in}_parameter_sub_schema`
    return { parameter: { non_body_parameter: { [fieldName]: values } } }
  })
}

function schemaMessage(schema: Fields): Fields {
  const { $ref, type, items, properties, additionalProperties } = schema
  const message = scalarFields(schema)
  delete message.type
  delete message.$ref
  if ($ref !== undefined) message._ref = $ref
  if (type !== undefined) message.type = { value: [type] }
  if (items !== undefined) message.items = { schema: [schemaMessage(items as Fields)] }
  if (properties !== undefined) {
    message.properties = { additional_properties: namedValues(properties, schemaMessage) }
  }
  if (typeof additionalProperties === 'boolean') {
    message.additional_properties = { boolean: additionalProperties }
  } else if (additionalProperties !== undefined) {
    message.additional_properties = { schema: schemaMessage(additionalProperties as Fields) }
  }
  if (schema.default !== undefined) message.default = anyMessage(schema.default)
  message.required = schema.required
  message.enum = (schema.enum as readonly unknown[] | undefined)?.map(anyMessage)
  message.vendor_extension = extensions(schema)
  return message
}
