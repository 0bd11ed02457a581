import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/generated/core-v1'
import type { StorageClass } from '../../../api/generated/storage-v1'
import { keyOf } from '../../../api/object'
import {
  PERSISTENTVOLUMECLAIMS,
  PERSISTENTVOLUMES,
  PODS,
  STORAGECLASSES,
} from '../../../api/resources'
import { storageAnnotations, withAnnotations } from '../../../api/storage/claims'
import { claimKeyOf, isReservedFor } from '../../../api/storage/matching'
import { isPodTerminal } from '../../../api/workloads/pod-phase'
import { versionCause } from '../../../client/causes'
import { explain, laterCause, withTrigger } from '../../../client/decisions'
import type { Reflector } from '../../../client/reflector'
import { ignoreNotFound, isNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import { type Micros, millis } from '../../../sim/time'
import { goQuote } from '../../../std/go-text'
import type { ControllerContext } from '../context'
import { PodsByClaim } from '../pods-by-claim'
import { BindingWriter } from './binding-writer'
import { type ClaimPlan, normal, planClaim, warning } from './plan-claim'
import { isReleased, planVolume } from './plan-volume'
import { recycle } from './recycler'
import { findDeleter } from './volume-plugins'

/**
 * Binds claims to volumes, asks external provisioners for new volumes, and reclaims the volumes of
 * deleted claims. Upstream's `PersistentVolumeController`.
 */
export function setUpVolumeBinder(context: ControllerContext): () => void {
  const binder = new VolumeBinder(context)
  return () => binder.run()
}

/** The name of the index of volumes by the key in their `claimRef`. */
const byClaim = 'claim'
/** The name of the index of claims by their `volumeName`. */
const byVolume = 'volume'

class VolumeBinder {
  readonly #context: ControllerContext
  readonly #writer: BindingWriter
  readonly #classes: Reflector<StorageClass>
  readonly #pods: PodsByClaim
  /** Has the keys of claims, which contain a slash, and of volumes. */
  readonly #queue: WorkQueue
  /** The names of the volumes whose recycler pod is running. */
  readonly #recycling = new Set<string>()
  #startedAt: Micros = 0

  constructor(context: ControllerContext) {
    this.#context = context
    this.#writer = new BindingWriter(context)
    this.#classes = context.informer(STORAGECLASSES).store
    this.#pods = new PodsByClaim(context.informer(PODS).store)
    const retryDelays = { first: millis(5), max: context.settings.volumeBinderSyncPeriod }
    this.#queue = new WorkQueue(context.env, retryDelays)
    const { volumes, claims } = this.#writer
    volumes.store.addIndex(byClaim, claimKeyOf)
    claims.store.addIndex(byVolume, ({ spec }) => spec.volumeName ?? '')
    const add = (object: PersistentVolume | PersistentVolumeClaim) => this.#queue.add(keyOf(object))
    const addClaimsOf = (volume: PersistentVolume) => {
      for (const claim of claims.byIndex(byVolume, volume.metadata.name)) {
        if (claim.status?.phase !== 'Pending') add(claim)
      }
    }
    const addVolumesOf = (claim: PersistentVolumeClaim) =>
      volumes.byIndex(byClaim, keyOf(claim)).forEach(add)
    volumes.store.addHandler({ onAdd: add, onUpdate: add })
    claims.store.addHandler({ onAdd: add, onUpdate: add })
    // Upstream finds these at its next resync of all objects. Here only waiting objects resync.
    volumes.store.addHandler({ onAdd: addClaimsOf, onUpdate: addClaimsOf, onDelete: addClaimsOf })
    claims.store.addHandler({ onUpdate: addVolumesOf, onDelete: addVolumesOf })
  }

  run(): void {
    const { env } = this.#context
    this.#startedAt = env.clock.monotonic()
    startWorkers(env, this.#queue, 1, (key) =>
      key.includes('/') ? this.#syncClaim(key) : this.#syncVolume(key),
    )
  }

  /** Returns the result that syncs an object again at the next `--pvclaimbinder-sync-period`. */
  #untilResync(): SyncResult {
    const { env, settings } = this.#context
    const period = settings.volumeBinderSyncPeriod
    return { ok: true, requeueAfter: period - ((env.clock.monotonic() - this.#startedAt) % period) }
  }

  *#syncClaim(key: string): Task<SyncResult> {
    const { claims, volumes } = this.#writer
    const claim = claims.get(key)
    if (!claim) return synced
    const plan = planClaim(claim, {
      volume: volumes.get(claim.spec.volumeName ?? ''),
      candidates: () => [...volumes.byIndex(byClaim, key), ...volumes.byIndex(byClaim, '')],
      classes: () => [...this.#classes.values()],
      pods: () => this.#pods.get(key),
    })
    const result = yield* this.#applyClaimPlan(claim, plan)
    const isWaiting = plan.type === 'wait' || plan.type === 'provision'
    return result.ok && isWaiting ? this.#untilResync() : result
  }

  *#applyClaimPlan(claim: PersistentVolumeClaim, plan: ClaimPlan): Task<SyncResult> {
    const writer = this.#writer
    const { causes } = this.#context.env
    const { name } = claim.metadata
    switch (plan.type) {
      case 'bind': {
        const { volume } = plan
        const saw = isReservedFor(volume, claim)
          ? `saw that the volume ${volume.metadata.name} was reserved for the claim ${name}`
          : `found that the volume ${volume.metadata.name} fit the claim ${name}`
        const latest = laterCause(versionCause(causes, volume), versionCause(causes, claim))
        causes.current = explain(saw, withTrigger(causes, latest))
        return yield* writer.bind(volume, claim)
      }
      case 'setDefaultClass': {
        causes.decide({ saw: `saw a claim without a class, and the default class ${plan.name}` })
        const spec = { ...claim.spec, storageClassName: plan.name }
        return yield* writer.updateClaim(claim, { ...claim, spec })
      }
      case 'provision': {
        causes.decide({ saw: `found no volume that fit the claim ${name}` })
        const written = yield* writer.updateClaim(claim, withProvisioner(claim, plan.provisioner))
        if (written.ok) writer.recordEvent(claim, plan.event)
        return written
      }
      case 'wait':
        if (plan.event) writer.recordEvent(claim, plan.event)
        return yield* writer.setClaimPhase(claim, 'Pending')
      case 'markLost': {
        causes.decide({ saw: `saw that the claim ${name} no longer had its volume` })
        const written = yield* writer.setClaimPhase(claim, 'Lost')
        if (written.ok && claim.status?.phase !== 'Lost') writer.recordEvent(claim, plan.event)
        return written
      }
    }
  }

  *#syncVolume(name: string): Task<SyncResult> {
    const writer = this.#writer
    const { causes } = this.#context.env
    const volume = writer.volumes.get(name)
    if (!volume) return synced
    const claimKey = claimKeyOf(volume)
    switch (planVolume(volume, writer.claims.get(claimKey))) {
      case 'markAvailable':
        causes.decide({ saw: 'saw a volume that no claim was bound to' })
        return yield* writer.setVolumePhase(volume, 'Available')
      case 'markBound':
        return yield* writer.setVolumePhase(volume, 'Bound')
      case 'syncClaim':
        this.#queue.add(claimKey)
        return synced
      case 'reportModeMismatch':
        this.#reportModeMismatch(volume, writer.claims.get(claimKey) as PersistentVolumeClaim)
        return synced
      case 'unbind':
        causes.decide({ saw: "saw that the volume's claim was bound to another volume" })
        return yield* writer.unbind(volume)
      case 'release':
        return yield* this.#release(volume)
    }
  }

  #reportModeMismatch(volume: PersistentVolume, claim: PersistentVolumeClaim): void {
    const message = (volumeName: string, claimName: string) =>
      `Cannot bind PersistentVolume${volumeName} to requested PersistentVolumeClaim${claimName} due to incompatible volumeMode.`
    const [volumeName, claimName] = [volume, claim].map((o) => ` ${goQuote(o.metadata.name)}`)
    this.#writer.recordEvent(volume, warning('VolumeMismatch', message('', claimName ?? '')))
    this.#writer.recordEvent(claim, warning('VolumeMismatch', message(volumeName ?? '', '')))
  }

  *#release(volume: PersistentVolume): Task<SyncResult> {
    const { causes } = this.#context.env
    const { namespace, name = '' } = volume.spec.claimRef ?? {}
    causes.decide({ saw: `saw that the claim ${name} no longer needed the volume` })
    if (isReleased(volume)) return yield* this.#reclaim(volume)
    // A provisioner or the scheduler may have received the claim before this informer does.
    const claim = yield* this.#writer.client.get(PERSISTENTVOLUMECLAIMS, { namespace, name })
    if (!claim.ok && !isNotFound(claim.error) && namespace && name) return claim
    if (claim.ok && planVolume(volume, claim.value) !== 'release') return this.#untilResync()
    // The update queues the volume again, to be reclaimed.
    return yield* this.#writer.setVolumePhase(volume, 'Released')
  }

  *#reclaim(volume: PersistentVolume): Task<SyncResult> {
    const policy = volume.spec.persistentVolumeReclaimPolicy
    if (policy === 'Recycle') return this.#startRecycling(volume)
    const deleter = policy === 'Delete' ? findDeleter(volume) : undefined
    if (deleter === undefined || deleter === 'external') return synced
    if (deleter !== 'in-tree') {
      const event = warning('VolumeFailedDelete', deleter.error)
      return yield* this.#writer.setVolumePhase(volume, 'Failed', event)
    }
    const { name, deletionTimestamp } = volume.metadata
    if (deletionTimestamp) return synced
    this.#context.env.causes.decide({ saw: 'saw a released volume with the reclaim policy Delete' })
    return ignoreNotFound(yield* this.#writer.client.delete(PERSISTENTVOLUMES, { name }))
  }

  #startRecycling(volume: PersistentVolume): SyncResult {
    const { env } = this.#context
    const { name } = volume.metadata
    const claimKey = claimKeyOf(volume)
    const users = this.#pods.get(claimKey).filter((pod) => !isPodTerminal(pod))
    if (users.length > 0 && !this.#writer.claims.get(claimKey)) {
      const message = `Volume is used by pods: ${users.map(keyOf).sort().join(',')}`
      this.#writer.recordEvent(volume, normal('VolumeFailedRecycle', message))
    } else if (!this.#recycling.has(name)) {
      this.#recycling.add(name)
      env.causes.decide({ saw: 'saw a released volume with the reclaim policy Recycle' })
      env.spawn(recycle(this.#writer, volume)).onDone(() => this.#recycling.delete(name))
    }
    return this.#untilResync()
  }
}

function withProvisioner(claim: PersistentVolumeClaim, name: string): PersistentVolumeClaim {
  const { provisioner, betaProvisioner } = storageAnnotations
  if (claim.metadata.annotations?.[provisioner] === name) return claim
  return withAnnotations(claim, { [betaProvisioner]: name, [provisioner]: name })
}
