import type { Node, Pod } from '../../api/generated/core-v1'
import type { InformerSet } from '../../client/informer'
import { Attempt } from './attempt'
import { SchedulerCache } from './cache'
import { podInfo } from './node-info'
import { defaultPlugins } from './plugins'
import { type SchedulingSnapshot, watchSurroundings } from './surroundings'

/** What the scheduler would do with a cluster that is not there (yet, or any more). */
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

  /** Puts the pod on the first of these nodes that takes it, or says why the last one does not. */
  place(pod: Pod, nodes: readonly string[]): { node: string } | { reasons: readonly string[] } {
    const info = podInfo(pod)
    const attempt = new Attempt(defaultPlugins, info, this.#cache)
    if (attempt.refusal) return { reasons: [attempt.refusal.refusal] }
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

  /** How much of a node's processors or memory, whichever is more, its pods ask for: 0 to 1. */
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

  /** What of these nodes' processors and of their memory nobody asks for: two parts, added up. */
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

/** Each call gives an empty cluster to try things out on, among the objects that surround pods. */
export function whatIfs(informers: InformerSet): () => WhatIf {
  const surroundings = watchSurroundings(informers, { namespaces: nothing, storage: nothing })
  return () => new WhatIf(surroundings)
}
