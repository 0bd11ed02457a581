import type { Node } from '../../../api/generated/core-v1'
import { NODES } from '../../../api/resources'
import { uniqueVolumeName } from '../../../api/storage/attachments'
import type { ApiClient } from '../../../client/api-client'
import { ignoreNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, WorkQueue } from '../../../client/work-queue'
import type { ProcessEnv } from '../../../sim/process'
import { Future, type Task, wait } from '../../../sim/task'
import { millis, seconds } from '../../../sim/time'
import type { VolumeStates } from './volume-states'

/**
 * Writes a Node's `status.volumesAttached`, for which the kubelet waits before it mounts a volume:
 * the attach/detach controller's `NodeStatusUpdater`.
 */
export class AttachedVolumesUpdater {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #states: VolumeStates
  readonly #queue: WorkQueue
  /** The latest update of each node, until it ends. A node's updates run one after another. */
  readonly #updates = new Map<string, Future<void>>()

  constructor(env: ProcessEnv, client: ApiClient, states: VolumeStates) {
    this.#env = env
    this.#client = client
    this.#states = states
    this.#queue = new WorkQueue(env, { first: millis(100), max: seconds(5) })
  }

  run(): void {
    startWorkers(this.#env, this.#queue, 1, (node) => this.update(node))
  }

  enqueue(node: string): void {
    this.#queue.add(node)
  }

  /** Queues an update if a Node lacks an attached volume, as a Node that registers again does. */
  check({ metadata: { name }, status }: Node): void {
    if (this.#updates.has(name)) return
    const reported = (status.volumesAttached ?? []).map((volume) => volume.name)
    if (reported.join() !== this.#attachedTo(name).join()) this.enqueue(name)
  }

  *update(name: string): Task<SyncResult> {
    const previous = this.#updates.get(name)
    const done = new Future<void>()
    this.#updates.set(name, done)
    if (previous) yield* wait(previous)
    const volumes = this.#attachedTo(name).map((volume) => ({ name: volume, devicePath: '' }))
    const body = { status: { volumesAttached: volumes.length > 0 ? volumes : null } }
    const target = { name, subresource: 'status' }
    const written = yield* this.#client.patch(NODES, target, 'strategic-merge', body)
    if (this.#updates.get(name) === done) this.#updates.delete(name)
    done.resolve(undefined)
    return ignoreNotFound(written)
  }

  #attachedTo(node: string): string[] {
    return [...(this.#states.onNode(node) ?? [])]
      .filter(({ attachment }) => attachment === 'attached')
      .map(({ volume }) => uniqueVolumeName(volume))
      .sort()
  }
}
