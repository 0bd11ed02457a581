import { type AffinityTerm, type NamespaceLabels, termMatches } from '../affinity-term'
import { type ClusterInfo, type Rejection, type SchedulerPlugin, scoreMax } from '../framework'
import type { NodeInfo, PodInfo } from '../node-info'
import type { PodQuery } from '../pod-tally'

const name = 'InterPodAffinity'

const affinityRejection: Rejection = {
  plugin: name,
  reasons: ["node(s) didn't match pod affinity rules"],
  unresolvable: true,
}
const antiAffinityRejection: Rejection = {
  plugin: name,
  reasons: ["node(s) didn't match pod anti-affinity rules"],
  unresolvable: false,
}
const existingAntiAffinityRejection: Rejection = {
  plugin: name,
  reasons: ["node(s) didn't satisfy existing pods anti-affinity rules"],
  unresolvable: false,
}

/** Sums of pod counts or weights, by topology key and value. An absent pair counts as zero. */
class TopologySums {
  readonly #byKey = new Map<string, Map<string, number>>()

  get empty(): boolean {
    return this.#byKey.size === 0
  }

  add(key: string, node: NodeInfo, amount: number): void {
    const value = node.labels[key]
    if (value === undefined || !node.node) return
    let sums = this.#byKey.get(key)
    if (!sums) {
      sums = new Map()
      this.#byKey.set(key, sums)
    }
    sums.set(value, (sums.get(value) ?? 0) + amount)
  }

  /**
   * Adds `amount` to the sum of the node's topology domain, and deletes the domain's entry if the
   * sum becomes zero.
   */
  addAndPrune(key: string, node: NodeInfo, amount: number): void {
    this.add(key, node, amount)
    const value = node.labels[key]
    const sums = this.#byKey.get(key)
    if (!sums || value === undefined || sums.get(value) !== 0) return
    sums.delete(value)
    if (sums.size === 0) this.#byKey.delete(key)
  }

  get(key: string, value: string): number {
    return this.#byKey.get(key)?.get(value) ?? 0
  }

  /** Adds up the sums of all topology domains that the node belongs to. */
  total({ labels }: NodeInfo): number {
    let total = 0
    for (const [key, sums] of this.#byKey) {
      const value = labels[key]
      if (value !== undefined) total += sums.get(value) ?? 0
    }
    return total
  }
}

function namespaceLabels({ listers }: ClusterInfo): NamespaceLabels {
  return (namespace) => listers.namespaces.get(namespace)?.metadata.labels
}

function queryOf(terms: readonly AffinityTerm[], labelsOf: NamespaceLabels): PodQuery {
  return {
    key: `affinity|${terms.map(({ key }) => key).join('&')}`,
    matches: (pod) => terms.every((term) => termMatches(term, pod, labelsOf)),
  }
}

/** Counts the placed pods that match all of the required affinity terms, by topology domain. */
function countAffinityMatches(terms: readonly AffinityTerm[], cluster: ClusterInfo): TopologySums {
  const sums = new TopologySums()
  if (terms.length === 0) return sums
  for (const [node, pods] of cluster.tally(queryOf(terms, namespaceLabels(cluster))).counts) {
    for (const { topologyKey } of terms) sums.add(topologyKey, node, pods)
  }
  return sums
}

/**
 * Adds the number of placed pods that match each term to `sums`, by topology domain and multiplied
 * by the term's weight (1 for a required term).
 */
function countMatchesPerTerm(
  terms: readonly AffinityTerm[],
  cluster: ClusterInfo,
  sums: TopologySums,
): TopologySums {
  const labelsOf = namespaceLabels(cluster)
  for (const term of terms) {
    const { counts } = cluster.tally(queryOf([term], labelsOf))
    for (const [node, pods] of counts) sums.add(term.topologyKey, node, pods * (term.weight || 1))
  }
  return sums
}

/**
 * Counts the placed pods' required anti-affinity terms that match the incoming pod, by topology
 * domain.
 */
function countExistingAntiAffinity(pod: PodInfo, cluster: ClusterInfo): TopologySums {
  const sums = new TopologySums()
  const labelsOf = namespaceLabels(cluster)
  for (const { term, nodes } of cluster.antiAffinity.groups()) {
    if (!termMatches(term, pod.pod, labelsOf)) continue
    for (const [node, pods] of nodes) sums.add(term.topologyKey, node, pods)
  }
  return sums
}

/**
 * InterPodAffinity's PreFilter state for one pod: the matches of its required terms, and the placed
 * pods' anti-affinity terms that match it.
 */
class PreFilterState {
  readonly #pod: PodInfo
  readonly #labelsOf: NamespaceLabels
  readonly #affinity: readonly AffinityTerm[]
  readonly #antiAffinity: readonly AffinityTerm[]
  readonly #affinityCounts: TopologySums
  readonly #antiAffinityCounts: TopologySums
  readonly #existingAntiAffinityCounts: TopologySums

  constructor(pod: PodInfo, cluster: ClusterInfo) {
    this.#pod = pod
    this.#labelsOf = namespaceLabels(cluster)
    this.#affinity = pod.terms?.affinity ?? []
    this.#antiAffinity = pod.terms?.antiAffinity ?? []
    this.#affinityCounts = countAffinityMatches(this.#affinity, cluster)
    this.#antiAffinityCounts = countMatchesPerTerm(this.#antiAffinity, cluster, new TopologySums())
    this.#existingAntiAffinityCounts = countExistingAntiAffinity(pod, cluster)
  }

  /** Whether the InterPodAffinity filter would pass every node for this pod. */
  get canSkip(): boolean {
    return (
      this.#affinity.length + this.#antiAffinity.length === 0 &&
      this.#existingAntiAffinityCounts.empty
    )
  }

  reject(node: NodeInfo): Rejection | undefined {
    if (!this.#satisfiesAffinity(node)) return affinityRejection
    for (const { topologyKey } of this.#antiAffinity) {
      const value = node.labels[topologyKey]
      if (value !== undefined && this.#antiAffinityCounts.get(topologyKey, value) > 0)
        return antiAffinityRejection
    }
    return !this.#existingAntiAffinityCounts.empty &&
      this.#existingAntiAffinityCounts.total(node) > 0
      ? existingAntiAffinityRejection
      : undefined
  }

  /**
   * Whether a node satisfies the pod's required affinity. If no placed pod matches the terms but
   * the pod itself does, it is the first of its group and may use any node that has the topology
   * keys.
   */
  #satisfiesAffinity({ labels }: NodeInfo): boolean {
    let all = true
    for (const { topologyKey } of this.#affinity) {
      const value = labels[topologyKey]
      if (value === undefined) return false
      if (this.#affinityCounts.get(topologyKey, value) <= 0) all = false
    }
    return all || (this.#affinityCounts.empty && this.#matchesAll(this.#pod))
  }

  #matchesAll({ pod }: PodInfo): boolean {
    return this.#affinity.every((term) => termMatches(term, pod, this.#labelsOf))
  }

  addOrRemovePod(other: PodInfo, node: NodeInfo, sign: 1 | -1): void {
    for (const term of other.terms?.antiAffinity ?? []) {
      if (!termMatches(term, this.#pod.pod, this.#labelsOf)) continue
      this.#existingAntiAffinityCounts.addAndPrune(term.topologyKey, node, sign)
    }
    for (const term of this.#antiAffinity) {
      if (!termMatches(term, other.pod, this.#labelsOf)) continue
      this.#antiAffinityCounts.addAndPrune(term.topologyKey, node, sign)
    }
    if (this.#affinity.length === 0 || !this.#matchesAll(other)) return
    for (const { topologyKey } of this.#affinity)
      this.#affinityCounts.addAndPrune(topologyKey, node, sign)
  }
}

/**
 * Scales scores in place so that the lowest is 0 and the highest is 100. If all scores are equal,
 * they become 0.
 */
function normalizeMinMax(scores: number[]): void {
  let lowest = Number.MAX_SAFE_INTEGER
  let highest = Number.MIN_SAFE_INTEGER
  for (const score of scores) {
    if (score < lowest) lowest = score
    if (score > highest) highest = score
  }
  const range = highest - lowest
  for (let index = 0; index < scores.length; index++) {
    const above = (scores[index] as number) - lowest
    scores[index] = range > 0 ? Math.floor(scoreMax * (above / range)) : 0
  }
}

/**
 * kube-scheduler's InterPodAffinity plugin. Filters by required pod affinity and anti-affinity, and
 * scores by the preferred terms of both the incoming pod and the placed pods.
 */
export const interPodAffinity: SchedulerPlugin = {
  name,
  weight: 2,
  events: ['NodeAdd', 'NodeLabel', 'AssignedPodAdd', 'AssignedPodLabels', 'AssignedPodDelete'],
  filterStep(pod, cluster) {
    if (!pod.terms && cluster.antiAffinity.size === 0) return undefined
    const state = new PreFilterState(pod, cluster)
    if (state.canSkip) return undefined
    return {
      reject: (node) => state.reject(node),
      addOrRemovePod: (other, node, sign) => state.addOrRemovePod(other, node, sign),
    }
  },
  scoreStep(pod, cluster) {
    const preferred = pod.terms?.preferred ?? []
    if (preferred.length === 0 && cluster.preferences.size === 0) return undefined
    const sums = countMatchesPerTerm(preferred, cluster, new TopologySums())
    const labelsOf = namespaceLabels(cluster)
    for (const { term, nodes } of cluster.preferences.groups()) {
      if (!termMatches(term, pod.pod, labelsOf)) continue
      for (const [node, pods] of nodes) sums.add(term.topologyKey, node, pods * term.weight)
    }
    if (sums.empty) return undefined
    return { score: (node) => sums.total(node), normalize: normalizeMinMax }
  },
  /**
   * An added pod helps only a waiting pod whose required affinity matches it. Every other
   * registered event requeues the pod.
   */
  queueingHint({ terms, pod }, change, cluster) {
    if (change.type !== 'AssignedPodAdd') return true
    const labelsOf = namespaceLabels(cluster)
    if (change.pod.metadata.uid === pod.metadata.uid) return false
    return !!terms?.affinity.some((term) => termMatches(term, change.pod, labelsOf))
  },
}
