import type { Node } from '../../../api/generated/core-v1'
import { NODES } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { EventRecorder } from '../../../client/event-recorder'
import type { Reflector } from '../../../client/reflector'
import type { ApiError } from '../../../client/request'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import type { Controller, ControllerContext } from '../context'
import { CidrSet } from './plan'

const workers = 30

/**
 * Allocates a pod CIDR of each IP family to every node (--allocate-node-cidrs). Upstream's
 * `rangeAllocator`.
 */
export const nodeIpamController: Controller = {
  name: 'node-ipam-controller',
  setup: (context) => {
    const { podCidrs } = context.settings
    if (podCidrs.length === 0) return () => {}
    const allocator = new RangeAllocator(context, podCidrs)
    return () => allocator.run()
  },
}

const cidrsExhausted: ApiError = {
  code: 0,
  reason: '',
  message:
    'failed to allocate cidr from cluster cidr: CIDR allocation failed; there are no remaining ' +
    'CIDRs left to allocate in the accepted range',
}

class RangeAllocator {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #nodes: Reflector<Node>
  readonly #queue: WorkQueue
  readonly #ranges: readonly CidrSet[]
  /** The CIDRs reserved for each node, by uid, until the cache shows them in the node's spec. */
  readonly #reserved = new Map<string, { readonly cidrs: readonly string[]; isWritten: boolean }>()

  constructor(context: ControllerContext, podCidrs: readonly string[]) {
    this.#context = context
    this.#client = context.client('node-controller')
    this.#recorder = context.recorder(this.#client, 'cidrAllocator')
    this.#queue = new WorkQueue(context.env)
    const { nodeCidrMaskSize, nodeCidrMaskSizeIpv6 } = context.settings
    this.#ranges = podCidrs.map((cidr) => {
      return new CidrSet(cidr, cidr.includes(':') ? nodeCidrMaskSizeIpv6 : nodeCidrMaskSize)
    })
    this.#nodes = context.informer(NODES).store
    const add = (node: Node) => this.#queue.add(node.metadata.name)
    this.#nodes.addHandler({
      onAdd: (node) => {
        this.#occupy(node)
        add(node)
      },
      onUpdate: (node, old) => {
        if (node.spec.podCIDR !== old.spec.podCIDR || !node.spec.podCIDR) add(node)
      },
      onDelete: (node) => {
        const reserved = this.#reserved.get(node.metadata.uid ?? '')
        this.#reserved.delete(node.metadata.uid ?? '')
        this.#release(node.spec.podCIDRs ?? reserved?.cidrs ?? [])
      },
    })
  }

  /**
   * Starts the workers. The informer has synced by then, so the CIDRs of existing nodes are already
   * marked as used.
   */
  run(): void {
    startWorkers(this.#context.env, this.#queue, workers, (key) => this.#sync(key))
  }

  *#sync(name: string): Task<SyncResult> {
    const node = this.#nodes.get(name)
    if (!node || node.metadata.deletionTimestamp) return synced
    const { uid = '' } = node.metadata
    if ((node.spec.podCIDRs ?? []).length > 0) {
      this.#occupy(node)
      this.#reserved.delete(uid)
      return synced
    }
    const before = this.#reserved.get(uid)
    if (before?.isWritten) return synced
    const cidrs = before?.cidrs ?? this.#allocate()
    if (cidrs === undefined) {
      this.#recordStatusEvent(node, 'CIDRNotAvailable')
      return { ok: false, error: cidrsExhausted }
    }
    const reserved = { cidrs, isWritten: false }
    this.#reserved.set(uid, reserved)
    this.#context.env.causes.decide({ saw: `saw that ${name} had no pod CIDR` })
    const body = { spec: { podCIDR: cidrs[0], podCIDRs: cidrs } }
    const patched = yield* this.#client.patch(NODES, { name }, 'strategic-merge', body)
    if (patched.ok) reserved.isWritten = true
    else if (patched.error.code !== 0) {
      this.#release(cidrs)
      this.#reserved.delete(uid)
      this.#recordStatusEvent(node, 'CIDRAssignmentFailed')
    }
    return patched.ok ? synced : patched
  }

  /**
   * Allocates one CIDR of each IP family. Undefined, with nothing allocated, if any family is
   * exhausted.
   */
  #allocate(): readonly string[] | undefined {
    const cidrs = this.#ranges.flatMap((ranges) => ranges.allocate() ?? [])
    if (cidrs.length === this.#ranges.length) return cidrs
    this.#release(cidrs)
    return undefined
  }

  #occupy({ spec }: Node): void {
    for (const cidr of spec.podCIDRs ?? []) for (const ranges of this.#ranges) ranges.occupy(cidr)
  }

  #release(cidrs: readonly string[]): void {
    for (const cidr of cidrs) for (const ranges of this.#ranges) ranges.release(cidr)
  }

  #recordStatusEvent(node: Node, status: string): void {
    const { name, uid } = node.metadata
    const subject = { apiVersion: 'v1', kind: 'Node', metadata: { name, uid } }
    this.#recorder.event(subject, 'Normal', status, `Node ${name} status is now: ${status}`)
  }
}
