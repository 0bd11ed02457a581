// Determines which PVCs a pod uses, as upstream's pkg/controller/volume/pvcprotection does.
import type { PersistentVolumeClaim, Pod } from '../../../api/generated/core-v1'
import { controllerOf } from '../../../api/object'
import { claimNameOf } from '../../../api/storage/claims'

/**
 * Whether the pod blocks a PVC's deletion. A pod does so from when it is bound to a node until it
 * is deleted, even in a terminal phase. The PVC of an ephemeral volume is released as soon as the
 * kubelet has shut the pod down.
 */
export function podUsesClaim(pod: Pod, claim: PersistentVolumeClaim): boolean {
  if (!pod.spec.nodeName) return false
  const { deletionTimestamp, deletionGracePeriodSeconds, uid } = pod.metadata
  const isShutDown = deletionTimestamp !== undefined && deletionGracePeriodSeconds === 0
  return (pod.spec.volumes ?? []).some((volume) => {
    if (claimNameOf(pod, volume) !== claim.metadata.name) return false
    return !volume.ephemeral || (!isShutDown && controllerOf(claim)?.uid === uid)
  })
}
