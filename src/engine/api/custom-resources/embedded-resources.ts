// Validates the objects under `x-kubernetes-embedded-resource`: apiextensions-apiserver's
// `objectmeta.Validate`.

import { isPlainObject } from '../../std/plain-object'
import type { JSONSchemaProps } from '../generated/apiextensions-v1'
import type { ObjectMeta } from '../generated/meta-v1'
import { nameIsPathSegment } from '../kinds/checks'
import { allowAnyFinalizer, validateObjectMeta } from '../kinds/metadata'
import { type FieldError, invalid, required } from '../machinery/field'
import { isDNS1035Label } from '../machinery/names'
import type { KubeObject } from '../object'
import { childPath, walkValue } from './schema-parts'

/** `value` must have been pruned, which gives its embedded metadata the right types. */
export function embeddedResourceErrors(schema: JSONSchemaProps, value: unknown): FieldError[] {
  const errors: FieldError[] = []
  walkValue({ schema, value, path: '' }, (inner, object, path) => {
    if (!inner['x-kubernetes-embedded-resource'] || !isPlainObject(object)) return
    for (const error of resourceErrors(object)) {
      errors.push({ ...error, field: childPath(path, error.field) })
    }
  })
  return errors
}

function resourceErrors({ apiVersion, kind, metadata }: Partial<KubeObject>): FieldError[] {
  const errors: FieldError[] = []
  for (const [field, value] of Object.entries({ apiVersion, kind })) {
    if (value === undefined) errors.push(required(field))
    else if (value === '') errors.push(invalid(field, value, 'must not be empty'))
  }
  if (apiVersion && apiVersion.split('/').length > 2) {
    errors.push(invalid('apiVersion', apiVersion, `unexpected GroupVersion string: ${apiVersion}`))
  }
  if (kind) errors.push(...kindErrors(kind, 'kind'))
  if (!metadata) return errors
  const named: ObjectMeta = { ...metadata, name: metadata.name || 'unnamed' }
  const rules = { namespaced: !!metadata.namespace, nameRule: nameIsPathSegment }
  validateObjectMeta(named, rules, errors)
  return allowAnyFinalizer(errors)
}

export function kindErrors(kind: string, field: string): FieldError[] {
  const messages = isDNS1035Label(kind.toLowerCase())
  const detail = `may have mixed case, but should otherwise match: ${messages.join(',')}`
  return messages.length === 0 ? [] : [invalid(field, kind, detail)]
}
