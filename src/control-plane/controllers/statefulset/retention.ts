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
const names =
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
  const ofSet = present.find(names(STATEFULSETS, set))
  const ofPod = present.find(names(PODS, pod))
  const isStale =
    (ofSet && ofSet.uid !== set.metadata.uid) || (ofPod && ofPod.uid !== pod.metadata.uid)
  if (isStale) return undefined
  const others = present.filter((owner) => owner !== ofSet && owner !== ofPod)
  const isRetained = whenScaled !== 'Delete' && whenDeleted !== 'Delete'
  const isForeign = !isRetained && others.some(({ controller }) => controller)
  const goesWithPod = !isForeign && whenScaled === 'Delete' && !isInRange(set, pod)
  const goesWithSet = !isForeign && whenDeleted === 'Delete' && !goesWithPod
  const isRight =
    Boolean(ofSet?.controller) === goesWithSet &&
    Boolean(ofPod?.controller) === goesWithPod &&
    Boolean(ofSet) === goesWithSet &&
    Boolean(ofPod) === goesWithPod
  if (isRight) return undefined
  return [
    ...others,
    ...(goesWithSet ? [controllerRef(STATEFULSETS, set)] : []),
    ...(goesWithPod ? [controllerRef(PODS, pod)] : []),
  ]
}

/**
 * Whether the PVC belongs to a pod that a scale-down removed. Such a PVC must be deleted before the
 * ordinal gets a new pod.
 */
export function isLeftBehind(set: StatefulSet, pod: string, claim: PersistentVolumeClaim): boolean {
  if (set.spec.persistentVolumeClaimRetentionPolicy?.whenScaled !== 'Delete') return false
  return claim.metadata.ownerReferences?.some(names(PODS, { metadata: { name: pod } })) ?? false
}
