import type { StatefulSet } from '../../../api/generated/apps-v1'
import type { PersistentVolumeClaim, Pod } from '../../../api/generated/core-v1'
import type { OwnerReference } from '../../../api/generated/meta-v1'
import { apiVersionOf, type KubeObject, type ResourceRef } from '../../../api/object'
import { PODS, STATEFULSETS } from '../../../api/resources'
import { controllerRef } from '../owners'
import { isInRange } from './plan'

/** Whether a reference names the object, be it this one or an earlier one of the name. */
const names =
  (ref: ResourceRef, { metadata }: KubeObject) =>
  (owner: OwnerReference) =>
    owner.kind === ref.kind &&
    owner.apiVersion === apiVersionOf(ref) &&
    owner.name === metadata.name

/**
 * The owners that a pod's claim must get for the set's persistentVolumeClaimRetentionPolicy: the garbage
 * collector deletes it with the set, or with a pod that scaling removes. Undefined when nothing is to
 * be changed, or when somebody else decides about the claim.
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

/** The claim belongs to a pod that scaling removed: it goes before the ordinal gets a new pod. */
export function isLeftBehind(set: StatefulSet, pod: string, claim: PersistentVolumeClaim): boolean {
  if (set.spec.persistentVolumeClaimRetentionPolicy?.whenScaled !== 'Delete') return false
  return claim.metadata.ownerReferences?.some(names(PODS, { metadata: { name: pod } })) ?? false
}
