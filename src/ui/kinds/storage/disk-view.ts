// Describes a claim together with its volume and attachments, which the stage draws as one disk.

import type { PersistentVolume, PersistentVolumeClaim } from '#engine/api/generated/core-v1'
import { compareQuantity, mustQuantity } from '#engine/api/machinery/quantity'
import { keyOf } from '#engine/api/object'
import { attachmentWait } from '#engine/explain/storage/attachment-wait'
import { claimWait } from '#engine/explain/storage/claim-wait'
import {
  allowsManyNodes,
  needsAttachment,
  podsOfAttachment,
  podsText,
  type StorageObjects,
  type StorageWait,
} from '#engine/explain/storage/storage-objects'
import { formatCount } from '../../base/words'
import type { Tone } from '../kind'
import { trueCondition } from '../objects/conditions'

export interface DiskView {
  readonly tone: Tone
  /** A few words for the disk's card: `Used by db-0`. */
  readonly brief: string
  readonly sentence: string
  readonly next: readonly string[]
  /** The one node that has the volume, or is getting it. Undefined if there is none, or several. */
  readonly node?: string | undefined
  /** True if the API reports the volume as attached to `node`, or a pod there needs no attachment. */
  readonly isAttached?: boolean
  /** When the volume is detached by force, in virtual microseconds. Undefined if no timer runs. */
  readonly forcedDetachAt?: number | undefined
}

function waitView({ brief, sentence, next, isBlocked, forcedDetachAt }: StorageWait): DiskView {
  return { tone: isBlocked ? 'amber' : 'blue', brief, sentence, next, forcedDetachAt }
}

export function claimView(claim: PersistentVolumeClaim, objects: StorageObjects): DiskView {
  const { metadata, spec, status } = claim
  if (status?.phase === 'Lost') {
    const sentence = `Its volume ${spec.volumeName} no longer exists, or is bound to another claim.`
    return { tone: 'red', brief: 'Lost', sentence, next: [] }
  }
  if (status?.phase !== 'Bound') return waitView(claimWait(claim, objects))
  const volume = objects.volume(spec.volumeName ?? '')
  if (!volume)
    return {
      tone: 'green',
      brief: 'Bound',
      sentence: `Its volume is ${spec.volumeName}.`,
      next: [],
    }
  const view = attachedView(volume, objects) ?? unattachedView(claim, volume, objects)
  if (view.tone === 'amber') return view
  if (metadata.deletionTimestamp) return { ...view, tone: 'grey', brief: 'Terminating' }
  return { ...view, ...expansionView(claim, view) }
}

/** Describes a claim by its phase alone, for a user who may not list its volume or its class. */
export function claimPhaseView({ metadata, status }: PersistentVolumeClaim): DiskView {
  if (metadata.deletionTimestamp)
    return { tone: 'grey', brief: 'Terminating', sentence: 'It is being deleted.', next: [] }
  const phase = status?.phase ?? 'Pending'
  const tone = phase === 'Bound' ? 'green' : phase === 'Lost' ? 'red' : 'amber'
  return { tone, brief: phase, sentence: `Its phase is ${phase}.`, next: [] }
}

/** Describes a volume that isn't bound to an existing claim. */
export function unclaimedVolumeView(volume: PersistentVolume, objects: StorageObjects): DiskView {
  const { spec, status } = volume
  const { node, isAttached, forcedDetachAt } = attachedView(volume, objects) ?? {}
  const place = { node, isAttached, forcedDetachAt }
  const claim = spec?.claimRef?.name
  if (status?.phase === 'Failed') {
    const sentence = status.message ?? "It couldn't be reclaimed."
    return { ...place, tone: 'red', brief: 'Failed', sentence, next: [] }
  }
  if (status?.phase !== 'Released') {
    const sentence = claim ? `It is reserved for claim ${claim}.` : 'No claim is bound to it.'
    const next = claim ? [] : ['It is bound to the next claim that it matches.']
    return { ...place, tone: 'grey', brief: status?.phase ?? 'Pending', sentence, next }
  }
  const policy = spec?.persistentVolumeReclaimPolicy
  const isKept = policy === 'Retain'
  const steps = {
    Retain: 'Its files are kept. Remove spec.claimRef to let another claim bind it.',
    Recycle: 'Its files are deleted, and it becomes Available.',
    Delete: 'The provisioner deletes the volume and its files, after it is detached.',
  }
  return {
    ...place,
    tone: isKept ? 'grey' : 'blue',
    brief: isKept ? 'Released, files kept' : 'Released',
    sentence: `Its claim ${claim} was deleted, and its reclaim policy is ${policy}.`,
    next: [steps[policy as keyof typeof steps] ?? steps.Retain],
  }
}

/** Undefined unless the volume has exactly one VolumeAttachment, or can only have one. */
function attachedView(volume: PersistentVolume, objects: StorageObjects): DiskView | undefined {
  const attachments = objects.attachmentsOf(volume.metadata.name)
  const attachment = attachments.find(({ status }) => status?.attached) ?? attachments[0]
  if (!attachment || (attachments.length > 1 && allowsManyNodes(volume))) return undefined
  const node = attachment.spec.nodeName
  const isAttached = attachment.status?.attached === true && !attachment.metadata.deletionTimestamp
  const wait = attachmentWait(attachment, objects)
  if (wait) return { ...waitView(wait), node, isAttached }
  const pods = podsOfAttachment(attachment, objects)
  if (pods.length === 0) {
    const sentence = `The disk is attached to ${node}, where no pod uses it.`
    const next = [`It is detached when the kubelet on ${node} has unmounted it.`]
    return { tone: 'blue', brief: 'Unmounting', sentence, next, node, isAttached }
  }
  const sentence = `The disk is attached to ${node}, and used by ${podsText(pods)}.`
  return { tone: 'green', brief: usedBy(pods), sentence, next: [], node, isAttached }
}

function usedBy(pods: Parameters<typeof podsText>[0]): string {
  return `Used by ${pods.length > 1 ? formatCount(pods.length, 'pod') : podsText(pods)}`
}

function unattachedView(
  claim: PersistentVolumeClaim,
  volume: PersistentVolume,
  objects: StorageObjects,
): DiskView {
  const pods = objects.podsOf(keyOf(claim)).filter(({ spec }) => spec.nodeName)
  const nodes = new Set(pods.map(({ spec }) => spec.nodeName))
  const isAttachable = needsAttachment(volume, objects)
  if (pods.length === 0) {
    const sentence = 'No pod on a node uses it. Its files are kept.'
    return { tone: 'grey', brief: isAttachable ? 'Not attached' : 'Not in use', sentence, next: [] }
  }
  if (isAttachable && objects.attachmentsOf(volume.metadata.name).length === 0) {
    const next = ['The attach/detach controller creates a VolumeAttachment.']
    return { tone: 'blue', brief: 'Not attached', sentence: "The disk isn't attached yet.", next }
  }
  const used = `It is used by ${podsText(pods)}`
  const isOnNode = !!(volume.spec?.hostPath ?? volume.spec?.local)
  if (isOnNode && nodes.size > 1) {
    const sentence = `${used}. It is a directory on each node, so their files differ.`
    return { tone: 'amber', brief: `Differs on ${nodes.size} nodes`, sentence, next: [] }
  }
  if (isOnNode) {
    const [node] = nodes
    const sentence = `${used}. It is a directory on ${node}, so its files can't move.`
    return { tone: 'green', brief: usedBy(pods), sentence, next: [], node, isAttached: true }
  }
  const brief = pods.length > 1 ? `Shared by ${pods.length} pods` : usedBy(pods)
  const sentence = `${used} on ${formatCount(nodes.size, 'node')}, over the network.`
  return { tone: 'green', brief, sentence, next: [] }
}

/** Describes an expansion in progress. Undefined if there is none. */
function expansionView(
  claim: PersistentVolumeClaim,
  view: DiskView,
): Partial<DiskView> | undefined {
  const size = claim.spec.resources?.requests?.storage
  const error =
    trueCondition(claim, 'ControllerResizeError') ?? trueCondition(claim, 'NodeResizeError')
  if (error) {
    const sentence = `It can't be expanded to ${size}. ${error.message ?? ''}`
    return { tone: 'amber', brief: "Can't expand", sentence }
  }
  const step = expansionStep(claim)
  if (!step) return undefined
  return { tone: 'blue', brief: `Expanding to ${size}`, next: [step, ...view.next] }
}

/** Returns what an expansion waits for. Undefined unless one is in progress. */
export function expansionStep(claim: PersistentVolumeClaim): string | undefined {
  const size = claim.spec.resources?.requests?.storage
  if (trueCondition(claim, 'FileSystemResizePending'))
    return `The kubelet grows the file system to ${size}, while a pod has it mounted.`
  return trueCondition(claim, 'Resizing') && `The CSI resizer grows the disk to ${size}.`
}

/** Returns the size that a claim really has. Undefined unless it asks for more. */
export function smallerCapacityOf({ spec, status }: PersistentVolumeClaim): string | undefined {
  const [wanted, actual] = [spec.resources?.requests?.storage, status?.capacity?.storage]
  if (wanted === undefined || actual === undefined) return undefined
  return compareQuantity(mustQuantity(actual), mustQuantity(wanted)) < 0 ? `${actual}` : undefined
}
