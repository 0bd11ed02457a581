import type { Node, Pod } from '../../../api/generated/core-v1'
import type { InformerSet } from '../../../client/informer'

/**
 * A scratch copy of the cluster for simulating scheduling with the scheduler's filters. The cluster
 * autoscaler's `ClusterSnapshot`.
 */
export interface ClusterSnapshot {
  addNode(node: Node): void
  removeNode(name: string): void
  /** Assigns the pod to the node without checking that it fits. */
  put(pod: Pod, node: string): void
  /** Removes the pod from its node. */
  take(pod: Pod): void
  /**
   * Assigns the pod to the first of the given nodes that it fits on. If it fits on none, returns
   * the reasons of the last node.
   */
  place(
    pod: Pod,
    nodes: readonly string[],
  ): { readonly node: string } | { readonly reasons: readonly string[] }
  /** The requested fraction of a node's CPU or memory, whichever is higher, from 0 to 1. */
  utilization(node: string): number
  /**
   * The unrequested fraction of CPU plus the unrequested fraction of memory, over all the given
   * nodes.
   */
  waste(nodes: readonly string[]): number
}

/**
 * Registers the informers that snapshots need, and returns a function that creates an empty
 * snapshot.
 */
export type ClusterSnapshotFactory = (informers: InformerSet) => () => ClusterSnapshot
