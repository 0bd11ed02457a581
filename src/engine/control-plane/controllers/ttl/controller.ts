import type { Node } from '../../../api/generated/core-v1'
import { NODES } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { Reflector } from '../../../client/reflector'
import { ignoreNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import type { Controller, ControllerContext } from '../context'

const annotation = 'node.alpha.kubernetes.io/ttl'
const workers = 5

/**
 * The TTL for each range of node counts. The ranges overlap, so that the TTL doesn't flap in a
 * cluster near a boundary.
 */
const ttlBoundaries: readonly {
  readonly from: number
  readonly to: number
  readonly seconds: number
}[] = [
  { from: 0, to: 100, seconds: 0 },
  { from: 90, to: 500, seconds: 15 },
  { from: 450, to: 1000, seconds: 30 },
  { from: 900, to: 2000, seconds: 60 },
  { from: 1800, to: Number.POSITIVE_INFINITY, seconds: 300 },
]

/**
 * Annotates nodes with how long kubelets may cache Secrets and ConfigMaps. The TTL grows with the
 * number of nodes. Upstream's pkg/controller/ttl.
 */
export const ttlController: Controller = {
  name: 'ttl-controller',
  setup: (context) => {
    const controller = new TtlController(context)
    return () => controller.run()
  },
}

class TtlController {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #nodes: Reflector<Node>
  readonly #queue: WorkQueue
  /**
   * For each node, the resource version of this controller's last patch, which the cache may not
   * have yet.
   */
  readonly #written = new Map<string, number>()
  #nodeCount = 0
  #boundaryIndex = 0

  constructor(context: ControllerContext) {
    this.#context = context
    this.#client = context.client('ttl-controller')
    this.#queue = new WorkQueue(context.env)
    this.#nodes = context.informer(NODES).store
    this.#nodes.addHandler({
      onAdd: (node) => {
        this.#adjustNodeCount(1)
        this.#enqueueIfOutdated(node)
      },
      onUpdate: (node) => this.#enqueueIfOutdated(node),
      onDelete: ({ metadata }) => {
        this.#written.delete(metadata.name)
        this.#adjustNodeCount(-1)
      },
    })
  }

  run(): void {
    startWorkers(this.#context.env, this.#queue, workers, (name) => this.#sync(name))
  }

  get #seconds(): string {
    return String(ttlBoundaries[this.#boundaryIndex]?.seconds)
  }

  #adjustNodeCount(by: number): void {
    this.#nodeCount += by
    const { from, to } = ttlBoundaries[this.#boundaryIndex] as (typeof ttlBoundaries)[number]
    if (this.#nodeCount > to) this.#boundaryIndex++
    else if (this.#nodeCount < from) this.#boundaryIndex--
  }

  #enqueueIfOutdated({ metadata }: Node): void {
    if (metadata.annotations?.[annotation] !== this.#seconds) this.#queue.add(metadata.name)
  }

  *#sync(name: string): Task<SyncResult> {
    const node = this.#nodes.get(name)
    if (!node || node.metadata.annotations?.[annotation] === this.#seconds) return synced
    if (Number(node.metadata.resourceVersion) < (this.#written.get(name) ?? 0)) return synced
    const body = { metadata: { annotations: { [annotation]: this.#seconds } } }
    const patched = yield* this.#client.patch(NODES, { name }, 'strategic-merge', body)
    if (patched.ok) this.#written.set(name, Number(patched.value.metadata.resourceVersion))
    return ignoreNotFound(patched)
  }
}
