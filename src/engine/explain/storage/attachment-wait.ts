// Explains what a VolumeAttachment waits for, from the rules of the attach/detach controller's
// `reconcile`.
import type { VolumeAttachment } from '../../api/generated/storage-v1'
import { isReady } from '../../api/machinery/conditions'
import { maxWaitForUnmountSeconds } from '../../api/storage/attachments'
import {
  blockedWait,
  normalWait,
  podsOfAttachment,
  podsText,
  type StorageObjects,
  type StorageWait,
} from './storage-objects'

/** Undefined if the volume is attached to a Ready node, and isn't being detached. */
export function attachmentWait(
  attachment: VolumeAttachment,
  objects: StorageObjects,
): StorageWait | undefined {
  const { metadata, spec, status } = attachment
  if (metadata.deletionTimestamp) return attacherWait(attachment, 'detach', objects)
  if (!status?.attached) return attacherWait(attachment, 'attach', objects)
  return isReady(objects.node(spec.nodeName)) ? undefined : lostNodeWait(attachment, objects)
}

function attacherWait(
  { spec, status }: VolumeAttachment,
  verb: 'attach' | 'detach',
  objects: StorageObjects,
): StorageWait {
  const isAttach = verb === 'attach'
  const where = `${isAttach ? 'to' : 'from'} ${spec.nodeName}`
  const failure = `The disk can't be ${verb}ed ${where}`
  if (objects.isDriverDown(spec.attacher)) {
    const sentence = `${failure}, because the attacher has no ready pod.`
    const next = `It is ${verb}ed when the CSI driver's controller runs again.`
    return blockedWait('Attacher is down', sentence, next)
  }
  const error = (isAttach ? status?.attachError : status?.detachError)?.message
  if (error) {
    const sentence = `${failure}. The attacher failed with “${error}”.`
    return blockedWait(`Can't ${verb}`, sentence, 'The attacher tries again, with back-off.')
  }
  if (!objects.driver(spec.attacher)) {
    const sentence = `${failure}, because the CSI driver ${spec.attacher} isn't installed.`
    return blockedWait('No attacher', sentence)
  }
  const sentence = `The CSI attacher is ${verb}ing the disk ${where}.`
  return isAttach
    ? normalWait('Attaching', sentence, `The kubelet on ${spec.nodeName} then mounts the disk.`)
    : normalWait('Detaching', sentence, 'The disk can then be attached to another node.')
}

function lostNodeWait(attachment: VolumeAttachment, objects: StorageObjects): StorageWait {
  const { nodeName } = attachment.spec
  const exists = objects.node(nodeName) !== undefined
  const pods = podsOfAttachment(attachment, objects)
  const brief = `Stuck on ${nodeName}`
  const sentence = `The disk is still attached to ${nodeName}, which is ${exists ? 'NotReady' : 'deleted'}.`
  const taint = exists
    ? [`If ${nodeName} is off, mark it out of service to free the disk now.`]
    : []
  if (pods.length === 0) {
    const wait = blockedWait(brief, `${sentence} Its kubelet hasn't reported an unmount.`, ...taint)
    return { ...wait, forcedDetachAt: objects.forcedDetachAt(attachment) }
  }
  const names = podsText(pods)
  return blockedWait(
    brief,
    `${sentence} ${names} may still be writing to it.`,
    `The disk stays attached until ${nodeName} is back, or the pod is removed from the API.`,
    ...taint,
    `If you force delete ${names} instead, the disk is detached ${maxWaitForUnmountSeconds / 60} min later by default.`,
  )
}
