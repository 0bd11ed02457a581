// Explains which claim, volume or component keeps a pod from starting.
import type { PersistentVolume, Pod, Volume } from '../../api/generated/core-v1'
import type { VolumeAttachment } from '../../api/generated/storage-v1'
import { claimNameOf } from '../../api/storage/claims'
import { attachmentWait } from './attachment-wait'
import { claimWait, waitsForConsumer } from './claim-wait'
import {
  allowsManyNodes,
  blockedWait,
  needsAttachment,
  normalWait,
  podsOfAttachment,
  podsText,
  type StorageObjects,
  type StorageWait,
} from './storage-objects'

/** Returns the first problem among a pod's claims, or else the first normal step. Undefined if none waits. */
export function volumeWait(pod: Pod, objects: StorageObjects): StorageWait | undefined {
  if (!isBeforeFirstContainer(pod)) return undefined
  const waits = (pod.spec.volumes ?? []).flatMap((volume) => waitOf(pod, volume, objects) ?? [])
  return waits.find(({ isBlocked }) => isBlocked) ?? waits[0]
}

/** The kubelet mounts all volumes before it starts a container, so later trouble isn't a wait. */
function isBeforeFirstContainer({ metadata, status }: Pod): boolean {
  if (metadata.deletionTimestamp || status?.phase !== 'Pending') return false
  const containers = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])]
  return containers.every(({ state }) =>
    /^(ContainerCreating|PodInitializing)$/.test(state?.waiting?.reason ?? ''),
  )
}

function waitOf(pod: Pod, source: Volume, objects: StorageObjects): StorageWait | undefined {
  const name = claimNameOf(pod, source)
  if (name === undefined) return undefined
  const key = `${pod.metadata.namespace}/${name}`
  const claim = objects.claim(key)
  const { nodeName } = pod.spec
  if (!claim && source.ephemeral) {
    return normalWait('Creating claim', `The ephemeral volume controller creates claim ${name}.`)
  }
  if (!claim) {
    const next = `The pod can start after you create claim ${name}.`
    return blockedWait('Claim missing', `Claim ${name} doesn't exist.`, next)
  }
  if (claim.metadata.deletionTimestamp && !nodeName) {
    const sentence = `Claim ${name} is being deleted, so no new pod can use it.`
    return blockedWait('Claim is being deleted', sentence)
  }
  if (claim.status?.phase === 'Lost') {
    return blockedWait('Volume lost', `The volume of claim ${name} no longer exists.`)
  }
  if (claim.status?.phase !== 'Bound') {
    // The scheduler's own message explains why it finds no node.
    return !nodeName && waitsForConsumer(claim, objects) ? undefined : claimWait(claim, objects)
  }
  const volume = objects.volume(claim.spec.volumeName ?? '')
  if (nodeName) return volume && nodeWait(volume, nodeName, objects)
  const users = objects.podsOf(key).filter(({ spec }) => spec.nodeName)
  if (users.length === 0 || !claim.spec.accessModes?.includes('ReadWriteOncePod')) return undefined
  const sentence = `Claim ${name} is ReadWriteOncePod, and ${podsText(users)} uses it.`
  return blockedWait('Claim in use', sentence, `This pod is scheduled after that one is gone.`)
}

/** Returns what keeps a bound volume from being mounted on a node. Undefined if nothing is known. */
function nodeWait(
  volume: PersistentVolume,
  node: string,
  objects: StorageObjects,
): StorageWait | undefined {
  const driver = volume.spec?.csi?.driver
  if (driver === undefined) return undefined
  if (needsAttachment(volume, objects)) {
    const attachments = objects.attachmentsOf(volume.metadata.name)
    const own = attachments.find(({ spec }) => spec.nodeName === node)
    const [other] = own || allowsManyNodes(volume) ? [] : attachments
    if (other) return multiAttachWait(other, objects)
    if (!own) {
      const sentence = `The attach/detach controller hasn't requested the disk for ${node} yet.`
      return normalWait('Waiting for its disk', sentence)
    }
    if (!own.status?.attached || own.metadata.deletionTimestamp) return attachmentWait(own, objects)
  }
  if (!objects.isDriverDown(driver, node)) return undefined
  const sentence = `The disk can't be mounted, because the CSI node plugin on ${node} isn't ready.`
  return blockedWait('Node plugin is down', sentence, 'The kubelet tries again, with back-off.')
}

/** Explains the wait for a ReadWriteOnce volume that another node still has. */
function multiAttachWait(holder: VolumeAttachment, objects: StorageObjects): StorageWait {
  const { nodeName } = holder.spec
  const brief = `Disk is on ${nodeName}`
  const wait = attachmentWait(holder, objects)
  if (wait) return { ...wait, brief }
  const pods = podsOfAttachment(holder, objects)
  if (pods.every(({ metadata }) => metadata.deletionTimestamp)) {
    const sentence = `The disk is still attached to ${nodeName}, which has to unmount it first.`
    return normalWait(
      brief,
      sentence,
      "The disk is then detached, and attached to this pod's node.",
    )
  }
  return blockedWait(
    brief,
    `The disk is ReadWriteOnce, and attached to ${nodeName} for ${podsText(pods)} (Multi-Attach error).`,
    `The disk moves only when no pod on ${nodeName} uses it.`,
    'Use the Recreate strategy for updates, or a StatefulSet for a disk per pod.',
  )
}
