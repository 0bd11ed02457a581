// The conditions and the finalizer of a CRD: apiextensions-apiserver's `apihelpers`.
import type { CustomResourceDefinition } from '../../generated/apiextensions-v1'
import { findCondition } from '../../machinery/conditions'

/** Keeps a deleted CRD until the API server has deleted its custom resources. */
export const cleanupFinalizer = 'customresourcecleanup.apiextensions.k8s.io'

export interface DefinitionCondition {
  readonly type: string
  readonly status: string
  readonly reason: string
  readonly message: string
}

/** Sets a condition at the RFC 3339 time `now`. Returns the same object if it is already set. */
export function withCondition(
  crd: CustomResourceDefinition,
  condition: DefinitionCondition,
  now: string,
): CustomResourceDefinition {
  const { type, status, reason, message } = condition
  const before = findCondition(crd, type)
  const isSameStatus = before?.status === status
  if (isSameStatus && before.reason === reason && before.message === message) return crd
  const lastTransitionTime = (isSameStatus && before.lastTransitionTime) || now
  const after = { type, status, lastTransitionTime, reason, message }
  const all = crd.status.conditions ?? []
  const conditions = before ? all.map((one) => (one === before ? after : one)) : [...all, after]
  return { ...crd, status: { ...crd.status, conditions } }
}

/** Marks a CRD for deletion, as the first DELETE does. */
export function asTerminating(
  crd: CustomResourceDefinition,
  now: string,
): CustomResourceDefinition {
  const finalizers = [...new Set([...(crd.metadata.finalizers ?? []), cleanupFinalizer])]
  const metadata = { ...crd.metadata, deletionTimestamp: now, finalizers }
  const reason = 'InstanceDeletionPending'
  const message =
    'CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon'
  return withCondition(
    { ...crd, metadata },
    { type: 'Terminating', status: 'True', reason, message },
    now,
  )
}
