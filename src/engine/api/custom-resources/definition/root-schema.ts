// Validates one version's `openAPIV3Schema`: apiextensions-apiserver's
// `validateCustomResourceDefinitionValidation` and `defaulting.ValidateDefaults`.

import { withSortedKeys } from '../../../std/go-text'
import { celModule } from '../../cel/cel-module'
import { hasRules } from '../../cel/rules/has-rules'
import type { JSONSchemaProps } from '../../generated/apiextensions-v1'
import { type FieldError, forbidden, invalid, type Path } from '../../machinery/field'
import { prune } from '../pruning'
import { itemsOf, propertiesOf, propertyOf } from '../schema-parts'
import { validateValue } from '../schema-validation'
import { blocksStructuralChecks, validateSchema } from './openapi-schema'
import { validateStructure } from './structural-schema'

/** The fields that could tie `status` to the rest of the object, which is written separately. */
const forbiddenWithStatus = [
  'default',
  'enum',
  'maxProperties',
  'minProperties',
  'allOf',
  'oneOf',
  'anyOf',
  'not',
  'additionalProperties',
  'x-kubernetes-embedded-resource',
  'x-kubernetes-map-type',
] as const
const allowedWithStatus =
  '[Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf Required Items Properties ExternalDocs Example XPreserveUnknownFields XValidations]'

export function validateRootSchema(
  schema: JSONSchemaProps,
  { path, hasStatus }: { readonly path: Path; readonly hasStatus: boolean },
  errors: FieldError[],
): void {
  if (hasStatus) validateRootWithStatus(schema, path, errors)
  if (schema.nullable) {
    errors.push(forbidden(path.child('nullable'), 'nullable cannot be true at the root'))
  }
  const schemaErrors: FieldError[] = []
  validateSchema(schema, path, schemaErrors)
  const isConvertible = !blocksStructuralChecks(schemaErrors)
  const structural = isConvertible ? validateStructure(schema, path) : []
  const own = [
    ...(isConvertible && structural.length === 0 ? defaultErrors(schema, path) : structural),
    ...schemaErrors,
    ...rootMetadataErrors(schema, path),
  ]
  for (const error of own.length > 0 ? own : ruleErrors(schema, path)) errors.push(error)
}

function ruleErrors(schema: JSONSchemaProps, path: Path): readonly FieldError[] {
  return hasRules(schema) ? celModule.require().cel.validateSchemaRules(schema, path) : []
}

function validateRootWithStatus(schema: JSONSchemaProps, path: Path, errors: FieldError[]): void {
  const where = 'at the root of the schema if the status subresource is enabled'
  if (schema.type && schema.type !== 'object') {
    const detail = `only "object" is allowed as the type ${where}`
    errors.push(invalid(path.child('type'), schema.type, detail))
  } else if (forbiddenWithStatus.some((field) => schema[field] !== undefined)) {
    errors.push(
      invalid(
        path,
        withSortedKeys(schema),
        `only ${allowedWithStatus} fields are allowed ${where}`,
      ),
    )
  }
}

function rootMetadataErrors(schema: JSONSchemaProps, path: Path): FieldError[] {
  return ['apiVersion', 'kind', 'metadata'].flatMap((name) => {
    const property = propertyOf(schema, name)
    const paths = property ? defaultPaths(property, path.child('properties').key(name)) : []
    return paths.map((at) => forbidden(at, `must not be set in top-level ${name}`))
  })
}

const defaultPaths = (schema: JSONSchemaProps, path: Path): Path[] => [
  ...(schema.default === undefined ? [] : [path.child('default')]),
  ...propertiesOf(schema).flatMap(([name, inner]) =>
    defaultPaths(inner, path.child('properties').key(name)),
  ),
]

/** Validates each default of a structural schema against the schema that has it. */
function defaultErrors(schema: JSONSchemaProps, path: Path, isInMetadata = false): FieldError[] {
  const { default: value } = schema
  const isResource = schema['x-kubernetes-embedded-resource'] === true
  const own: FieldError[] = []
  if (value !== undefined) {
    const at = path.child('default')
    if (!isInMetadata && prune(schema, value, isResource).unknownFields.length > 0) {
      own.push(invalid(at, value, 'must not have unknown fields'))
    }
    own.push(...validateValue(schema, { value, field: at.toString() }))
  }
  const items = itemsOf(schema)
  return [
    ...own,
    ...(items ? defaultErrors(items, path.child('items'), isInMetadata) : []),
    ...propertiesOf(schema).flatMap(([name, property]) => {
      const isMetadata = isInMetadata || (isResource && name === 'metadata')
      return defaultErrors(property, path.child('properties').key(name), isMetadata)
    }),
  ]
}
