// Which volume fits a claim. The binder and the scheduler share these rules, as they share
// `FindMatchingVolume` of k8s.io/component-helpers upstream.
import type { Node, PersistentVolume, PersistentVolumeClaim } from '../generated/core-v1'
import { selectorMatches } from '../machinery/selectors'
import { nodeMatchesTerm } from '../workloads/node-selector'
import {
  capacityBytes,
  classNameOf,
  requestedBytes,
  storageAnnotations,
  withAnnotations,
} from './claims'

/** Returns the `namespace/name` in a volume's `claimRef`. Empty if it has none. */
export function claimKeyOf({ spec: { claimRef } }: PersistentVolume): string {
  return claimRef ? `${claimRef.namespace ?? ''}/${claimRef.name ?? ''}` : ''
}

/** Whether a volume's `claimRef` names this claim, with the claim's uid or without a uid. */
export function isReservedFor(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  const { claimRef } = volume.spec
  const { namespace, name, uid } = claim.metadata
  if (claimRef?.name !== name || claimRef.namespace !== namespace) return false
  return !claimRef.uid || claimRef.uid === uid
}

/** Returns the volume with a `claimRef` to the claim, or the same object if it already has it. */
export function withClaimRef(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): PersistentVolume {
  const isReserved = isReservedFor(volume, claim)
  if (isReserved && volume.spec.claimRef?.uid) return volume
  const { namespace, name, uid, resourceVersion } = claim.metadata
  const kind = 'PersistentVolumeClaim'
  const claimRef = { kind, namespace, name, uid, apiVersion: 'v1', resourceVersion }
  const bound = { ...volume, spec: { ...volume.spec, claimRef } }
  if (isReserved) return bound
  return withAnnotations(bound, { [storageAnnotations.boundByController]: 'yes' })
}

export function hasAccessModes(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return (claim.spec.accessModes ?? []).every((mode) => volume.spec.accessModes?.includes(mode))
}

export function hasVolumeMode(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return volume.spec.volumeMode === claim.spec.volumeMode
}

export function hasAttributesClass(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): boolean {
  const [offered, wanted] = [volume, claim].map(({ spec }) => spec.volumeAttributesClassName ?? '')
  return offered === wanted
}

/** Whether a node matches a volume's node affinity. */
export function isAccessibleFrom({ spec }: PersistentVolume, node: Node): boolean {
  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms
  // Upstream's `CheckNodeAffinity` matches a node that has only labels, and skips `matchFields`.
  return (
    !terms || terms.some((term) => isFieldsOnly(term) || nodeMatchesTerm(node, labelsOnly(term)))
  )
}

type Term = Parameters<typeof nodeMatchesTerm>[1]
const isFieldsOnly = (term: Term) => !!term.matchFields?.length && !term.matchExpressions?.length
const labelsOnly = (term: Term): Term =>
  term.matchFields ? { matchExpressions: term.matchExpressions } : term

/**
 * Returns the volumes that a claim can be bound to, best first. A volume that is reserved for the
 * claim is the only result, and needs neither the claim's class nor its selector. Otherwise the
 * result has the Available volumes, from the smallest.
 */
export function matchingVolumes(
  claim: PersistentVolumeClaim,
  volumes: readonly PersistentVolume[],
): readonly PersistentVolume[] {
  const bytes = requestedBytes(claim)
  const usable = volumes.filter(
    (volume) =>
      !volume.metadata.deletionTimestamp &&
      capacityBytes(volume) >= bytes &&
      hasVolumeMode(volume, claim) &&
      hasAttributesClass(volume, claim) &&
      hasAccessModes(volume, claim),
  )
  const reserved = usable.find((volume) => isReservedFor(volume, claim))
  if (reserved) return [reserved]
  const { selector } = claim.spec
  const available = usable.filter(
    (volume) =>
      !volume.spec.claimRef &&
      volume.status?.phase === 'Available' &&
      classNameOf(volume) === classNameOf(claim) &&
      (!selector || selectorMatches(selector, volume.metadata.labels)),
  )
  return available.sort((a, b) => capacityBytes(a) - capacityBytes(b))
}
