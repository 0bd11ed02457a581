// The lookups from which the page and the captions explain storage, and the functions that both use.
import type {
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
} from '../../api/generated/core-v1'
import type { CSIDriver, StorageClass, VolumeAttachment } from '../../api/generated/storage-v1'
import { keyOf } from '../../api/object'
import { formatCount, formatList } from '../../lab/explanations/words'
import type { Micros } from '../../sim/time'

/** Lookups in a cluster's objects. A lookup by name returns undefined if there is no such object. */
export interface StorageObjects {
  /** True for a real cluster, which may run provisioners that aren't CSI drivers, as kind and k3s do. */
  readonly mayHaveOtherProvisioners?: boolean
  claim(key: string): PersistentVolumeClaim | undefined
  volume(name: string): PersistentVolume | undefined
  storageClass(name: string): StorageClass | undefined
  driver(name: string): CSIDriver | undefined
  node(name: string): Node | undefined
  attachmentsOf(volume: string): readonly VolumeAttachment[]
  /** Returns the pods that refer to a claim and haven't finished. */
  podsOf(claimKey: string): readonly Pod[]
  /**
   * Whether a CSI driver has no ready controller pod or, if `node` is given, no ready plugin on that
   * node. False for a driver that the user installed, because its pods can't be identified.
   */
  isDriverDown(driver: string, node?: string): boolean
  /** Returns the pods of a node-local provisioner, which has no CSIDriver object. */
  provisionerPods?(provisioner: string): readonly Pod[]
  /** Returns the provisioner's latest error for a claim. Undefined if it has reported none. */
  provisioningError(claim: PersistentVolumeClaim): string | undefined
  /** Returns when a volume is detached from a node by force. Undefined if no such timer runs. */
  forcedDetachAt(attachment: VolumeAttachment): Micros | undefined
}

/** What a claim, a volume or a pod waits for. */
export interface StorageWait {
  /** A few words for a small card: `No default class`. */
  readonly brief: string
  readonly sentence: string
  /** What ends the wait, one sentence each. */
  readonly next: readonly string[]
  /** True if the wait is a problem, and false if it is a normal step. */
  readonly isBlocked: boolean
  /** When the volume is detached by force. Undefined if no such timer runs. */
  readonly forcedDetachAt?: Micros | undefined
}

export function normalWait(brief: string, sentence: string, ...next: string[]): StorageWait {
  return { brief, sentence, next, isBlocked: false }
}

export function blockedWait(brief: string, sentence: string, ...next: string[]): StorageWait {
  return { brief, sentence, next, isBlocked: true }
}

/** Whether a volume needs a VolumeAttachment. Without a CSIDriver object, a CSI volume does. */
export function needsAttachment({ spec }: PersistentVolume, objects: StorageObjects): boolean {
  return !!spec?.csi && objects.driver(spec.csi.driver)?.spec.attachRequired !== false
}

/** Whether several nodes may use a volume at once, as in upstream's `IsMultiAttachAllowed`. */
export function allowsManyNodes({ spec }: PersistentVolume): boolean {
  return spec?.accessModes?.some((mode) => mode.endsWith('Many')) ?? true
}

/** Returns the claim that is bound to a volume. Undefined if the volume is Available or Released. */
export function claimOfVolume(
  { metadata, spec }: PersistentVolume,
  objects: StorageObjects,
): PersistentVolumeClaim | undefined {
  const reference = spec?.claimRef
  const claim = reference && objects.claim(`${reference.namespace}/${reference.name}`)
  return claim?.spec.volumeName === metadata.name && claim.metadata.uid === reference?.uid
    ? claim
    : undefined
}

/** Returns the pods on an attachment's node that use its volume. */
export function podsOfAttachment(
  { spec }: VolumeAttachment,
  objects: StorageObjects,
): readonly Pod[] {
  const volume = objects.volume(spec.source.persistentVolumeName ?? '')
  const claim = volume && claimOfVolume(volume, objects)
  const pods = claim ? objects.podsOf(keyOf(claim)) : []
  return pods.filter((pod) => pod.spec.nodeName === spec.nodeName)
}

/** Names one or two pods, and counts more. */
export function podsText(pods: readonly Pod[]): string {
  return pods.length > 2
    ? formatCount(pods.length, 'pod')
    : formatList(pods.map(({ metadata }) => metadata.name))
}
