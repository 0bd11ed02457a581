import type { AffinityTerm } from './affinity-term'
import type { NodeInfo } from './node-info'

/** An affinity term that placed pods share, with the number of those pods on each node. */
interface TermGroup {
  readonly term: AffinityTerm
  readonly nodes: Map<NodeInfo, number>
}

/**
 * The affinity terms of placed pods, grouped by equal term. The pods of a Deployment share a group,
 * so matching an incoming pod costs one check per distinct term instead of one per pod.
 */
export class TermIndex {
  readonly #groups = new Map<string, TermGroup>()

  get size(): number {
    return this.#groups.size
  }

  groups(): Iterable<TermGroup> {
    return this.#groups.values()
  }

  count(terms: readonly AffinityTerm[], node: NodeInfo, sign: 1 | -1): void {
    for (const term of terms) {
      const key = `${term.key} × ${term.weight}`
      let group = this.#groups.get(key)
      if (!group) {
        group = { term, nodes: new Map() }
        this.#groups.set(key, group)
      }
      const count = (group.nodes.get(node) ?? 0) + sign
      if (count > 0) group.nodes.set(node, count)
      else group.nodes.delete(node)
      if (group.nodes.size === 0) this.#groups.delete(key)
    }
  }
}
