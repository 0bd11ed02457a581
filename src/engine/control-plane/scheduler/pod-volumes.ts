// Finds volumes for a pod's claims on a node: `FindPodVolumes` of the scheduler's `volumeBinder`.
import type { Node, PersistentVolume, PersistentVolumeClaim } from '../../api/generated/core-v1'
import type { StorageClass } from '../../api/generated/storage-v1'
import { mustQuantity, quantityValue } from '../../api/machinery/quantity'
import { selectorMatches } from '../../api/machinery/selectors'
import { keyOf } from '../../api/object'
import {
  classNameOf,
  isClaimBound,
  noProvisioner,
  requestedBytes,
  storageAnnotations,
} from '../../api/storage/claims'
import { isAccessibleFrom, matchingVolumes } from '../../api/storage/matching'
import { capacitiesByClass, type SchedulerListers, volumesByClaim } from './listers'

/** An unbound claim of a class with `WaitForFirstConsumer`. */
interface DelayedClaim {
  readonly claim: PersistentVolumeClaim
  readonly storageClass: StorageClass
  /** The existing volumes that fit the claim on some node, best first. */
  readonly volumes: readonly PersistentVolume[]
}

/** A pod's claims by how they are bound: upstream's `PodVolumeClaims`. */
export interface PodClaims {
  /** The volume of each bound claim. Undefined if that volume doesn't exist. */
  readonly bound: readonly (PersistentVolume | undefined)[]
  /** From the smallest request, so that each claim gets the smallest volume that fits. */
  readonly delayed: readonly DelayedClaim[]
  /** Whether a claim is unbound that the binder binds without the scheduler. */
  readonly hasUnboundImmediate: boolean
}

/** How a pod's unbound claims get their volumes on one node. */
export interface VolumeBindings {
  readonly bindings: readonly {
    readonly claim: PersistentVolumeClaim
    readonly volume: PersistentVolume
  }[]
  readonly provisions: readonly PersistentVolumeClaim[]
}

export function classifyClaims(keys: readonly string[], listers: SchedulerListers): PodClaims {
  const bound: (PersistentVolume | undefined)[] = []
  const delayed: DelayedClaim[] = []
  let hasUnboundImmediate = false
  for (const claim of [...new Set(keys)].flatMap((key) => listers.claims.get(key) ?? [])) {
    const storageClass = listers.storageClasses.get(classNameOf(claim))
    const { volumeName } = claim.spec
    if (isClaimBound(claim)) bound.push(listers.volumes.get(volumeName ?? ''))
    else if (storageClass?.volumeBindingMode === 'WaitForFirstConsumer' && !volumeName) {
      const candidates = [keyOf(claim), '']
        .flatMap((key) => listers.volumes.byIndex(volumesByClaim, key))
        .filter((volume) => classNameOf(volume) === classNameOf(claim))
      delayed.push({ claim, storageClass, volumes: matchingVolumes(claim, candidates) })
    } else hasUnboundImmediate = true
  }
  delayed.sort((a, b) => requestedBytes(a.claim) - requestedBytes(b.claim))
  return { bound, delayed, hasUnboundImmediate }
}

/** Returns why a node can't use the volumes of the bound claims. Undefined if it can. */
export function findBoundConflict({ bound }: PodClaims, node: Node): string | undefined {
  for (const volume of bound) {
    if (!volume) return 'node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)'
    if (!isAccessibleFrom(volume, node))
      return "node(s) didn't match PersistentVolume's node affinity"
  }
  return undefined
}

const bindConflict = "node(s) didn't find available persistent volumes to bind"

/** Returns how the delayed claims get volumes on a node, or the reason why they can't. */
export function findPodVolumes(
  { delayed }: PodClaims,
  node: Node,
  listers: SchedulerListers,
): VolumeBindings | string {
  const bindings: VolumeBindings['bindings'][number][] = []
  const provisions: PersistentVolumeClaim[] = []
  const isUsable = (volume: PersistentVolume) =>
    isAccessibleFrom(volume, node) && !bindings.some((binding) => binding.volume === volume)
  for (const { claim, storageClass, volumes } of delayed) {
    const selected = claim.metadata.annotations?.[storageAnnotations.selectedNode]
    if (selected !== undefined && selected !== node.metadata.name) return bindConflict
    const volume = selected === undefined ? volumes.find(isUsable) : undefined
    if (volume) bindings.push({ claim, volume })
    else if (!canProvision(storageClass, node)) return bindConflict
    else if (hasCapacity(claim, node, listers)) provisions.push(claim)
    else return 'node(s) did not have enough free storage'
  }
  return { bindings, provisions }
}

function canProvision({ provisioner, allowedTopologies }: StorageClass, node: Node): boolean {
  if (provisioner === noProvisioner) return false
  const labels = node.metadata.labels ?? {}
  return (
    !allowedTopologies?.length ||
    allowedTopologies.some(
      ({ matchLabelExpressions: all = [] }) =>
        all.length > 0 && all.every(({ key, values }) => values.includes(labels[key] as string)),
    )
  )
}

/** Whether a CSIStorageCapacity has room for the claim, or its driver publishes no capacities. */
function hasCapacity(claim: PersistentVolumeClaim, node: Node, listers: SchedulerListers): boolean {
  const className = classNameOf(claim)
  const driver = listers.csiDrivers.get(listers.storageClasses.get(className)?.provisioner ?? '')
  if (!driver?.spec.storageCapacity) return true
  return listers.storageCapacities
    .byIndex(capacitiesByClass, className)
    .some(
      ({ nodeTopology, maximumVolumeSize, capacity = 0 }) =>
        quantityValue(mustQuantity(maximumVolumeSize ?? capacity)) >= requestedBytes(claim) &&
        !!nodeTopology &&
        selectorMatches(nodeTopology, node.metadata.labels),
    )
}
