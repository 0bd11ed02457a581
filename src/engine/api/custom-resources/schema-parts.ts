// Accessors for the nested schemas of a CRD's `JSONSchemaProps`, and for the values they describe.

import { setOwn } from '../../std/json'
import type { Fields } from '../../std/plain-object'
import type { JSONSchemaProps } from '../generated/apiextensions-v1'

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

/** The schema of a field under `properties`. Undefined if the schema doesn't declare the field. */
export function propertyOf(schema: JSONSchemaProps, name: string): JSONSchemaProps | undefined {
  const { properties } = schema
  return properties && Object.hasOwn(properties, name) ? schemaOf(properties[name]) : undefined
}

/** The schema of an object's field: its property, or else `additionalProperties`. */
export function fieldSchemaOf(schema: JSONSchemaProps, name: string): JSONSchemaProps | undefined {
  return propertyOf(schema, name) ?? schemaOf(schema.additionalProperties)
}

/** Appends a field's name to a dotted path. The root's path is the empty string. */
export const childPath = (path: string, name: string): string =>
  path === '' ? name : `${path}.${name}`

/**
 * Maps the values of an object's fields, and drops a field for which `change` returns undefined.
 * Returns the same object if nothing changes.
 */
export function mapFields(
  fields: Fields,
  change: (value: unknown, name: string) => unknown,
): Fields {
  let out: { [field: string]: unknown } | undefined
  for (const name of Object.keys(fields)) {
    const before = fields[name]
    const after = before === undefined ? undefined : change(before, name)
    if (after === before) continue
    out ??= { ...fields }
    if (after === undefined) delete out[name]
    else setOwn(out, name, after)
  }
  return out ?? fields
}

/** Maps a list's items. Returns the same list if nothing changes. */
export function mapList(
  list: readonly unknown[],
  change: (item: unknown, index: number) => unknown,
): readonly unknown[] {
  const items = list.map(change)
  return items.every((item, i) => item === list[i]) ? list : items
}

/** Calls `visit` for a value and everything inside it that has a schema, parents first. */
export function walkValue(
  node: { readonly schema: JSONSchemaProps; readonly value: unknown; readonly path: string },
  visit: (schema: JSONSchemaProps, value: unknown, path: string) => void,
): void {
  const { schema, value, path } = node
  if (value === undefined) return
  visit(schema, value, path)
  if (typeof value !== 'object' || value === null) return
  if (Array.isArray(value)) {
    const items = itemsOf(schema)
    if (!items) return
    for (const [i, item] of value.entries()) {
      walkValue({ schema: items, value: item, path: `${path}[${i}]` }, visit)
    }
    return
  }
  for (const [name, field] of Object.entries(value)) {
    const inner = fieldSchemaOf(schema, name)
    if (!inner) continue
    const at = propertyOf(schema, name) ? childPath(path, name) : `${path}[${name}]`
    walkValue({ schema: inner, value: field, path: at }, visit)
  }
}

/** Returns a schema and all schemas nested in it, parents first. */
export function allSchemas(root: JSONSchemaProps): readonly JSONSchemaProps[] {
  const found = [root]
  for (const schema of found) {
    const { allOf = [], anyOf = [], oneOf = [], properties = {} } = schema
    const single = [schema.items, schema.additionalProperties, schema.not]
    for (const part of [single, Object.values(properties), allOf, anyOf, oneOf].flat()) {
      const nested = schemaOf(part)
      if (nested) found.push(nested)
    }
  }
  return found
}
