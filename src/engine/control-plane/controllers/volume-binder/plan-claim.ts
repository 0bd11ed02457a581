// Decides what the binder does with a claim: upstream's `syncUnboundClaim` and `syncBoundClaim`.
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../../api/generated/core-v1'
import type { StorageClass } from '../../../api/generated/storage-v1'
import {
  capacityBytes,
  classNameOf,
  defaultClassOf,
  hasAnnotation,
  needsDefaultClass,
  requestedBytes,
  storageAnnotations,
} from '../../../api/storage/claims'
import {
  hasAccessModes,
  hasAttributesClass,
  hasVolumeMode,
  isReservedFor,
  matchingVolumes,
} from '../../../api/storage/matching'
import { isPodTerminal } from '../../../api/workloads/pod-phase'
import type { EventType } from '../../../client/event-recorder'
import { goQuote } from '../../../std/go-text'
import { findProvisioner, hostPathPlugin } from './volume-plugins'

export interface BinderEvent {
  readonly type: EventType
  readonly reason: string
  readonly message: string
}

export type ClaimPlan =
  | { readonly type: 'bind'; readonly volume: PersistentVolume }
  | { readonly type: 'setDefaultClass'; readonly name: string }
  | { readonly type: 'provision'; readonly provisioner: string; readonly event: BinderEvent }
  /** The claim stays Pending. `event` is undefined while the volume that it names is missing. */
  | { readonly type: 'wait'; readonly event?: BinderEvent }
  | { readonly type: 'markLost'; readonly event: BinderEvent }

/** The objects on which the plan for a claim depends. */
export interface ClaimView {
  /** The volume in the claim's `volumeName`. Undefined if it names none, or a missing one. */
  readonly volume: PersistentVolume | undefined
  /** Returns at least the volumes that are free or reserved for the claim. */
  candidates(): readonly PersistentVolume[]
  classes(): readonly StorageClass[]
  /** Returns the pods that refer to the claim. */
  pods(): readonly Pod[]
}

export const normal = (reason: string, message: string): BinderEvent => ({
  type: 'Normal',
  reason,
  message,
})
export const warning = (reason: string, message: string): BinderEvent => ({
  type: 'Warning',
  reason,
  message,
})

export function planClaim(claim: PersistentVolumeClaim, view: ClaimView): ClaimPlan {
  if (hasAnnotation(claim, storageAnnotations.bindCompleted)) return planBound(claim, view.volume)
  return claim.spec.volumeName ? planPreBound(claim, view.volume) : planUnbound(claim, view)
}

function planBound(claim: PersistentVolumeClaim, volume: PersistentVolume | undefined): ClaimPlan {
  if (!volume) {
    const lost = claim.spec.volumeName ? 'its' : 'reference to'
    const message = `Bound claim has lost ${lost} PersistentVolume. Data on the volume is lost!`
    return { type: 'markLost', event: warning('ClaimLost', message) }
  }
  const { claimRef } = volume.spec
  if (!claimRef || claimRef.uid === claim.metadata.uid) return { type: 'bind', volume }
  const message = 'Two claims are bound to the same volume, this one is bound incorrectly'
  return { type: 'markLost', event: warning('ClaimMisbound', message) }
}

function planPreBound(
  claim: PersistentVolumeClaim,
  volume: PersistentVolume | undefined,
): ClaimPlan {
  if (!volume) return { type: 'wait' }
  if (isReservedFor(volume, claim)) return { type: 'bind', volume }
  const name = goQuote(volume.metadata.name)
  if (volume.spec.claimRef) {
    const message = `volume ${name} already bound to a different claim.`
    return { type: 'wait', event: warning('FailedBinding', message) }
  }
  const mismatch = findMismatch(volume, claim)
  if (mismatch === undefined) return { type: 'bind', volume }
  const message = `Cannot bind to requested volume ${name}: ${mismatch}`
  return { type: 'wait', event: warning('VolumeMismatch', message) }
}

/** Returns why a claim can't have the free volume that it names. Undefined if it can. */
function findMismatch(volume: PersistentVolume, claim: PersistentVolumeClaim): string | undefined {
  const { name, deletionTimestamp } = volume.metadata
  if (deletionTimestamp) return `the volume is marked for deletion ${goQuote(name)}`
  if (capacityBytes(volume) < requestedBytes(claim)) return 'requested PV is too small'
  if (classNameOf(volume) !== classNameOf(claim)) return 'storageClassName does not match'
  if (!hasAttributesClass(volume, claim)) return 'volumeAttributesClassName does not match'
  if (!hasVolumeMode(volume, claim)) return 'incompatible volumeMode'
  return hasAccessModes(volume, claim) ? undefined : 'incompatible accessMode'
}

function planUnbound(claim: PersistentVolumeClaim, view: ClaimView): ClaimPlan {
  const className = classNameOf(claim)
  const classes = view.classes()
  const storageClass = classes.find(({ metadata }) => metadata.name === className)
  const isDelayed = storageClass?.volumeBindingMode === 'WaitForFirstConsumer'
  // With delayed binding, the scheduler chooses among the free volumes.
  const candidates = view.candidates().filter(({ spec }) => !isDelayed || spec.claimRef)
  const volume = withFewestAccessModes(matchingVolumes(claim, candidates))
  if (volume) return { type: 'bind', volume }
  const defaultClass = needsDefaultClass(claim) ? defaultClassOf(classes) : undefined
  if (defaultClass) return { type: 'setDefaultClass', name: defaultClass.metadata.name }
  if (isDelayed && !hasAnnotation(claim, storageAnnotations.selectedNode)) {
    return { type: 'wait', event: consumerEvent(view.pods()) }
  }
  if (storageClass) return planProvisioning(storageClass)
  if (className !== '') {
    const message = `storageclass.storage.k8s.io ${goQuote(className)} not found`
    return { type: 'wait', event: warning('ProvisioningFailed', message) }
  }
  const message = 'no persistent volumes available for this claim and no storage class is set'
  return { type: 'wait', event: normal('FailedBinding', message) }
}

/** The binder prefers a larger volume to one with access modes that the claim doesn't need. */
function withFewestAccessModes(volumes: readonly PersistentVolume[]): PersistentVolume | undefined {
  const countModes = ({ spec }: PersistentVolume) => new Set(spec.accessModes).size
  return [...volumes].sort((a, b) => countModes(a) - countModes(b))[0]
}

function consumerEvent(pods: readonly Pod[]): BinderEvent {
  const names = pods
    .filter((pod) => !pod.spec.nodeName && !isPodTerminal(pod))
    .map(({ metadata }) => metadata.name)
  if (names.length === 0) {
    return normal('WaitForFirstConsumer', 'waiting for first consumer to be created before binding')
  }
  const subject = `${names.length > 1 ? 'pods' : 'pod'} ${names.join(',')}`
  return normal('WaitForPodScheduled', `waiting for ${subject} to be scheduled`)
}

function planProvisioning(storageClass: StorageClass): ClaimPlan {
  const { provisioner } = storageClass
  if (provisioner === hostPathPlugin) {
    const message = `Failed to create provisioner: provisioning in volume plugin ${goQuote(provisioner)} is disabled`
    return { type: 'provision', provisioner, event: warning('ProvisioningFailed', message) }
  }
  const found = findProvisioner(provisioner)
  if ('error' in found) return { type: 'wait', event: warning('ProvisioningFailed', found.error) }
  const event = normal(
    'ExternalProvisioning',
    `Waiting for a volume to be created either by the external provisioner '${found.external}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`,
  )
  return { type: 'provision', provisioner: found.external, event }
}
