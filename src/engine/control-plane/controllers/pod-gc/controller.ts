import type { Node, Pod } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { NODES, PODS } from '../../../api/resources'
import { isPodTerminal } from '../../../api/workloads/pod-phase'
import type { ApiClient } from '../../../client/api-client'
import { deletionCause, nodeDeletionCause, versionCause } from '../../../client/causes'
import { changeCause, explain } from '../../../client/decisions'
import type { Reflector } from '../../../client/reflector'
import { isNotFound } from '../../../client/result'
import { type EventCause, mergeCauses, unknownCause } from '../../../sim/causes'
import { type Task, wait } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import type { Controller, ControllerContext } from '../context'
import { outOfServiceTaint } from '../pod-state'
import {
  excessTerminated,
  failedStatus,
  type NodeView,
  outOfService,
  unscheduledTerminating,
} from './plan'

/**
 * Force-deletes pods that no other component will remove: pods on deleted or out-of-service nodes,
 * unscheduled terminating pods, and terminated pods beyond the threshold. Upstream's
 * `PodGCController`.
 */
export const podGcController: Controller = {
  name: 'pod-garbage-collector-controller',
  setup: (context) => {
    const collector = new PodCollector(context)
    return () => collector.run()
  },
}

const orphaned = { reason: 'DeletionByPodGC', message: 'PodGC: node no longer exists' }

class PodCollector {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #pods: Reflector<Pod>
  readonly #nodes: Reflector<Node>
  /** For each node that has pods but is not in the cache, when it was first found missing. */
  readonly #missingSince = new Map<string, Micros>()

  constructor(context: ControllerContext) {
    this.#context = context
    this.#client = context.client('pod-garbage-collector')
    this.#pods = context.informer(PODS).store
    this.#nodes = context.informer(NODES).store
  }

  run(): void {
    this.#context.env.spawn(this.#loop())
  }

  *#loop(): Task<void> {
    for (;;) {
      yield* this.#collect()
      const { clock } = this.#context.env
      yield* wait(clock.sleep(this.#context.settings.podGcPeriod, 'podgc.period'))
    }
  }

  /** The fast path: one pass over the pods almost always shows that there is nothing to collect. */
  #hasNothingToCollect(): boolean {
    if (this.#missingSince.size > 0) return false
    const { terminatedPodThreshold } = this.#context.settings
    let terminated = 0
    for (const pod of this.#pods.values()) {
      if (pod.metadata.deletionTimestamp) return false
      const { nodeName } = pod.spec
      if (nodeName && !this.#nodes.get(nodeName)) return false
      if (isPodTerminal(pod)) terminated++
    }
    return terminatedPodThreshold <= 0 || terminated <= terminatedPodThreshold
  }

  *#collect(): Task<void> {
    if (this.#hasNothingToCollect()) return
    const pods = [...this.#pods.values()]
    const { terminatedPodThreshold } = this.#context.settings
    const { causes } = this.#context.env
    for (const pod of excessTerminated(pods, terminatedPodThreshold)) {
      const saw = `counted more than ${terminatedPodThreshold} terminated pods`
      yield* this.#forceDelete(pod, explain(saw, versionCause(causes, pod)))
    }
    for (const pod of outOfService(pods, (name) => this.#view(name))) {
      yield* this.#forceDelete(pod, this.#explainOutOfService(pod))
    }
    const deletedNodes = yield* this.#findDeletedNodes(pods)
    for (const pod of pods) {
      const { nodeName = '' } = pod.spec
      if (!deletedNodes.has(nodeName)) continue
      const saw = `saw that the Node ${nodeName} no longer existed`
      yield* this.#forceDelete(pod, explain(saw, nodeDeletionCause(causes, nodeName)), orphaned)
    }
    for (const pod of unscheduledTerminating(pods)) {
      const saw = 'saw a terminating pod that has no node'
      yield* this.#forceDelete(pod, explain(saw, deletionCause(causes, pod)))
    }
  }

  #explainOutOfService(pod: Pod): EventCause {
    const { causes } = this.#context.env
    const node = this.#nodes.get(pod.spec.nodeName ?? '')
    const isInService = (old: Node) =>
      !old.spec.taints?.some(({ key }) => key === outOfServiceTaint)
    const tainted = node ? changeCause(causes, node, isInService) : unknownCause
    const saw = `saw a terminating pod on ${pod.spec.nodeName}, which is out of service`
    return explain(saw, mergeCauses(tainted, deletionCause(causes, pod)))
  }

  #view(name: string): NodeView | undefined {
    const node = this.#nodes.get(name)
    if (!node) return undefined
    const ready = isReady(node)
    return { ready, taints: (node.spec.taints ?? []).map(({ key }) => key) }
  }

  /**
   * Returns the nodes that have been missing from the cache for the quarantine period and that the
   * API server confirms are deleted.
   */
  *#findDeletedNodes(pods: readonly Pod[]): Task<ReadonlySet<string>> {
    const now = this.#context.env.clock.monotonic()
    const missingNodes = new Set<string>()
    for (const { spec } of pods) {
      if (spec.nodeName && !this.#nodes.get(spec.nodeName)) missingNodes.add(spec.nodeName)
    }
    for (const name of this.#missingSince.keys())
      if (!missingNodes.has(name)) this.#missingSince.delete(name)
    const deletedNodes = new Set<string>()
    for (const name of missingNodes) {
      const since = this.#missingSince.get(name)
      if (since === undefined) this.#missingSince.set(name, now)
      else if (now - since >= this.#context.settings.podGcNodeQuarantine) {
        const found = yield* this.#client.get(NODES, { name })
        if (!found.ok && isNotFound(found.error)) deletedNodes.add(name)
      }
    }
    return deletedNodes
  }

  *#forceDelete(pod: Pod, cause: EventCause, disruption?: typeof orphaned): Task<void> {
    this.#context.env.causes.current = cause
    const { namespace, name, uid } = pod.metadata
    const status = failedStatus(pod, this.#context.now(), disruption)
    if (status) {
      const where = { namespace, name, subresource: 'status' }
      const body = { metadata: { uid }, status }
      const written = yield* this.#client.patch(PODS, where, 'strategic-merge', body)
      if (!written.ok) return
    }
    const options = { gracePeriodSeconds: 0, preconditions: { uid } }
    yield* this.#client.delete(PODS, { namespace, name }, options)
  }
}
