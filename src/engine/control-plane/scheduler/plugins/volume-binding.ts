import type { Node, PersistentVolumeClaim, Pod, Volume } from '../../../api/generated/core-v1'
import { claimNameOf, ephemeralOwnerError } from '../../../api/storage/claims'
import type { ClusterChange, SchedulerPlugin } from '../framework'
import type { Lister } from '../listers'
import type { PodInfo } from '../node-info'
import { classifyClaims, findBoundConflict, findPodVolumes } from '../pod-volumes'

/** Returns why the pod can't use the claim behind a volume. Undefined if it can, or has none. */
function claimError(
  pod: Pod,
  volume: Volume,
  claims: Lister<PersistentVolumeClaim>,
): string | undefined {
  const name = claimNameOf(pod, volume)
  if (name === undefined) return undefined
  const claim = claims.get(`${pod.metadata.namespace}/${name}`)
  const label = `persistentvolumeclaim "${name}"`
  if (!claim) {
    if (!volume.ephemeral) return `${label} not found`
    return `waiting for ephemeral volume controller to create the ${label}`
  }
  if (claim.status?.phase === 'Lost') {
    return `${label} bound to non-existent persistentvolume "${claim.spec.volumeName ?? ''}"`
  }
  if (claim.metadata.deletionTimestamp) return `${label} is being deleted`
  return volume.ephemeral && ephemeralOwnerError(pod, claim)
}

/** The queueing hint of the volume plugins: a change to another pod's claim can't help. */
export function storageHint({ claimKeys }: PodInfo, change: ClusterChange): boolean {
  return change.type !== 'Storage' || !change.claimKey || claimKeys.includes(change.claimKey)
}

/**
 * PreFilter and Filter of kube-scheduler's VolumeBinding plugin. A node passes if it can access the
 * volumes of the pod's bound claims, and if each claim with `WaitForFirstConsumer` can get a volume
 * there. `VolumeBinder` has Reserve and PreBind.
 */
export const volumeBinding: SchedulerPlugin = {
  name: 'VolumeBinding',
  events: ['NodeAdd', 'NodeLabel', 'Storage'],
  queueingHint: storageHint,
  filterStep({ pod, claimKeys }, { listers }) {
    if (claimKeys.length === 0) return undefined
    for (const volume of pod.spec.volumes ?? []) {
      const reason = claimError(pod, volume, listers.claims)
      if (reason !== undefined) return { reason }
    }
    const claims = classifyClaims(claimKeys, listers)
    if (claims.hasUnboundImmediate) {
      return { reason: 'pod has unbound immediate PersistentVolumeClaims' }
    }
    return {
      reject(info) {
        const node = info.node as Node
        const results = [findBoundConflict(claims, node), findPodVolumes(claims, node, listers)]
        const reasons = results.filter((result) => typeof result === 'string')
        if (reasons.length === 0) return undefined
        return { plugin: 'VolumeBinding', reasons, unresolvable: true }
      },
    }
  },
}
