import type { PersistentVolumeClaim, Pod, Volume } from '../../../api/generated/core-v1'
import { nodeMatchesTerm } from '../../../api/machinery/node-selector'
import type { ClusterInfo, Rejection, SchedulerPlugin } from '../framework'

const bindCompleted = 'pv.kubernetes.io/bind-completed'
const betaStorageClass = 'volume.beta.kubernetes.io/storage-class'
const nodeConflictReason = "node(s) didn't match PersistentVolume's node affinity"
const bindConflictReason = "node(s) didn't find available persistent volumes to bind"

interface ClaimReference {
  readonly name: string
  /** Whether the claim is created for this pod from a generic ephemeral volume's template. */
  readonly ephemeral: boolean
}

function claimReferenceOf(pod: Pod, volume: Volume): ClaimReference | undefined {
  const { persistentVolumeClaim, ephemeral, name } = volume
  if (persistentVolumeClaim) return { name: persistentVolumeClaim.claimName, ephemeral: false }
  return ephemeral ? { name: `${pod.metadata.name}-${name}`, ephemeral: true } : undefined
}

/**
 * Returns the error for a claim that is missing, lost or being deleted. Undefined if the claim is
 * usable.
 */
function claimError(
  reference: ClaimReference,
  claim: PersistentVolumeClaim | undefined,
): string | undefined {
  const claimLabel = `persistentvolumeclaim "${reference.name}"`
  if (!claim) {
    if (!reference.ephemeral) return `${claimLabel} not found`
    return `waiting for ephemeral volume controller to create the ${claimLabel}`
  }
  if (claim.status?.phase === 'Lost') {
    return `${claimLabel} bound to non-existent persistentvolume "${claim.spec.volumeName ?? ''}"`
  }
  return claim.metadata.deletionTimestamp ? `${claimLabel} is being deleted` : undefined
}

function isBound({ spec, metadata }: PersistentVolumeClaim): boolean {
  return !!spec.volumeName && metadata.annotations?.[bindCompleted] !== undefined
}

function waitsForConsumer(
  { spec, metadata }: PersistentVolumeClaim,
  cluster: ClusterInfo,
): boolean {
  const name = metadata.annotations?.[betaStorageClass] ?? spec.storageClassName ?? ''
  const { volumeBindingMode } = cluster.listers.storageClasses.get(name) ?? {}
  return volumeBindingMode === 'WaitForFirstConsumer'
}

function rejectionOf(reasons: readonly string[]): Rejection {
  return { plugin: 'VolumeBinding', reasons, unresolvable: true }
}

/**
 * kube-scheduler's VolumeBinding plugin. Rejects a pod while a claim is missing, lost, being
 * deleted or awaiting immediate binding, and restricts the pod to nodes that match its bound
 * volumes' node affinity. Delayed binding is not implemented: a `WaitForFirstConsumer` claim keeps
 * the pod pending as if no volume were available.
 */
export const volumeBinding: SchedulerPlugin = {
  name: 'VolumeBinding',
  events: ['NodeAdd', 'NodeLabel', 'Storage'],
  filterStep({ pod }, cluster) {
    const { listers } = cluster
    const volumes: string[] = []
    let unbound = false
    let waiting = false
    for (const volume of pod.spec.volumes ?? []) {
      const reference = claimReferenceOf(pod, volume)
      if (!reference) continue
      const claim = listers.claims.get(`${pod.metadata.namespace ?? ''}/${reference.name}`)
      const error = claimError(reference, claim)
      if (error !== undefined || !claim) return { reason: error ?? '' }
      if (isBound(claim)) volumes.push(claim.spec.volumeName ?? '')
      else if (waitsForConsumer(claim, cluster)) waiting = true
      else unbound = true
    }
    if (unbound) return { reason: 'pod has unbound immediate PersistentVolumeClaims' }
    if (volumes.length === 0 && !waiting) return undefined
    const requirements = volumes.map(
      (name) => listers.volumes.get(name)?.spec.nodeAffinity?.required?.nodeSelectorTerms,
    )
    return {
      reject({ node }) {
        const reachable = requirements.every(
          (terms) => !terms || (node && terms.some((term) => nodeMatchesTerm(node, term))),
        )
        if (reachable && !waiting) return undefined
        return rejectionOf([
          ...(reachable ? [] : [nodeConflictReason]),
          ...(waiting ? [bindConflictReason] : []),
        ])
      },
    }
  },
}
