import type { PersistentVolume } from '../../../api/generated/core-v1'
import type { VolumeAttachment } from '../../../api/generated/storage-v1'
import { formatTime } from '../../../api/machinery/time'
import { CSINODES, PERSISTENTVOLUMES, VOLUMEATTACHMENTS } from '../../../api/resources'
import { creationCause, deletionCause } from '../../../client/causes'
import { csiErrorText } from '../../../client/csi-node'
import type { Result } from '../../../client/request'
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

/** Keeps the node's id for the detach, because the node's CSINode may be gone by then. */
const nodeIdAnnotation = 'csi.alpha.kubernetes.io/node-id'

/**
 * Attaches a disk for each VolumeAttachment of the driver, and detaches it when the object is
 * deleted: external-attacher's `csiHandler`.
 */
export class Attacher {
  readonly #context: SidecarContext
  /** Keeps a VolumeAttachment, and its PersistentVolume, until the disk is detached. */
  readonly #finalizer: string
  readonly #attachmentQueue: WorkQueue
  readonly #volumeQueue: WorkQueue

  constructor(context: SidecarContext) {
    const { env, driver, attachments, volumes } = context
    this.#context = context
    this.#finalizer = `external-attacher/${driver.name.replaceAll('.', '-')}`
    this.#attachmentQueue = new WorkQueue(env, retryDelays)
    this.#volumeQueue = new WorkQueue(env, retryDelays)
    const enqueue = ({ metadata, spec }: VolumeAttachment) => {
      if (spec.attacher === driver.name) this.#attachmentQueue.add(metadata.name)
    }
    const enqueueVolume = (volume: PersistentVolume | undefined) => {
      if (volume?.metadata.deletionTimestamp) this.#volumeQueue.add(volume.metadata.name)
    }
    attachments.addHandler({
      onAdd: enqueue,
      // The attacher's own writes, such as a saved error, must not cut its backoff short.
      onUpdate: (attachment, old) => {
        if (isNewRequest(attachment, old)) enqueue(attachment)
      },
      onDelete: ({ spec }) => enqueueVolume(volumes.get(spec.source.persistentVolumeName ?? '')),
    })
    volumes.addHandler({ onAdd: enqueueVolume, onUpdate: enqueueVolume })
  }

  start(): void {
    const { env, log } = this.#context
    log.info('Starting CSI attacher')
    startWorkers(env, this.#attachmentQueue, workerCount, (name) => this.#syncAttachment(name))
    startWorkers(env, this.#volumeQueue, workerCount, (name) => this.#syncVolume(name))
  }

  *#syncAttachment(name: string): Task<SyncResult> {
    const { attachments, env, log } = this.#context
    const attachment = attachments.get(name)
    if (!attachment) return synced
    const isDeleted = attachment.metadata.deletionTimestamp !== undefined
    const isDone = isDeleted
      ? !hasFinalizer(attachment, this.#finalizer)
      : attachment.status?.attached
    if (isDone) return synced
    const fields = { VolumeAttachment: name, node: attachment.spec.nodeName }
    log.info(isDeleted ? 'Detaching' : 'Attaching', fields)
    const saw = `saw a ${isDeleted ? 'deleted' : 'new'} VolumeAttachment for ${fields.node}`
    env.causes.decide({ saw }, (isDeleted ? deletionCause : creationCause)(env.causes, attachment))
    const result = yield* isDeleted ? this.#detach(attachment) : this.#attach(attachment)
    if (result.ok) {
      log.info(isDeleted ? 'Detached' : 'Attached', fields)
      return synced
    }
    const { message } = result.error
    const err = `failed to ${isDeleted ? 'detach' : 'attach'}: ${message}`
    log.info('Error processing', { ...fields, err })
    const error = { time: formatTime(env.clock.wall()), message }
    yield* this.#patchStatus(attachment, { [isDeleted ? 'detachError' : 'attachError']: error })
    return result
  }

  *#attach(attachment: VolumeAttachment): Task<SyncResult> {
    const { client, service } = this.#context
    const found = this.#volumeOf(attachment)
    if (!found.ok) return found
    const volume = found.value
    if (volume.metadata.deletionTimestamp) {
      return syncError(`PersistentVolume "${volume.metadata.name}" is marked for deletion`)
    }
    if (!hasFinalizer(volume, this.#finalizer)) {
      const change = { add: this.#finalizer }
      const added = yield* patchFinalizer(client, [PERSISTENTVOLUMES, volume], change)
      if (!added.ok) {
        return syncError(`could not add PersistentVolume finalizer: ${added.error.message}`)
      }
    }
    const nodeId = yield* this.#findNodeId(attachment.spec.nodeName)
    if (!nodeId.ok) return nodeId
    // The finalizer must be stored first. Without it, a deletion would leave the disk attached.
    if (!hasFinalizer(attachment, this.#finalizer)) {
      const { name, uid } = attachment.metadata
      const annotations = { [nodeIdAnnotation]: nodeId.value }
      const patch = { metadata: { uid, annotations, finalizers: [this.#finalizer] } }
      const saved = yield* client.patch(VOLUMEATTACHMENTS, { name }, 'strategic-merge', patch)
      if (!saved.ok) return syncError(`could not save VolumeAttachment: ${saved.error.message}`)
    }
    const published = yield* service.controllerPublishVolume(volume, nodeId.value)
    if (!published.ok) return syncError(csiErrorText(published))
    const status = { attached: true, attachmentMetadata: published.value, attachError: null }
    return yield* this.#patchStatus(attachment, status)
  }

  *#detach(attachment: VolumeAttachment): Task<SyncResult> {
    const { client, service } = this.#context
    const volume = this.#volumeOf(attachment)
    if (!volume.ok) return volume
    const nodeId = attachment.metadata.annotations?.[nodeIdAnnotation] ?? attachment.spec.nodeName
    const unpublished = yield* service.controllerUnpublishVolume(volume.value, nodeId)
    if (!unpublished.ok) return syncError(csiErrorText(unpublished))
    const change = { remove: this.#finalizer }
    return ignoreNotFound(yield* patchFinalizer(client, [VOLUMEATTACHMENTS, attachment], change))
  }

  #volumeOf({ spec: { source } }: VolumeAttachment): Result<PersistentVolume> {
    const name = source.persistentVolumeName ?? ''
    const volume = this.#context.volumes.get(name)
    if (!volume) return syncError(`persistentvolume "${name}" not found`)
    if (!volume.spec.csi) return syncError('pv spec contained non-csi source that was not migrated')
    return { ok: true, value: volume }
  }

  *#findNodeId(name: string): Task<Result<string>> {
    const { client, driver } = this.#context
    const csiNode = yield* client.get(CSINODES, { name })
    if (!csiNode.ok) return csiNode
    const entry = csiNode.value.spec.drivers?.find((each) => each.name === driver.name)
    if (!entry) return syncError(`CSINode ${name} does not contain driver ${driver.name}`)
    return { ok: true, value: entry.nodeID }
  }

  /** Patches the status, unless a new VolumeAttachment has taken the name. */
  *#patchStatus({ metadata: { name, uid } }: VolumeAttachment, status: object): Task<SyncResult> {
    const target = { name, subresource: 'status' }
    const patch = { metadata: { uid }, status }
    const { client } = this.#context
    return ignoreNotFound(yield* client.patch(VOLUMEATTACHMENTS, target, 'merge', patch))
  }

  /** Removes the finalizer of a deleted PersistentVolume once it has no VolumeAttachment. */
  *#syncVolume(name: string): Task<SyncResult> {
    const { volumes, attachments, client, log } = this.#context
    const volume = volumes.get(name)
    if (!volume?.metadata.deletionTimestamp || !hasFinalizer(volume, this.#finalizer)) return synced
    if (attachments.byIndex(volumeIndex, name).length > 0) return synced
    const change = { remove: this.#finalizer }
    const removed = yield* patchFinalizer(client, [PERSISTENTVOLUMES, volume], change)
    if (removed.ok) log.info('Removed finalizer from PersistentVolume', { PersistentVolume: name })
    return ignoreNotFound(removed)
  }
}

/** Whether an update requests an attach or a detach that the old version did not. */
function isNewRequest({ metadata, status }: VolumeAttachment, old: VolumeAttachment): boolean {
  if (metadata.uid !== old.metadata.uid) return true
  if (metadata.deletionTimestamp !== old.metadata.deletionTimestamp) return true
  return old.status?.attached === true && !status?.attached
}
