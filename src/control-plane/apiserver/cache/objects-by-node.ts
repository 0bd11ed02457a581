import type { KubeObject } from '../../../api/object'
import { nodeNameOf } from './watcher'

/** The pods of each node, by key: every kubelet asks for its own, however many others there are. */
export class ObjectsByNode {
  readonly #nodes = new Map<string, Map<string, KubeObject>>()

  /** Takes a change in: what stands under the key now, and what stood there before. */
  change(key: string, before: KubeObject | undefined, after: KubeObject | undefined): void {
    const from = before && nodeNameOf(before)
    const to = after && nodeNameOf(after)
    if (from && from !== to) this.#remove(from, key)
    if (!after || !to) return
    const here = this.#nodes.get(to)
    if (here) here.set(key, after)
    else this.#nodes.set(to, new Map([[key, after]]))
  }

  /** In key order. */
  on(node: string): KubeObject[] {
    const here = this.#nodes.get(node) ?? new Map<string, KubeObject>()
    return [...here.keys()].sort().map((key) => here.get(key) as KubeObject)
  }

  #remove(node: string, key: string): void {
    const here = this.#nodes.get(node)
    here?.delete(key)
    if (here?.size === 0) this.#nodes.delete(node)
  }
}
