import type { Node, Pod } from '../../api/generated/core-v1'
import type { InformerSet } from '../../client/informer'
import { SchedulingAttempt } from './attempt'
import { SchedulerCache } from './cache'
import { createSchedulerListers, type SchedulerListers } from './listers'
import { podInfo } from './node-info'
import { defaultPlugins } from './plugins'

/**
 * Runs the scheduler's filters on a hypothetical set of nodes and pods, like the cluster
 * autoscaler's `ClusterSnapshot`.
 */
export class HypotheticalCluster {
  readonly #cache: SchedulerCache

  constructor(listers: SchedulerListers) {
    this.#cache = new SchedulerCache(listers)
  }

  addNode(node: Node): void {
    this.#cache.setNode(node)
  }

  removeNode(name: string): void {
    this.#cache.removeNode(name)
  }

  put(pod: Pod, node: string): void {
    this.#cache.assume(podInfo(pod), node)
  }

  take(pod: Pod): void {
    this.#cache.removePod(pod.metadata.uid ?? '')
  }

  /**
   * Places a pod on the first of the given nodes that passes the filters. If none does, returns the
   * reasons for the last node.
   */
  place(pod: Pod, nodes: readonly string[]): { node: string } | { reasons: readonly string[] } {
    const info = podInfo(pod)
    const attempt = new SchedulingAttempt(defaultPlugins, info, this.#cache)
    if (attempt.podRejection) return { reasons: [attempt.podRejection.reason] }
    const { nodes: candidateNodes, others } = attempt.candidates()
    const candidates = new Set(candidateNodes)
    const rejected = others()
    let reasons: readonly string[] = []
    for (const name of nodes) {
      const node = this.#cache.nodes.get(name)
      if (!node) continue
      const rejection = candidates.has(node) ? attempt.reject(node) : rejected.get(name)
      if (!rejection) {
        this.#cache.assume(info, name)
        return { node: name }
      }
      reasons = rejection.reasons
    }
    return { reasons }
  }

  /**
   * Returns the requested fraction of a node's allocatable CPU or memory, whichever is higher, from
   * 0 to 1.
   */
  utilization(name: string): number {
    const node = this.#cache.nodes.get(name)
    if (!node) return 0
    const { requested, allocatable } = node
    const fraction = (used: number, total: number) => (total > 0 ? used / total : 0)
    return Math.max(
      fraction(requested.milliCpu, allocatable.milliCpu),
      fraction(requested.memoryBytes, allocatable.memoryBytes),
    )
  }

  /**
   * Returns the unrequested fraction of the nodes' total CPU plus the unrequested fraction of their
   * total memory.
   */
  waste(names: readonly string[]): number {
    const nodes = names.flatMap((name) => this.#cache.nodes.get(name) ?? [])
    const unusedFraction = (resource: 'milliCpu' | 'memoryBytes') => {
      const total = nodes.reduce((sum, { allocatable }) => sum + allocatable[resource], 0)
      const used = nodes.reduce((sum, { requested }) => sum + requested[resource], 0)
      return total > 0 ? (total - used) / total : 0
    }
    return unusedFraction('milliCpu') + unusedFraction('memoryBytes')
  }
}

const noop = () => {}

/**
 * Returns a factory for empty hypothetical clusters, which share the listers backed by `informers`.
 */
export function hypotheticalClusterFactory(informers: InformerSet): () => HypotheticalCluster {
  const listers = createSchedulerListers(informers, { namespaces: noop, storage: noop })
  return () => new HypotheticalCluster(listers)
}
