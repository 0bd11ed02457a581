import type { PersistentVolumeClaim } from '../../../api/generated/core-v1'
import type { StorageClass } from '../../../api/generated/storage-v1'
import { keyOf } from '../../../api/object'
import { PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES } from '../../../api/resources'
import { classNameOf, requestedBytes, storageAnnotations } from '../../../api/storage/claims'
import { csiErrorText } from '../../../client/csi-node'
import { changeCause } from '../../../client/decisions'
import { EventRecorder } from '../../../client/event-recorder'
import { ignoreNotFound, isAlreadyExists, isNotFound, syncError } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import type { BackendDisk } from '../backend/api'
import { retryDelays, type SidecarContext, workerCount } from './context'
import { cloneSource, needsPopulator, unsupportedFeature } from './data-source'
import { newVolume, volumeNameOf } from './new-volume'
import { chooseZone } from './topology'

const uidIndex = 'uid'
const { selectedNode, provisioner, betaProvisioner } = storageAnnotations

/** An attempt to create a disk. A failure has a `ProvisioningState` of the upstream library. */
type Attempt =
  | { readonly ok: true; readonly value: BackendDisk }
  | {
      readonly ok: false
      readonly message: string
      readonly state: 'Finished' | 'InBackground' | 'Reschedule' | 'NoChange'
    }

/**
 * Creates a disk and a PersistentVolume for each claim that the binder has assigned to the driver:
 * external-provisioner's `syncClaim`.
 */
export class DiskProvisioner {
  readonly recorder: EventRecorder
  readonly #context: SidecarContext
  readonly #queue: WorkQueue
  readonly #id: string
  /**
   * The claims whose disk may exist without a PersistentVolume, by uid. They are provisioned even
   * if the user deletes them, so that the disk gets a volume and is then deleted with it.
   */
  readonly #claimsInProgress = new Map<string, PersistentVolumeClaim>()
  /** The names of the created volumes that the informer has not received yet. */
  readonly #unobserved = new Set<string>()

  constructor(context: SidecarContext) {
    const { env, client, driver, identity, claims, volumes } = context
    this.#context = context
    this.#queue = new WorkQueue(env, retryDelays)
    this.recorder = new EventRecorder(env, client, `${driver.name}_${identity}`)
    this.#id = `${Math.floor(env.clock.wall() / 1000)}-${env.random.below(10_000)}-${driver.name}`
    const enqueue = ({ metadata, spec }: PersistentVolumeClaim) => {
      if (!spec.volumeName) this.#queue.add(metadata.uid ?? '')
    }
    claims.addIndex(uidIndex, ({ metadata }) => metadata.uid ?? '')
    claims.addHandler({ onAdd: enqueue, onUpdate: enqueue })
    volumes.addHandler({ onAdd: ({ metadata }) => void this.#unobserved.delete(metadata.name) })
  }

  start(): void {
    const { env, log, driver, identity } = this.#context
    startWorkers(env, this.#queue, workerCount, (uid) => this.#sync(uid))
    log.info('Started provisioner controller', { component: `${driver.name}_${identity}` })
  }

  *#sync(uid: string): Task<SyncResult> {
    const { claims, classes, volumes, driver } = this.#context
    const claim = this.#claimsInProgress.get(uid) ?? claims.byIndex(uidIndex, uid)[0]
    if (!claim || claim.spec.volumeName) return synced
    const { annotations = {} } = claim.metadata
    if ((annotations[provisioner] ?? annotations[betaProvisioner]) !== driver.name) return synced
    const name = volumeNameOf(claim)
    if (volumes.get(name) || this.#unobserved.has(name)) {
      this.#claimsInProgress.delete(uid)
      return synced
    }
    const storageClass = classes.get(classNameOf(claim))
    if (!storageClass) return syncError(`storageClass "${classNameOf(claim)}" not found`)
    const isDelayed = storageClass.volumeBindingMode === 'WaitForFirstConsumer'
    if (isDelayed && !annotations[selectedNode]) return synced
    if (storageClass.provisioner !== driver.name) return synced
    return yield* this.#provision(claim, storageClass)
  }

  *#provision(claim: PersistentVolumeClaim, storageClass: StorageClass): Task<SyncResult> {
    const { client, driver, log, volumes } = this.#context
    const { uid = '' } = claim.metadata
    const started = `External provisioner is provisioning volume for claim "${keyOf(claim)}"`
    this.recorder.event(claim, 'Normal', 'Provisioning', started)
    if (needsPopulator(claim)) {
      const message = 'Assuming an external populator will provision the volume'
      this.recorder.event(claim, 'Normal', 'Provisioning', message)
      return synced
    }
    this.#recordDecision(claim)
    const attempt = yield* this.#createDisk(claim, storageClass)
    if (!attempt.ok) return yield* this.#handleFailure(claim, attempt)
    this.#claimsInProgress.set(uid, claim)
    const name = volumeNameOf(claim)
    const disk = attempt.value
    const volume = newVolume(claim, { driver, storageClass, disk, provisionerId: this.#id })
    const created = yield* client.create(PERSISTENTVOLUMES, volume)
    if (!created.ok && !isAlreadyExists(created.error)) {
      log.error('Failed to save persistentvolume', { err: created.error.message, PV: name })
      return created
    }
    this.#claimsInProgress.delete(uid)
    if (!volumes.get(name)) this.#unobserved.add(name)
    log.info('Volume is provisioned', { PVC: keyOf(claim), PV: name, volumeHandle: disk.id })
    const succeeded = `Successfully provisioned volume ${name}`
    this.recorder.event(claim, 'Normal', 'ProvisioningSucceeded', succeeded)
    return synced
  }

  #recordDecision(claim: PersistentVolumeClaim): void {
    const { causes } = this.#context.env
    const node = claim.metadata.annotations?.[selectedNode]
    const key = node ? selectedNode : provisioner
    const value = claim.metadata.annotations?.[key]
    const cause = changeCause(causes, claim, (old) => old.metadata.annotations?.[key] !== value)
    const saw = `saw that the claim ${claim.metadata.name} needed a volume`
    causes.decide({ saw: node ? `${saw} for a pod on ${node}` : saw }, cause)
  }

  *#createDisk(claim: PersistentVolumeClaim, storageClass: StorageClass): Task<Attempt> {
    const unsupported = unsupportedFeature(claim)
    if (unsupported) return { ok: false, message: unsupported, state: 'Finished' }
    const source = cloneSource(this.#context, claim)
    if (!source.ok) return { ok: false, message: source.error.message, state: 'NoChange' }
    const zone = yield* chooseZone(this.#context, claim, storageClass)
    if (!zone.ok) {
      const message = `error generating accessibility requirements: ${zone.error.message}`
      return { ok: false, message, state: isNotFound(zone.error) ? 'Reschedule' : 'NoChange' }
    }
    const disk = {
      name: volumeNameOf(claim),
      claim: keyOf(claim),
      sizeBytes: requestedBytes(claim),
      zone: zone.value,
      sourceId: source.value?.spec.csi?.volumeHandle,
    }
    const created = yield* this.#context.service.createVolume(disk, claim.spec)
    if (created.ok) return created
    const message = csiErrorText(created)
    if (created.code === 'ResourceExhausted') return { ok: false, message, state: 'Reschedule' }
    const mayContinue = created.code === 'DeadlineExceeded' || created.code === 'Unavailable'
    return { ok: false, message, state: mayContinue ? 'InBackground' : 'Finished' }
  }

  /** Reports a failed attempt. If another node may do better, lets the scheduler choose again. */
  *#handleFailure(
    claim: PersistentVolumeClaim,
    { message, state }: Attempt & { ok: false },
  ): Task<SyncResult> {
    const { client, log } = this.#context
    const { uid = '', annotations: all = {} } = claim.metadata
    const err = `failed to provision volume with StorageClass "${classNameOf(claim)}": ${message}`
    this.recorder.event(claim, 'Warning', 'ProvisioningFailed', err)
    log.error('Error syncing claim', { err, PVC: keyOf(claim) })
    if (state === 'InBackground') this.#claimsInProgress.set(uid, claim)
    else if (state !== 'NoChange') this.#claimsInProgress.delete(uid)
    const { [selectedNode]: node, ...annotations } = all
    if (state !== 'Reschedule' || node === undefined) return syncError(err)
    const unselected = { ...claim, metadata: { ...claim.metadata, annotations } }
    return ignoreNotFound(yield* client.update(PERSISTENTVOLUMECLAIMS, unselected))
  }
}
