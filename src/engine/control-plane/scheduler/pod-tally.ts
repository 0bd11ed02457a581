import type { Pod } from '../../api/generated/core-v1'
import type { NodeInfo } from './node-info'

/**
 * A predicate that selects the placed pods to count. Queries with the same `key` must match the
 * same pods.
 */
export interface PodQuery {
  readonly key: string
  matches(pod: Pod): boolean
}

/**
 * The number of pods that match a query on each node, updated incrementally. Nodes without a
 * matching pod are absent.
 */
export class PodTally {
  readonly query: PodQuery
  readonly counts = new Map<NodeInfo, number>()
  /** Caches `byLabel` by label key, for the labels requested since the last node change. */
  readonly #byLabelCache = new Map<string, Map<string, number>>()

  constructor(query: PodQuery) {
    this.query = query
  }

  count(pod: Pod, node: NodeInfo, sign: 1 | -1): void {
    if (!this.query.matches(pod)) return
    const count = (this.counts.get(node) ?? 0) + sign
    if (count > 0) this.counts.set(node, count)
    else this.counts.delete(node)
    for (const [label, sums] of this.#byLabelCache) addTo(sums, node, label, sign)
  }

  /** Returns the number of matching pods for each value of a node label. */
  byLabel(label: string): ReadonlyMap<string, number> {
    let sums = this.#byLabelCache.get(label)
    if (!sums) {
      sums = new Map()
      for (const [node, pods] of this.counts) addTo(sums, node, label, pods)
      this.#byLabelCache.set(label, sums)
    }
    return sums
  }

  onNodesChanged(): void {
    this.#byLabelCache.clear()
  }
}

function addTo(sums: Map<string, number>, node: NodeInfo, label: string, pods: number): void {
  const value = node.labels[label]
  if (value !== undefined && node.node) sums.set(value, (sums.get(value) ?? 0) + pods)
}

const talliesMax = 256

/**
 * An LRU cache of per-node counts of matching pods, keyed by `PodQuery.key` and limited to
 * `talliesMax` entries. It saves a scan of all pods in each scheduling cycle. Every added or
 * removed pod updates all entries.
 */
export class PodTallyCache {
  readonly #tallies = new Map<string, PodTally>()

  get(query: PodQuery, nodes: Iterable<NodeInfo>): PodTally {
    const cached = this.#tallies.get(query.key)
    if (cached) {
      this.#tallies.delete(query.key)
      this.#tallies.set(query.key, cached)
      return cached
    }
    const tally = new PodTally(query)
    for (const node of nodes) {
      for (const { pod } of node.pods.values()) tally.count(pod, node, 1)
    }
    if (this.#tallies.size >= talliesMax) {
      this.#tallies.delete(this.#tallies.keys().next().value ?? '')
    }
    this.#tallies.set(query.key, tally)
    return tally
  }

  count(pod: Pod, node: NodeInfo, sign: 1 | -1): void {
    for (const tally of this.#tallies.values()) tally.count(pod, node, sign)
  }

  /** Invalidates the per-label counts after a node is added, removed or relabeled. */
  onNodesChanged(): void {
    for (const tally of this.#tallies.values()) tally.onNodesChanged()
  }

  /** Drops all tallies. Called when namespace labels, on which queries may depend, have changed. */
  clear(): void {
    this.#tallies.clear()
  }
}
