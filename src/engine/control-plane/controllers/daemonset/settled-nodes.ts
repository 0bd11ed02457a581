import type { Pod } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'

/** Counts of a DaemonSet's pods on settled nodes, which are the nodes that need no work. */
export interface SettledPods {
  readonly pods: number
  /**
   * The number of ready daemon pods on nodes that need no work. All of these pods are also
   * available.
   */
  readonly ready: number
}

/**
 * Tracks which nodes need no work for one DaemonSet, so that a sync visits only the dirty nodes. A
 * node is settled when a sync finds nothing to do on it, and becomes dirty when it or one of its
 * daemon pods changes.
 */
export class SettledNodeTracker implements SettledPods {
  /**
   * Identifies the DaemonSet version being tracked, by uid, generation and template hash. When it
   * changes, a new tracker must recheck every node.
   */
  readonly version: string
  readonly dirty: Set<string>
  /** Whether the daemon pod is ready, for each node that has one and needs no work. */
  readonly #ready = new Map<string, boolean>()
  ready = 0

  constructor(version: string, dirty: Iterable<string>) {
    this.version = version
    this.dirty = new Set(dirty)
  }

  get pods(): number {
    return this.#ready.size
  }

  markDirty(node: string): void {
    this.dirty.add(node)
    if (this.#ready.get(node)) this.ready--
    this.#ready.delete(node)
  }

  markSettled(node: string, pod: Pod | undefined): void {
    this.dirty.delete(node)
    if (!pod) return
    const ready = isReady(pod)
    if (ready) this.ready++
    this.#ready.set(node, ready)
  }
}
