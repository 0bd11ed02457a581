// Whether a finalizer holds a deleted object for longer than its controller needs.

import type { KubeObject } from '../../../api/object'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import { type Micros, minutes, seconds } from '../../../sim/time'
import type { DiagnosisContext } from '../context'
import { controlPlaneOf } from '../machines/control-plane'
import { fieldSource, stuck } from '../verdict'

/** The time that a kubelet gets to remove a pod after its grace period, and an operator to remove its finalizer. */
const removalTime = seconds(15)
/** The time that Kubernetes' own controllers get to remove a finalizer, which may take calls to a cloud. */
const cleanupTime = minutes(3)

/** Kubernetes removes these when other objects are gone, however long that takes. */
const dependentFinalizers = ['foregroundDeletion', 'orphan', 'kubernetes.io/pvc-protection']

/** Whether one of Kubernetes' own controllers removes a finalizer. */
export const isBuiltIn = (finalizer: string): boolean =>
  dependentFinalizers.includes(finalizer) || /(kubernetes|k8s)\.io\//.test(finalizer)

/** Whether a deleted object should be gone by now. A pod's timestamp includes its grace period. */
export function isOverdue(
  context: DiagnosisContext,
  { metadata: { deletionTimestamp } }: KubeObject,
  limit: Micros = removalTime,
): boolean {
  if (!deletionTimestamp || controlPlaneOf(context).api) return false
  const disturbedAt = context.machinery?.disturbedAt() ?? Number.NEGATIVE_INFINITY
  return context.now > Math.max(context.timeOf(deletionTimestamp), disturbedAt) + limit
}

/** Undefined unless a deleted object still has a finalizer that its controller should have removed by now. */
export function heldVerdict(context: DiagnosisContext, object: KubeObject): Verdict | undefined {
  const { name, finalizers = [] } = object.metadata
  const isLate = (finalizer: string) =>
    isBuiltIn(finalizer)
      ? isOverdue(context, object, cleanupTime) && !controlPlaneOf(context).controllers
      : isOverdue(context, object)
  const finalizer = finalizers.find((one) => !dependentFinalizers.includes(one) && isLate(one))
  if (finalizer === undefined) return undefined
  return stuck({ type: 'held', name, finalizer }, fieldSource(object, ['metadata', 'finalizers']))
}
