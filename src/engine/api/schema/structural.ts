// Defaulting and validation by a structural schema, as apiextensions-apiserver does for custom
// resources.

import { isPlainObject } from '../../std/plain-object'
import {
  type FieldError,
  invalid,
  notSupported,
  type Path,
  required,
  tooLong,
  tooMany,
} from '../machinery/field'
import type { DefinitionSchema, PropertySchema } from './openapi-types'
import { definition } from './schema'

function resolveRef(schema: PropertySchema): DefinitionSchema {
  if (schema.$ref === undefined) return schema
  return definition(schema.$ref.slice('#/definitions/'.length)) ?? {}
}

/** Fills in a schema's defaults for missing fields, recursively. Unchanged parts are shared. */
export function withSchemaDefaults<T>(schema: PropertySchema, value: T): T {
  if (Array.isArray(value)) {
    const items = value.map((item) => withSchemaDefaults(schema.items ?? {}, item))
    return items.every((item, i) => item === value[i]) ? value : (items as T)
  }
  const { properties } = resolveRef(schema)
  if (!isPlainObject(value) || !properties) return value
  let out: { [field: string]: unknown } | undefined
  for (const name of Object.keys(properties)) {
    const property = properties[name] as PropertySchema
    const before = value[name] ?? property.default
    const after = before === undefined ? undefined : withSchemaDefaults(property, before)
    if (after === value[name]) continue
    out ??= { ...value }
    out[name] = after
  }
  return (out ?? value) as T
}

/**
 * Validates a value against its schema, and appends the errors that a custom resource would get.
 */
export function validateAgainstSchema(
  schema: PropertySchema,
  value: unknown,
  path: Path,
  errors: FieldError[],
): void {
  if (Array.isArray(value)) {
    validateItemCount(schema, value, path, errors)
    value.forEach((item, i) => {
      validateAgainstSchema(schema.items ?? {}, item, path.index(i), errors)
    })
    return
  }
  if (!isPlainObject(value)) {
    validateScalar(schema, value, path, errors)
    return
  }
  const { properties = {}, required: requiredFields = [] } = resolveRef(schema)
  for (const name of requiredFields)
    if (value[name] === undefined) errors.push(required(path.child(name)))
  for (const name of Object.keys(value)) {
    const property = properties[name]
    if (property && value[name] !== undefined) {
      validateAgainstSchema(property, value[name], path.child(name), errors)
    }
  }
}

function validateItemCount(
  { minItems = 0, maxItems }: PropertySchema,
  value: readonly unknown[],
  path: Path,
  errors: FieldError[],
): void {
  const { length } = value
  if (length < minItems) {
    const detail = `${path} in body should have at least ${minItems} items`
    errors.push(invalid(path, length, detail))
  }
  if (maxItems === undefined || length <= maxItems) return
  errors.push(tooMany(path, length, maxItems))
}

function validateScalar(
  schema: PropertySchema,
  value: unknown,
  path: Path,
  errors: FieldError[],
): void {
  const { pattern, minimum, maximum, minLength = 0, maxLength } = schema
  const addInvalid = (detail: string) =>
    errors.push(invalid(path, value, `${path} in body ${detail}`))
  if (typeof value === 'number') {
    if (minimum !== undefined && value < minimum)
      addInvalid(`should be greater than or equal to ${minimum}`)
    if (maximum !== undefined && value > maximum)
      addInvalid(`should be less than or equal to ${maximum}`)
    return
  }
  if (typeof value !== 'string') return
  if (value.length < minLength) addInvalid(`should be at least ${minLength} chars long`)
  if (maxLength !== undefined && value.length > maxLength) errors.push(tooLong(path, maxLength))
  if (pattern !== undefined && !new RegExp(pattern).test(value))
    addInvalid(`should match '${pattern}'`)
  if (schema.enum && !schema.enum.includes(value)) {
    errors.push(notSupported(path, value, schema.enum))
  }
}
