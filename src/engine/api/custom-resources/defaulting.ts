// Fills in the defaults of a CRD's schema: apiextensions-apiserver's `defaulting.Default`.

import { setOwn } from '../../std/json'
import { type Fields, fieldOf } from '../../std/plain-object'
import type { JSONSchemaProps } from '../generated/apiextensions-v1'
import { fieldSchemaOf, itemsOf, mapFields, mapList, propertiesOf } from './schema-parts'

/**
 * The most characters of JSON that defaults may add to one object, twice what etcd can store. A
 * list's default can have items with defaults of their own, so the growth can be exponential.
 */
export const defaultsLengthMax = 3 * 1024 * 1024

type Default = { readonly name: string; readonly value: unknown; readonly length: number }

/**
 * The defaults of an object schema's properties, keyed weakly by the schema. It keeps the work per
 * object independent of the number of properties without a default.
 */
const defaultsCache = new WeakMap<JSONSchemaProps, readonly Default[]>()

function propertyDefaults(schema: JSONSchemaProps): readonly Default[] {
  let defaults = defaultsCache.get(schema)
  if (!defaults) {
    defaults = propertiesOf(schema).flatMap(([name, { default: value }]) =>
      value === undefined ? [] : [{ name, value, length: JSON.stringify(value).length }],
    )
    defaultsCache.set(schema, defaults)
  }
  return defaults
}

/**
 * Returns a value with its defaults, which shares the unchanged parts. Undefined if the defaults
 * would exceed `defaultsLengthMax`.
 */
export function withDefaults<T>(schema: JSONSchemaProps, value: T): T | undefined {
  const budget = { remaining: defaultsLengthMax }
  const defaulted = fill(schema, value, budget)
  return budget.remaining < 0 ? undefined : (defaulted as T)
}

function fill(
  schema: JSONSchemaProps | undefined,
  input: unknown,
  budget: { remaining: number },
): unknown {
  if (!schema || budget.remaining < 0) return input
  let value = input
  if (value === null && !schema.nullable && schema.default !== undefined) {
    value = schema.default
    budget.remaining -= JSON.stringify(value).length
  }
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return mapList(value, (item) => fill(itemsOf(schema), item, budget))
  let completed: { [field: string]: unknown } | undefined
  for (const { name, value: fallback, length } of propertyDefaults(schema)) {
    if (fieldOf(value, name) !== undefined) continue
    completed ??= { ...value }
    setOwn(completed, name, fallback)
    budget.remaining -= name.length + length
  }
  return mapFields(completed ?? (value as Fields), (field, name) =>
    fill(fieldSchemaOf(schema, name), field, budget),
  )
}
