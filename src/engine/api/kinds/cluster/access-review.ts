import type { SubjectAccessReview } from '../../generated/authorization-v1'
import { type FieldError, invalid } from '../../machinery/field'

/**
 * Validates a SubjectAccessReview, or the local or self review that `kind` names. Upstream's
 * `pkg/apis/authorization/validation`.
 */
export function validateAccessReview(review: SubjectAccessReview, kind: string): FieldError[] {
  const { resourceAttributes: resource, nonResourceAttributes: url, user, groups } = review.spec
  const urlValue = url && { Path: url.path ?? '', Verb: url.verb ?? '' }
  const errors: FieldError[] = []
  if (resource && url) {
    const detail = 'cannot be specified in combination with resourceAttributes'
    errors.push(invalid('spec.nonResourceAttributes', urlValue, detail))
  }
  if (!resource && !url) {
    const detail = 'exactly one of nonResourceAttributes or resourceAttributes must be specified'
    errors.push(invalid('spec.resourceAttributes', null, detail))
  }
  if (kind !== 'SelfSubjectAccessReview' && !user && !groups?.length) {
    errors.push(invalid('spec.user', '', 'at least one of user or group must be specified'))
  }
  const isLocal = kind === 'LocalSubjectAccessReview'
  const { namespace, name, generateName, labels, annotations } = review.metadata
  if (name || generateName || Object.keys({ ...labels, ...annotations }).length > 0) {
    const detail = isLocal ? 'must be empty except for namespace' : 'must be empty'
    errors.push(invalid('metadata', review.metadata, detail))
  }
  if (isLocal && resource && resource.namespace !== namespace) {
    const path = 'spec.resourceAttributes.namespace'
    errors.push(invalid(path, resource.namespace ?? '', 'must match metadata.namespace'))
  }
  if (isLocal && url) {
    const detail = 'disallowed on this kind of request'
    errors.push(invalid('spec.nonResourceAttributes', urlValue, detail))
  }
  return errors
}
