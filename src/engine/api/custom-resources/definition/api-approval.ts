// The annotation that a CRD in one of Kubernetes' own groups needs: apiextensions-apiserver's
// `GetAPIApprovalState`.

import { goQuote } from '../../../std/go-text'
import type { CustomResourceDefinition } from '../../generated/apiextensions-v1'

export const approvalAnnotation = 'api-approved.kubernetes.io'

export interface Approval {
  readonly reason: `${'Missing' | 'Unapproved' | 'Approved' | 'Invalid'}Annotation`
  readonly message: string
}

/** Undefined for a CRD outside `k8s.io` and `kubernetes.io`, which needs no approval. */
export function approvalOf({ metadata, spec }: CustomResourceDefinition): Approval | undefined {
  if (!/(^|\.)(k8s|kubernetes)\.io$/.test(spec.group ?? '')) return undefined
  const value = metadata.annotations?.[approvalAnnotation]
  const rule = `protected groups must have approval annotation "${approvalAnnotation}"`
  const link = 'see https://github.com/kubernetes/enhancements/pull/1111'
  if (!value) return { reason: 'MissingAnnotation', message: `${rule}, ${link}` }
  if (value.startsWith('unapproved')) {
    return { reason: 'UnapprovedAnnotation', message: `not approved: ${goQuote(value)}` }
  }
  if (/^[a-z][a-z\d+.-]*:\/\/[^/\s]/i.test(value)) {
    return { reason: 'ApprovedAnnotation', message: `approved in ${value}` }
  }
  const message = `${rule} with either a URL or a reason starting with "unapproved", ${link}`
  return { reason: 'InvalidAnnotation', message }
}
