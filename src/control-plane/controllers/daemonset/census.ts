import type { Pod } from '../../../api/generated/core-v1'
import { isPodReady } from '../pod-state'

/** Pods of settled nodes. */
export interface SettledPods {
  readonly pods: number
  /** Ready ones, all of them available. */
  readonly ready: number
}

/**
 * Where a DaemonSet has nothing to do. A sync looks at the open nodes alone: a node is settled once a
 * look finds no work there, and opened again when it changes or a pod of the DaemonSet on it does.
 */
export class Census implements SettledPods {
  /** What it holds for: what was settled for another version of the DaemonSet is open. */
  readonly version: string
  readonly open: Set<string>
  /** By settled node that has a pod: whether it is ready. */
  readonly #ready = new Map<string, boolean>()
  ready = 0

  constructor(version: string, open: Iterable<string>) {
    this.version = version
    this.open = new Set(open)
  }

  get pods(): number {
    return this.#ready.size
  }

  reopen(node: string): void {
    this.open.add(node)
    if (this.#ready.get(node)) this.ready--
    this.#ready.delete(node)
  }

  settle(node: string, pod: Pod | undefined): void {
    this.open.delete(node)
    if (!pod) return
    const isReady = isPodReady(pod)
    if (isReady) this.ready++
    this.#ready.set(node, isReady)
  }
}
