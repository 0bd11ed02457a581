// Decides what the binder does with a volume: upstream's `syncVolume`.
import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/generated/core-v1'
import { hasAnnotation, storageAnnotations } from '../../../api/storage/claims'
import { hasVolumeMode } from '../../../api/storage/matching'

export type VolumePlan =
  | 'markAvailable'
  | 'markBound'
  /** The volume refers to a claim that doesn't refer to it yet. The claim's sync completes that. */
  | 'syncClaim'
  | 'reportModeMismatch'
  /** The claim is gone, or got another volume than the one that was provisioned for it. */
  | 'release'
  /** The claim got another volume. */
  | 'unbind'

/** `claim` is the claim with the name in the volume's `claimRef`. Undefined if there is none. */
export function planVolume(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim | undefined,
): VolumePlan {
  const { claimRef, persistentVolumeReclaimPolicy } = volume.spec
  if (!claimRef?.uid) return 'markAvailable'
  if (claim?.metadata.uid !== claimRef.uid) return 'release'
  if (!claim.spec.volumeName)
    return hasVolumeMode(volume, claim) ? 'syncClaim' : 'reportModeMismatch'
  if (claim.spec.volumeName === volume.metadata.name) return 'markBound'
  const isProvisioned = hasAnnotation(volume, storageAnnotations.provisionedBy)
  return isProvisioned && persistentVolumeReclaimPolicy === 'Delete' ? 'release' : 'unbind'
}

export function isReleased({ status }: PersistentVolume): boolean {
  return status?.phase === 'Released' || status?.phase === 'Failed'
}
