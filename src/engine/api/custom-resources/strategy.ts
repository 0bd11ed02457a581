// The strategy of a custom resource: apiextensions-apiserver's `customResourceStrategy` and
// `statusStrategy`.

import { goQuote } from '../../std/go-text'
import { jsonEqual } from '../../std/json-equal'
import { fieldOf } from '../../std/plain-object'
import { celModule } from '../cel/cel-module'
import { hasRules } from '../cel/rules/has-rules'
import type { CustomResourceSubresources, JSONSchemaProps } from '../generated/apiextensions-v1'
import { nameIsDNSSubdomain } from '../kinds/checks'
import { put } from '../kinds/copy-on-write'
import { allowAnyFinalizer, validateObjectMeta, validateObjectMetaUpdate } from '../kinds/metadata'
import { type KindStrategy, strategyOf } from '../kinds/strategy'
import { type FieldError, invalid } from '../machinery/field'
import type { KubeObject } from '../object'
import { defaultsLengthMax, withDefaults } from './defaulting'
import { embeddedResourceErrors } from './embedded-resources'
import { duplicateItemErrors } from './list-types'
import { replicasErrors, scaleStatusErrors } from './scale'
import { propertyOf } from './schema-parts'
import { rootField, validateValue } from './schema-validation'

/** One version of a CRD. */
export interface CustomVersion {
  readonly apiVersion: string
  readonly kind: string
  readonly namespaced: boolean
  readonly schema: JSONSchemaProps
  readonly subresources: CustomResourceSubresources
}

export function customResourceStrategy(version: CustomVersion): KindStrategy {
  const { schema, namespaced } = version
  const content = (object: KubeObject) => ({ ...object, metadata: undefined })
  const base = strategyOf<KubeObject>({
    namespaced,
    hasStatus: version.subresources.status !== undefined,
    hasGeneration: true,
    allowUnconditionalUpdate: false,
    defaults: (object) => withDefaults(schema, object) ?? object,
    generationChanged: (next, old) => !jsonEqual(content(next), content(old)),
  })
  return {
    ...base,
    prepareForStatusUpdate(next, old) {
      const metadata = put(old.metadata, 'managedFields', next.metadata.managedFields)
      const { status: _, ...rest } = old as KubeObject & { readonly status?: unknown }
      const status = fieldOf(next, 'status')
      const { resourceVersion } = next.metadata
      return {
        ...rest,
        metadata: put(metadata, 'resourceVersion', resourceVersion),
        ...(status === undefined ? undefined : { status }),
      }
    },
    validate: (object) => allowAnyFinalizer(validate(version, object, undefined)),
    validateUpdate: (next, old) => allowAnyFinalizer(validate(version, next, old)),
    validateStatusUpdate: (next, old) => validateStatus(version, next, old),
  }
}

function typeMetaErrors(version: CustomVersion, object: KubeObject): FieldError[] {
  return (['kind', 'apiVersion'] as const)
    .filter((field) => object[field] !== version[field])
    .map((field) => invalid(field, object[field] ?? '', `must be ${version[field]}`))
}

function validate(
  version: CustomVersion,
  object: KubeObject,
  old: KubeObject | undefined,
): readonly FieldError[] {
  const { schema, namespaced, subresources } = version
  const { scale } = subresources
  const head = typeMetaErrors(version, object)
  if (head.length > 0) return head
  if (old) validateObjectMetaUpdate(object.metadata, old.metadata, head)
  else validateObjectMeta(object.metadata, { namespaced, nameRule: nameIsDNSSubdomain }, head)
  if (withDefaults(schema, object) === undefined) {
    const detail = `the schema's defaults would add more than ${defaultsLengthMax} bytes`
    return [...head, invalid(rootField, '', detail)]
  }
  const errors = [
    ...head,
    ...validateValue(schema, { value: object, old }),
    ...(scale ? replicasErrors(object, scale.specReplicasPath) : []),
    ...(scale ? scaleStatusErrors(object, scale) : []),
    ...embeddedResourceErrors(schema, object),
    ...newDuplicateErrors(schema, object, old),
  ]
  return withRuleErrors(errors, { schema, object, old })
}

function validateStatus(
  version: CustomVersion,
  object: KubeObject,
  old: KubeObject,
): readonly FieldError[] {
  const { schema, subresources } = version
  const head: FieldError[] = []
  validateObjectMetaUpdate(object.metadata, old.metadata, head)
  const statusSchema = propertyOf(schema, 'status')
  const status = { value: fieldOf(object, 'status'), old: fieldOf(old, 'status'), field: 'status' }
  const errors = [
    ...head,
    ...(statusSchema && status.value !== undefined ? validateValue(statusSchema, status) : []),
    ...(subresources.scale ? scaleStatusErrors(object, subresources.scale) : []),
    ...newDuplicateErrors(schema, object, old),
  ]
  return withRuleErrors(errors, { schema, object, old })
}

/** An object that was stored with duplicate list items may keep them. */
function newDuplicateErrors(
  schema: JSONSchemaProps,
  object: KubeObject,
  old: KubeObject | undefined,
): readonly FieldError[] {
  const errors = duplicateItemErrors(schema, object)
  return errors.length > 0 && duplicateItemErrors(schema, old).length > 0 ? [] : errors
}

/** The errors that keep `x-kubernetes-validations` from running, since rules rely on the schema. */
const blockingErrors: ReadonlySet<string> = new Set([
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
])

function withRuleErrors(
  errors: readonly FieldError[],
  {
    schema,
    object,
    old,
  }: { schema: JSONSchemaProps; object: KubeObject; old: KubeObject | undefined },
): readonly FieldError[] {
  if (!hasRules(schema)) return errors
  if (!errors.some(({ type }) => blockingErrors.has(type))) {
    return [...errors, ...celModule.require().cel.evaluateRules(schema, object, old).errors]
  }
  const detail =
    'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation'
  return [...errors, invalid(rootField, null, detail)]
}

/** The warnings for a valid write. They include the rules that fail for an unchanged value. */
export function customResourceWarnings(
  schema: JSONSchemaProps,
  object: KubeObject,
  old: KubeObject | undefined,
): readonly string[] {
  const ratcheted =
    old && hasRules(schema)
      ? celModule.require().cel.evaluateRules(schema, object, old).warnings
      : []
  return [...ratcheted, ...finalizerWarnings(object, old)]
}

const standardFinalizers: ReadonlySet<string> = new Set([
  'orphan',
  'foregroundDeletion',
  'kubernetes',
])

/** Warns of added finalizers without a domain, which built-in kinds reject. */
function finalizerWarnings(object: KubeObject, old: KubeObject | undefined): string[] {
  const before = old?.metadata.finalizers ?? []
  return [...new Set(object.metadata.finalizers)]
    .filter(
      (name) => !before.includes(name) && !name.includes('/') && !standardFinalizers.has(name),
    )
    .sort()
    .map((name) => {
      const path = name.includes('.') ? ' including a path (/)' : ''
      const advice = `prefer a domain-qualified finalizer name${path} to avoid accidental conflicts with other finalizer writers`
      return `metadata.finalizers: ${goQuote(name)}: ${advice}`
    })
}
