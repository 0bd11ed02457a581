import type { Node, Pod } from '../../api/generated/core-v1'
import type { InformerSet } from '../../client/informer'
import { SchedulingAttempt } from './attempt'
import { SchedulerCache } from './cache'
import { podInfo } from './node-info'
import { defaultPlugins } from './plugins'
import { type SchedulingSnapshot, watchSurroundings } from './surroundings'

/**
 * Runs the scheduler's filters on a hypothetical set of nodes and pods, like the cluster
 * autoscaler's `ClusterSnapshot`.
 */
export class WhatIf {
  readonly #cache: SchedulerCache

  constructor(surroundings: SchedulingSnapshot) {
    this.#cache = new SchedulerCache(surroundings)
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
    const { nodes: worthy, others } = attempt.candidates()
    const candidates = new Set(worthy)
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
    const share = (asked: number, there: number) => (there > 0 ? asked / there : 0)
    return Math.max(
      share(requested.milliCpu, allocatable.milliCpu),
      share(requested.memoryBytes, allocatable.memoryBytes),
    )
  }

  /**
   * Returns the unrequested fraction of the nodes' total CPU plus the unrequested fraction of their
   * total memory.
   */
  waste(names: readonly string[]): number {
    const nodes = names.flatMap((name) => this.#cache.nodes.get(name) ?? [])
    const idle = (resource: 'milliCpu' | 'memoryBytes') => {
      const there = nodes.reduce((sum, { allocatable }) => sum + allocatable[resource], 0)
      const asked = nodes.reduce((sum, { requested }) => sum + requested[resource], 0)
      return there > 0 ? (there - asked) / there : 0
    }
    return idle('milliCpu') + idle('memoryBytes')
  }
}

const nothing = () => {}

/**
 * Returns a factory for empty hypothetical clusters, which share the listers backed by `informers`.
 */
export function whatIfs(informers: InformerSet): () => WhatIf {
  const surroundings = watchSurroundings(informers, { namespaces: nothing, storage: nothing })
  return () => new WhatIf(surroundings)
}
