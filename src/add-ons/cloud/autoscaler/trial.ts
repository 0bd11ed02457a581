import type { Node, Pod } from '../../../api/generated/core-v1'
import type { InformerSet } from '../../../client/informer'

/** A cluster to try things out on, with the scheduler's own rules. */
export interface Trial {
  addNode(node: Node): void
  removeNode(name: string): void
  put(pod: Pod, node: string): void
  take(pod: Pod): void
  /** Puts the pod on the first of these nodes that takes it, or says why the last one does not. */
  place(
    pod: Pod,
    nodes: readonly string[],
  ): { readonly node: string } | { readonly reasons: readonly string[] }
  /** Of processors or memory, whichever is more: 0 to 1. */
  utilization(node: string): number
  /** What of these nodes' processors and of their memory nobody asks for: two parts, added up. */
  waste(nodes: readonly string[]): number
}

/** Registers what trials need to know; gives an empty one each time. */
export type Trials = (informers: InformerSet) => () => Trial
