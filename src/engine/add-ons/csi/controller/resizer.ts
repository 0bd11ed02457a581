import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/generated/core-v1'
import { mustQuantity, quantityValue } from '../../../api/machinery/quantity'
import { formatTime } from '../../../api/machinery/time'
import { keyOf } from '../../../api/object'
import { PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES } from '../../../api/resources'
import { requestedBytes } from '../../../api/storage/claims'
import { csiErrorText } from '../../../client/csi-node'
import { changeCause } from '../../../client/decisions'
import { EventRecorder } from '../../../client/event-recorder'
import type { Result } from '../../../client/request'
import { syncError } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import { retryDelays, type SidecarContext, workerCount } from './context'
import { formatBytes } from './new-volume'

/** The gRPC codes after which a retry with the same size is pointless. */
const infeasibleCodes = ['InvalidArgument', 'OutOfRange', 'NotFound']

const pendingCondition = {
  type: 'FileSystemResizePending',
  message: 'Waiting for user to (re-)start a pod to finish file system resize of volume on node.',
}

/** The part of a claim's status that describes its expansion. */
interface ResizeStatus {
  readonly state: string
  /** The conditions that are true in addition to `Resizing`. */
  readonly conditions: readonly { readonly type: string; readonly message: string }[]
}

const resizeConditions = ['Resizing', pendingCondition.type, 'ControllerResizeError']

const resizeStateOf = (claim: PersistentVolumeClaim) =>
  claim.status?.allocatedResourceStatuses?.storage

/** Whether a claim's disk has to grow. A new request waits until the kubelet has done its part. */
function needsControllerResize(claim: PersistentVolumeClaim): boolean {
  const { phase, capacity } = claim.status ?? {}
  if (phase !== 'Bound' || resizeStateOf(claim)?.startsWith('NodeResize')) return false
  return requestedBytes(claim) > quantityValue(mustQuantity(capacity?.storage ?? 0))
}

/**
 * Grows the disk of a claim whose request has grown, and leaves the file system to the kubelet:
 * external-resizer's `expandAndRecover`.
 */
export class Resizer {
  readonly #context: SidecarContext
  readonly #queue: WorkQueue
  readonly #recorder: EventRecorder

  constructor(context: SidecarContext) {
    const { env, client, driver, claims } = context
    this.#context = context
    this.#queue = new WorkQueue(env, retryDelays)
    this.#recorder = new EventRecorder(env, client, `external-resizer ${driver.name}`)
    claims.addHandler({
      onAdd: (claim) => {
        if (needsControllerResize(claim)) this.#queue.add(keyOf(claim))
      },
      onUpdate: (claim, old) => {
        if (!needsControllerResize(claim)) return
        const isNew = !needsControllerResize(old) || requestedBytes(claim) !== requestedBytes(old)
        if (isNew) this.#queue.add(keyOf(claim))
      },
    })
  }

  start(): void {
    const { env, log, driver } = this.#context
    log.info('Starting external resizer', { controller: driver.name })
    startWorkers(env, this.#queue, workerCount, (key) => this.#sync(key))
  }

  *#sync(key: string): Task<SyncResult> {
    const { claims, volumes, driver, env, log } = this.#context
    const claim = claims.get(key)
    if (!claim || !needsControllerResize(claim)) return synced
    const volume = volumes.get(claim.spec.volumeName ?? '')
    if (!volume) return syncError(`PV "${claim.spec.volumeName}" bound to pvc "${key}" not found`)
    const { csi, claimRef } = volume.spec
    if (csi?.driver !== driver.name || claimRef?.uid !== claim.metadata.uid) return synced
    const size = requestedBytes(claim)
    const request = changeCause<PersistentVolumeClaim>(
      env.causes,
      claim,
      (old) => requestedBytes(old) !== size,
    )
    const saw = `saw that the claim ${claim.metadata.name} requested ${formatBytes(size)}`
    env.causes.decide({ saw }, request)
    const result = yield* this.#expand(claim, volume)
    if (!result.ok) log.error('Error syncing PVC', { err: result.error.message, PVC: key })
    return result
  }

  *#expand(cached: PersistentVolumeClaim, volume: PersistentVolume): Task<SyncResult> {
    const { service, client, driver, log } = this.#context
    const { name } = volume.metadata
    const inProgress = 'ControllerResizeInProgress'
    const isRetry = cached.status?.allocatedResources?.storage === requestOf(cached)
    const marked: Result<PersistentVolumeClaim> =
      isRetry && resizeStateOf(cached)
        ? { ok: true, value: cached }
        : yield* this.#mark(cached, { state: inProgress, conditions: [] })
    if (!marked.ok) return marked
    const claim = marked.value
    this.#recorder.event(claim, 'Normal', 'Resizing', `External resizer is resizing volume ${name}`)
    const expanded = yield* service.controllerExpandVolume(volume, requestedBytes(claim))
    if (!expanded.ok) {
      const error = csiErrorText(expanded)
      const isInfeasible = infeasibleCodes.includes(expanded.code)
      yield* this.#mark(claim, {
        state: isInfeasible ? 'ControllerResizeInfeasible' : inProgress,
        conditions: [
          { type: 'ControllerResizeError', message: `failed to expand pvc with ${error}` },
        ],
      })
      const message = `resize volume "${name}" by resizer "${driver.name}" failed: ${error}`
      this.#recorder.event(claim, 'Warning', 'VolumeResizeFailed', message)
      return isInfeasible ? { ok: true, requeueAfter: retryDelays.max } : syncError(message)
    }
    const storage = formatBytes(expanded.value.sizeBytes)
    const patch = { spec: { capacity: { storage } } }
    const updated = yield* client.patch(PERSISTENTVOLUMES, { name }, 'merge', patch)
    if (!updated.ok) return updated
    const pending = { state: 'NodeResizePending', conditions: [pendingCondition] }
    const handedOver = yield* this.#mark(claim, pending)
    if (!handedOver.ok) return handedOver
    log.info('Mark PVC as file system resize required', { PVC: keyOf(claim), capacity: storage })
    const message = 'Require file system resize of volume on node'
    this.#recorder.event(claim, 'Normal', 'FileSystemResizeRequired', message)
    return synced
  }

  /** Writes the state of the expansion. Fails with a conflict if the claim has changed. */
  #mark(claim: PersistentVolumeClaim, resize: ResizeStatus): Task<Result<PersistentVolumeClaim>> {
    const { client, env } = this.#context
    const { namespace, name, resourceVersion } = claim.metadata
    const old = claim.status?.conditions ?? []
    const now = formatTime(env.clock.wall())
    const current = [{ type: 'Resizing' }, ...resize.conditions].map((condition) => {
      const since = old.find(({ type }) => type === condition.type)?.lastTransitionTime
      return { ...condition, status: 'True', lastTransitionTime: since ?? now }
    })
    const status = {
      allocatedResources: { storage: requestOf(claim) },
      allocatedResourceStatuses: { storage: resize.state },
      conditions: [...old.filter(({ type }) => !resizeConditions.includes(type)), ...current],
    }
    const target = { namespace, name, subresource: 'status' }
    const patch = { metadata: { resourceVersion }, status }
    return client.patch(PERSISTENTVOLUMECLAIMS, target, 'merge', patch)
  }
}

const requestOf = ({ spec }: PersistentVolumeClaim) => spec.resources?.requests?.storage
