// Decodes the schemas under `items` and `additionalProperties`, which the generic decoder leaves as
// they were sent: the `UnmarshalJSON` of `JSONSchemaPropsOrArray` and `JSONSchemaPropsOrBool`.

import { type Fields, isPlainObject } from '../../../std/plain-object'
import type {
  CustomResourceDefinitionVersion,
  JSONSchemaProps,
} from '../../generated/apiextensions-v1'
import { mapItems } from '../../kinds/copy-on-write'
import { decodeValue } from '../../schema/decode-value'
import { typeOf } from '../../schema/schema'
import { mapFields, mapList } from '../schema-parts'

const schemaName = 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps'

/**
 * Drops the unknown fields of the nested schemas, silently as upstream. A schema with a field of
 * the wrong type stays as it is, for `nestedSchemaError` to report.
 */
export function decodeNestedSchemas(
  versions: readonly CustomResourceDefinitionVersion[],
): readonly CustomResourceDefinitionVersion[] {
  return mapItems(versions, (version) => {
    const before = version.schema?.openAPIV3Schema
    const openAPIV3Schema = before && (decodeChildren(before, []) as JSONSchemaProps)
    return openAPIV3Schema === before ? version : { ...version, schema: { openAPIV3Schema } }
  })
}

/** Go's error for the first nested schema with a field of the wrong type. Undefined if none has. */
export function nestedSchemaError(schema: JSONSchemaProps): string | undefined {
  const errors: string[] = []
  decodeChildren(schema, errors)
  return errors[0]
}

function decodeChildren(schema: unknown, errors: string[]): unknown {
  if (!isPlainObject(schema)) return schema
  const decodeChild = (child: unknown) => decodeChildren(child, errors)
  return mapFields(schema, (value, field) => {
    switch (field) {
      case 'properties':
        return mapFields(value as Fields, decodeChild)
      case 'allOf':
      case 'anyOf':
      case 'oneOf':
        return mapList(value as unknown[], decodeChild)
      case 'not':
        return decodeChild(value)
      case 'items':
      case 'additionalProperties':
        return decodeSchema(value, errors)
      default:
        return value
    }
  })
}

function decodeSchema(value: unknown, errors: string[]): unknown {
  if (typeof value === 'boolean' || Array.isArray(value)) return value
  const decoded = decodeValue(typeOf(schemaName), value)
  if (decoded.error === undefined) return decodeChildren(decoded.value, errors)
  errors.push(decoded.error)
  return value
}
