// Accessors for the nested schemas of a CRD's `JSONSchemaProps`.
import type { JSONSchemaProps } from '../../generated/apiextensions-v1'

/**
 * Narrows a field that may hold a schema, a boolean or an array. Undefined unless it is a schema.
 */
export function schemaOf(value: unknown): JSONSchemaProps | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined
  return value as JSONSchemaProps
}

export function itemsOf(schema: JSONSchemaProps): JSONSchemaProps | undefined {
  return schemaOf(schema.items)
}

export function propertiesOf(
  schema: JSONSchemaProps,
): readonly (readonly [name: string, schema: JSONSchemaProps])[] {
  const found: (readonly [string, JSONSchemaProps])[] = []
  for (const [name, value] of Object.entries(schema.properties ?? {})) {
    const property = schemaOf(value)
    if (property) found.push([name, property])
  }
  return found
}
