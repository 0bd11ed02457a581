import type { KubeObject } from '../../../api/object'
import { nodeNameOf } from './watcher'

/**
 * An index of pods by node, like the watch cache's `spec.nodeName` index upstream. A kubelet's list
 * then costs only as much as its own pods.
 */
export class ObjectsByNode {
  readonly #nodes = new Map<string, Map<string, KubeObject>>()

  /**
   * Updates the index after the object at `key` changes. `before` is undefined for a create, and
   * `after` for a delete.
   */
  update(key: string, before: KubeObject | undefined, after: KubeObject | undefined): void {
    const from = before && nodeNameOf(before)
    const to = after && nodeNameOf(after)
    if (from && from !== to) this.#remove(from, key)
    if (!after || !to) return
    const objects = this.#nodes.get(to)
    if (objects) objects.set(key, after)
    else this.#nodes.set(to, new Map([[key, after]]))
  }

  /** Returns a node's pods in no particular order. */
  values(node: string): Iterable<KubeObject> {
    return this.#nodes.get(node)?.values() ?? []
  }

  /** Returns a node's pods in key order. */
  list(node: string): KubeObject[] {
    const objects = this.#nodes.get(node) ?? new Map<string, KubeObject>()
    return [...objects.keys()].sort().map((key) => objects.get(key) as KubeObject)
  }

  #remove(node: string, key: string): void {
    const objects = this.#nodes.get(node)
    objects?.delete(key)
    if (objects?.size === 0) this.#nodes.delete(node)
  }
}
