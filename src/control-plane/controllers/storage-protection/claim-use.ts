import type { PersistentVolumeClaim, Pod, Volume } from '../../../api/generated/core-v1'
import { controllerOf } from '../../../api/object'

/** The claim that a volume stands for; one of an ephemeral volume is named after pod and volume. */
function claimOf(pod: Pod, volume: Volume): string | undefined {
  if (volume.ephemeral) return `${pod.metadata.name}-${volume.name}`
  return volume.persistentVolumeClaim?.claimName
}

/** Names of the claims in the pod's namespace that it refers to. */
export function claimsOf(pod: Pod): readonly string[] {
  return (pod.spec.volumes ?? []).flatMap((volume) => claimOf(pod, volume) ?? [])
}

/**
 * Whether the pod keeps a claim that is being deleted. It does so from when it is bound to a node
 * until it is gone, even after its end; an ephemeral volume goes when the kubelet has done with it.
 */
export function keepsClaim(pod: Pod, claim: PersistentVolumeClaim): boolean {
  if (!pod.spec.nodeName) return false
  const { deletionTimestamp, deletionGracePeriodSeconds, uid } = pod.metadata
  const isShutDown = deletionTimestamp !== undefined && deletionGracePeriodSeconds === 0
  return (pod.spec.volumes ?? []).some((volume) => {
    if (claimOf(pod, volume) !== claim.metadata.name) return false
    return !volume.ephemeral || (!isShutDown && controllerOf(claim)?.uid === uid)
  })
}
