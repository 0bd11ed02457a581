import type { PersistentVolume } from '../../../api/generated/core-v1'
import { PERSISTENTVOLUMES } from '../../../api/resources'
import { storageAnnotations } from '../../../api/storage/claims'
import { csiErrorText } from '../../../client/csi-node'
import { changeCause } from '../../../client/decisions'
import type { EventRecorder } from '../../../client/event-recorder'
import { ignoreNotFound, syncError } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import {
  hasFinalizer,
  patchFinalizer,
  retryDelays,
  type SidecarContext,
  volumeIndex,
  workerCount,
} from './context'
import { provisionerFinalizer } from './new-volume'

type VolumeAction = 'addFinalizer' | 'removeFinalizer' | 'delete'

/** Decides what the provisioner does with one of its volumes. Undefined if nothing. */
function planVolume(volume: PersistentVolume): VolumeAction | undefined {
  const isProtected = hasFinalizer(volume, provisionerFinalizer)
  if (volume.spec.persistentVolumeReclaimPolicy !== 'Delete') {
    return isProtected ? 'removeFinalizer' : undefined
  }
  if (volume.metadata.deletionTimestamp && !isProtected) return undefined
  if (volume.status?.phase === 'Released') return 'delete'
  return volume.status?.phase === 'Bound' && !isProtected ? 'addFinalizer' : undefined
}

/**
 * Deletes the disk and the PersistentVolume of a deleted claim, if the reclaim policy is Delete:
 * external-provisioner's `syncVolume`.
 */
export class DiskDeleter {
  readonly #context: SidecarContext
  readonly #recorder: EventRecorder
  readonly #queue: WorkQueue

  constructor(context: SidecarContext, recorder: EventRecorder) {
    this.#context = context
    this.#recorder = recorder
    this.#queue = new WorkQueue(context.env, retryDelays)
    const enqueue = (volume: PersistentVolume) => {
      const { annotations, name } = volume.metadata
      const owner = annotations?.[storageAnnotations.provisionedBy] ?? volume.spec.csi?.driver
      if (owner === context.driver.name && planVolume(volume)) this.#queue.add(name)
    }
    context.volumes.addHandler({ onAdd: enqueue, onUpdate: enqueue })
  }

  start(): void {
    startWorkers(this.#context.env, this.#queue, workerCount, (name) => this.#sync(name))
  }

  *#sync(name: string): Task<SyncResult> {
    const volume = this.#context.volumes.get(name)
    const action = volume && planVolume(volume)
    if (!action) return synced
    if (action === 'delete') return yield* this.#delete(volume)
    return yield* this.#setFinalizer(volume, action === 'addFinalizer')
  }

  *#setFinalizer(volume: PersistentVolume, isPresent: boolean): Task<SyncResult> {
    const change = isPresent ? { add: provisionerFinalizer } : { remove: provisionerFinalizer }
    const { client } = this.#context
    return ignoreNotFound(yield* patchFinalizer(client, [PERSISTENTVOLUMES, volume], change))
  }

  *#delete(volume: PersistentVolume): Task<SyncResult> {
    const { env, client, log } = this.#context
    const { name } = volume.metadata
    const released = changeCause<PersistentVolume>(
      env.causes,
      volume,
      (old) => old.status?.phase !== 'Released',
    )
    env.causes.decide({ saw: 'saw a Released volume whose reclaim policy is Delete' }, released)
    const err = yield* this.#deleteDisk(volume)
    if (err) {
      log.error('Volume deletion failed', { err, PV: name })
      this.#recorder.event(volume, 'Warning', 'VolumeFailedDelete', err)
      return syncError(err)
    }
    log.info('Volume deleted', { PV: name })
    const deleted = ignoreNotFound(yield* client.delete(PERSISTENTVOLUMES, { name }))
    return deleted.ok ? yield* this.#setFinalizer(volume, false) : deleted
  }

  /** Returns an error message, or undefined on success. */
  *#deleteDisk(volume: PersistentVolume): Task<string | undefined> {
    const { attachments, service } = this.#context
    const { name } = volume.metadata
    if (!volume.spec.csi) return 'invalid CSI PV'
    const node = attachments.byIndex(volumeIndex, name)[0]?.spec.nodeName
    if (node) return `persistentvolume ${name} is still attached to node ${node}`
    const deleted = yield* service.deleteVolume(volume)
    return deleted.ok ? undefined : csiErrorText(deleted)
  }
}
