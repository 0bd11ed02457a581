import type { StatefulSet } from '../../../api/generated/apps-v1'
import type { PersistentVolumeClaim, Pod } from '../../../api/generated/core-v1'
import type { OwnerReference } from '../../../api/generated/meta-v1'
import { apiVersionOf, type KubeObject, type ResourceRef } from '../../../api/object'
import { PODS, STATEFULSETS } from '../../../api/resources'
import { controllerRef } from '../owners'
import { isInRange } from './plan'

/**
 * Returns a predicate for owner references that match the object by kind and name, regardless of
 * uid.
 */
const refersTo =
  (ref: ResourceRef, { metadata }: KubeObject) =>
  (owner: OwnerReference) =>
    owner.kind === ref.kind &&
    owner.apiVersion === apiVersionOf(ref) &&
    owner.name === metadata.name

/**
 * Returns the owner references that a pod's PVC needs under `persistentVolumeClaimRetentionPolicy`,
 * so that the garbage collector deletes it with the StatefulSet or with a scaled-down pod.
 * Undefined if they are already correct, or refer to an earlier set or pod of the same name. A PVC
 * that has another controller gets neither owner. Upstream's `updateClaimOwnerRefForSetAndPod`.
 */
export function ownersByPolicy(
  set: StatefulSet,
  pod: Pod,
  claim: PersistentVolumeClaim,
): readonly OwnerReference[] | undefined {
  const { whenScaled, whenDeleted } = set.spec.persistentVolumeClaimRetentionPolicy ?? {}
  const present = claim.metadata.ownerReferences ?? []
  const setRef = present.find(refersTo(STATEFULSETS, set))
  const podRef = present.find(refersTo(PODS, pod))
  const isStale =
    (setRef && setRef.uid !== set.metadata.uid) || (podRef && podRef.uid !== pod.metadata.uid)
  if (isStale) return undefined
  const others = present.filter((owner) => owner !== setRef && owner !== podRef)
  const isRetained = whenScaled !== 'Delete' && whenDeleted !== 'Delete'
  const hasOtherController = !isRetained && others.some(({ controller }) => controller)
  const isOwnedByPod = !hasOtherController && whenScaled === 'Delete' && !isInRange(set, pod)
  const isOwnedBySet = !hasOtherController && whenDeleted === 'Delete' && !isOwnedByPod
  const isUpToDate =
    Boolean(setRef?.controller) === isOwnedBySet &&
    Boolean(podRef?.controller) === isOwnedByPod &&
    Boolean(setRef) === isOwnedBySet &&
    Boolean(podRef) === isOwnedByPod
  if (isUpToDate) return undefined
  return [
    ...others,
    ...(isOwnedBySet ? [controllerRef(STATEFULSETS, set)] : []),
    ...(isOwnedByPod ? [controllerRef(PODS, pod)] : []),
  ]
}

/**
 * Whether the PVC belongs to a pod that a scale-down removed. Such a PVC must be deleted before the
 * ordinal gets a new pod.
 */
export function isClaimStale(set: StatefulSet, pod: string, claim: PersistentVolumeClaim): boolean {
  if (set.spec.persistentVolumeClaimRetentionPolicy?.whenScaled !== 'Delete') return false
  return claim.metadata.ownerReferences?.some(refersTo(PODS, { metadata: { name: pod } })) ?? false
}
