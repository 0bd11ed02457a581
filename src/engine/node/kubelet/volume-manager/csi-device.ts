// A CSI volume on one node, which all pods there share: `csiAttacher` in Kubernetes'
// pkg/volume/csi, and the operation executor's `VerifyControllerAttachedVolume`.
import type { Node } from '../../../api/generated/core-v1'
import { NODES } from '../../../api/resources'
import { type CsiVolumeId, uniqueVolumeName } from '../../../api/storage/attachments'
import type { NodeStageRequest } from '../../../client/csi-node'
import { changeCause, laterCause } from '../../../client/decisions'
import { Future, type Task, wait } from '../../../sim/task'
import { retryDelay } from './backoff'
import type { Cancellation } from './cancellation'
import { callDriver, checkRegistered } from './csi-client'
import { deviceDirectory, loadVolumeData, removeVolumeData, saveVolumeData } from './volume-files'
import type { VolumeHost } from './volume-plugin'

export class CsiDevice {
  readonly id: CsiVolumeId
  readonly uniqueName: string
  readonly stagingPath: string
  /** The pods' volume directories that the volume is to be mounted in, or may be mounted in. */
  readonly users = new Set<string>()
  /** The subset of `users` for which `NodePublishVolume` has been called. */
  readonly published = new Set<string>()
  /** Whether the driver needs the volume attached. Assumed for a reconstructed volume. */
  isAttachable = true
  readonly #host: VolumeHost
  readonly #directory: string
  /** Whether this kubelet process has staged the volume. */
  #isStaged = false
  #lastOperation: Future<void> | undefined

  constructor(host: VolumeHost, id: CsiVolumeId) {
    this.#host = host
    this.id = id
    this.uniqueName = uniqueVolumeName(id)
    this.#directory = deviceDirectory(id)
    this.stagingPath = `${this.#directory}/globalmount`
  }

  /** Runs an operation after the earlier ones on this volume. `NestedPendingOperations`. */
  *serialize<T>(operation: Task<T>): Task<T> {
    const previous = this.#lastOperation
    const finished = new Future<void>()
    this.#lastOperation = finished
    if (previous) yield* wait(previous)
    const result = yield* operation
    finished.resolve()
    return result
  }

  /**
   * Waits until the Node lists the volume as both in use and attached, or until it is released. The
   * attach/detach controller takes a volume out of `volumesAttached` before it checks `volumesInUse`
   * and detaches, so a volume that is in both lists at once stays attached.
   */
  *waitForAttach(released: Cancellation): Task<void> {
    const host = this.#host
    const { causes } = host.env
    const isAttached = ({ status }: Node) =>
      status?.volumesAttached?.some(({ name }) => name === this.uniqueName) ?? false
    for (let failures = 1; !released.isCancelled; failures++) {
      yield* wait(host.syncNodeStatus())
      while (!isAttached(host.node()) && !released.isCancelled) {
        yield* wait(released.race(host.nextNodeUpdate()))
      }
      if (released.isCancelled) return
      const node = yield* host.client.get<Node>(NODES, { name: host.nodeName })
      const isInUse = node.ok && node.value.status?.volumesInUse?.includes(this.uniqueName)
      if (isInUse && isAttached(node.value)) {
        const attached = changeCause(causes, node.value, (before: Node) => !isAttached(before))
        causes.current = laterCause(causes.current, attached)
        return
      }
      yield* wait(released.sleep(retryDelay(failures)))
    }
  }

  /** Stages the volume unless it is staged. Returns the error, or undefined on success. */
  *stage(request: NodeStageRequest): Task<string | undefined> {
    if (this.#isStaged) return undefined
    const { env } = this.#host
    const missing = checkRegistered(env, this.id.driver)
    if (missing)
      return `kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: ${missing}`
    const isNew = !loadVolumeData(env, this.#directory)
    saveVolumeData(env, this.#directory, this.id)
    const error = yield* callDriver(env, this.id.driver, (node) => node.nodeStageVolume(request))
    this.#isStaged = error === undefined
    if (isNew && isFinalError(error)) removeVolumeData(env, this.#directory)
    return error
  }

  /** Unstages the volume if it may be staged. Returns the error, or undefined on success. */
  *unstage(): Task<string | undefined> {
    const { env } = this.#host
    if (!loadVolumeData(env, this.#directory)) return undefined
    const { driver, volumeHandle: volumeId } = this.id
    const missing = checkRegistered(env, driver)
    if (missing)
      return `kubernetes.io/csi: attacher.UnmountDevice failed to create newCsiDriverClient: ${missing}`
    this.#isStaged = false
    const request = { volumeId, stagingTargetPath: this.stagingPath }
    const error = yield* callDriver(env, driver, (node) => node.nodeUnstageVolume(request))
    if (error) return `kubernetes.io/csi: attacher.UnmountDevice failed: ${error}`
    removeVolumeData(env, this.#directory)
    return undefined
  }
}

/** Whether a call has certainly failed. After a timeout, the driver may still complete it. */
export function isFinalError(error: string | undefined): boolean {
  return error !== undefined && !/code = (DeadlineExceeded|Unavailable|Aborted) /.test(error)
}
