// The session's disks, the pods that wait for them, and their timers.
import type { PersistentVolume, PersistentVolumeClaim } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { maxWaitForUnmountSeconds } from '#engine/api/storage/attachments'
import {
  claimOfVolume,
  type StorageObjects,
  type StorageWait,
} from '#engine/explain/storage/storage-objects'
import { volumeWait } from '#engine/explain/storage/volume-wait'
import { SECOND } from '../../base/time'
import { pathOf, subjectOfPath } from '../../session/objects/object-path'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { derive } from '../../session/sources/derive'
import type { LabTimer } from '../kind'
import type { Countdown, VolumeWaitView } from '../pod/state'
import { claimPhaseView, claimView, type DiskView, unclaimedVolumeView } from './disk-view'
import { canExplainStorage, podsWithClaimsOf, storageObjectsOf } from './storage-index'

/** A claim, or a volume without one. */
export interface DiskItem extends DiskView {
  /** The API path of `object`. */
  readonly path: string
  readonly object: PersistentVolumeClaim | PersistentVolume
  /** The name that the page shows. A provisioned volume keeps the name of its deleted claim. */
  readonly name: string
  /** The capacity, or the requested size of a Pending claim. */
  readonly size: string
  /** The name of the PersistentVolume. Undefined for a Pending claim. */
  readonly volume: string | undefined
  /** The ID of the disk at the storage backend. Undefined unless the volume is a CSI volume. */
  readonly handle: string | undefined
  /** The keys of the pods that refer to the claim. */
  readonly pods: readonly string[]
}

function claimDisk(
  claim: PersistentVolumeClaim,
  objects: StorageObjects,
  view: DiskView,
): DiskItem {
  const { metadata, spec, status } = claim
  const keyOfName = (name: string) => `${metadata.namespace}/${name}`
  return {
    ...view,
    path: pathOf(claim),
    object: claim,
    name: metadata.name,
    size: String(status?.capacity?.storage ?? spec.resources?.requests?.storage ?? ''),
    volume: status?.phase === 'Bound' ? spec.volumeName : undefined,
    handle: objects.volume(spec.volumeName ?? '')?.spec?.csi?.volumeHandle,
    pods: objects.podsOf(keyOfName(metadata.name)).map((pod) => keyOfName(pod.metadata.name)),
  }
}

function volumeDisk(volume: PersistentVolume, objects: StorageObjects): DiskItem {
  const { metadata, spec } = volume
  const isGeneratedName = metadata.name === `pvc-${spec?.claimRef?.uid}`
  return {
    ...unclaimedVolumeView(volume, objects),
    path: pathOf(volume),
    object: volume,
    name: (isGeneratedName && spec?.claimRef?.name) || metadata.name,
    size: String(spec?.capacity?.storage ?? ''),
    volume: metadata.name,
    handle: spec?.csi?.volumeHandle,
    pods: [],
  }
}

/** Whether a volume has a claim, or is about to be bound to the claim that it was created for. */
function isClaimed(volume: PersistentVolume, objects: StorageObjects): boolean {
  const { namespace, name, uid } = volume.spec?.claimRef ?? {}
  const claim = objects.claim(`${namespace}/${name}`)
  if (claim && !claim.spec.volumeName && claim.metadata.uid === uid) return true
  return claimOfVolume(volume, objects) !== undefined
}

/** The session's claims, followed by its volumes without a claim. */
export const disksOf = perSession((session) => {
  const { persistentVolumeClaims: claims, persistentVolumes: volumes } = session.cluster
  const storage = storageObjectsOf(session)
  return derive<readonly DiskItem[]>([storage], () => {
    const objects = storage.get()
    const viewOf = (claim: PersistentVolumeClaim) =>
      canExplainStorage(session, claim.metadata.namespace)
        ? claimView(claim, objects)
        : claimPhaseView(claim)
    const isUnclaimed = (volume: PersistentVolume) =>
      canExplainStorage(session, volume.spec?.claimRef?.namespace) && !isClaimed(volume, objects)
    const unclaimed = volumes.all().filter(isUnclaimed)
    return [
      ...claims.all().map((claim) => claimDisk(claim, objects, viewOf(claim))),
      ...unclaimed.map((volume) => volumeDisk(volume, objects)),
    ]
  })
})

/** Returns the disk of a claim or a volume. Undefined for other objects. */
export function diskOfObject(session: Session, object: KubeObject): DiskItem | undefined {
  const path = pathOf(object)
  const volume = object.kind === 'PersistentVolume' && object.metadata.name
  return disksOf(session)
    .get()
    .find((disk) => disk.path === path || disk.volume === volume)
}

function countdownOf({ forcedDetachAt }: StorageWait, epochMs: number): Countdown | undefined {
  if (forcedDetachAt === undefined) return undefined
  const endMs = epochMs + forcedDetachAt / 1000
  return { startMs: endMs - maxWaitForUnmountSeconds * 1000, endMs, label: 'Forced detach' }
}

/** What each pod that waits for a volume waits for, by the pod's key. */
export const volumeWaitsOf = perSession((session) => {
  const storage = storageObjectsOf(session)
  return derive<{ readonly [pod: string]: VolumeWaitView }>([storage], () => {
    const waits: { [pod: string]: VolumeWaitView } = {}
    for (const [key, pod] of podsWithClaimsOf(session).get()) {
      if (!canExplainStorage(session, pod.metadata.namespace)) continue
      const wait = volumeWait(pod, storage.get())
      if (!wait) continue
      waits[key] = { ...wait, countdown: countdownOf(wait, session.lab.get()?.epochMs ?? 0) }
    }
    return waits
  })
})

/** The timers of the disks that will be detached by force. */
export const detachTimersOf = perSession((session) => {
  const disks = disksOf(session)
  return derive([disks], () => disks.get().flatMap((disk) => detachTimerOf(disk) ?? []))
})

function detachTimerOf({ path, name, node, forcedDetachAt }: DiskItem): LabTimer | undefined {
  if (forcedDetachAt === undefined) return undefined
  return {
    id: `detach ${path} ${forcedDetachAt}`,
    subject: subjectOfPath(path),
    description: `the disk of ${name} is detached from ${node} by force`,
    startMicros: forcedDetachAt - maxWaitForUnmountSeconds * SECOND,
    endMicros: forcedDetachAt,
    latestMicros: forcedDetachAt + SECOND,
  }
}
