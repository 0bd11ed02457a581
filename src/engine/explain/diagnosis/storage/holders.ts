// Finds the pods that keep a deleted claim from going away, and the claim that has taken another claim's volume.

import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/generated/core-v1'
import { keyOf } from '../../../api/object'
import { hasAnnotation, storageAnnotations } from '../../../api/storage/claims'
import { isReservedFor, matchingVolumes } from '../../../api/storage/matching'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import type { DiagnosisContext } from '../context'
import { isOverdue } from '../pods/finalizers'
import { fieldSource, stuck } from '../verdict'

/** Finds the pods that keep a deleted claim. Finished pods count, and pods that are about to be removed don't. */
export function inUseVerdict(
  context: DiagnosisContext,
  claim: PersistentVolumeClaim,
): Verdict | undefined {
  const { objects } = context
  const { name, finalizers } = claim.metadata
  const pods = objects
    .podsOfClaim(keyOf(claim))
    .filter(
      (pod) => pod.spec.nodeName && (!pod.metadata.deletionTimestamp || isOverdue(context, pod)),
    )
    .map(({ metadata }) => metadata.name)
  if (!pods[0] || !finalizers?.includes('kubernetes.io/pvc-protection')) return undefined
  const volume = objects.get<PersistentVolume>('PersistentVolume', claim.spec.volumeName ?? '')
  const policy = volume?.spec.persistentVolumeReclaimPolicy
  // Without a provisioner, the deletion of a volume can fail.
  const isDeleted =
    policy === 'Delete' && volume && hasAnnotation(volume, storageAnnotations.provisionedBy)
  const reclaimPolicy = isDeleted || policy === 'Retain' ? policy : undefined
  return stuck({ type: 'claimInUse', claim: name, pods, reclaimPolicy })
}

/** Undefined unless a volume would fit an unbound claim, if another claim didn't have it. */
export function takenVolumeVerdict(
  { objects }: DiagnosisContext,
  claim: PersistentVolumeClaim,
): Verdict | undefined {
  const fitsIfFree = (volume: PersistentVolume) => {
    const spec = { ...volume.spec, claimRef: undefined }
    return matchingVolumes(claim, [{ ...volume, spec, status: { phase: 'Available' } }]).length > 0
  }
  const volume = objects
    .list<PersistentVolume>('PersistentVolume')
    .find((one) => one.spec.claimRef && !isReservedFor(one, claim) && fitsIfFree(one))
  const { namespace, name } = volume?.spec.claimRef ?? {}
  if (!volume || name === undefined) return undefined
  const holder = namespace === claim.metadata.namespace ? name : `${namespace}/${name}`
  const names = { claim: claim.metadata.name, volume: volume.metadata.name, holder }
  return stuck({ type: 'volumeTaken', ...names }, fieldSource(claim))
}
