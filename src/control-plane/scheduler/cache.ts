import type { Node, Pod } from '../../api/generated/core-v1'
import { semanticEqual } from '../../api/machinery/semantic-equal'
import type { Cluster } from './framework'
import { NodeInfo, type PodInfo, podInfo } from './node-info'
import { zoneOf, zonesInTurn } from './node-order'
import { Nominations } from './nominations'
import { type PodQuery, PodTallies, type PodTally } from './pod-tally'
import type { SchedulingSnapshot } from './surroundings'
import { TermIndex } from './term-index'

const noImages: ReadonlyMap<string, number> = new Map()

/**
 * The scheduler cache (upstream's `backend/cache`): the nodes and the pods placed on them. A placed
 * pod is either bound, or assumed while the informer has not yet shown its binding.
 */
export class SchedulerCache implements Cluster {
  readonly nodes = new Map<string, NodeInfo>()
  readonly antiAffinity = new TermIndex()
  readonly preferences = new TermIndex()
  readonly nominations = new Nominations()
  readonly surroundings: SchedulingSnapshot
  /** Placeholders, by name, for nodes that have pods but have been deleted or not observed yet. */
  readonly #homeless = new Map<string, NodeInfo>()
  /** The node of each placed pod, by pod UID. */
  readonly #placed = new Map<string, NodeInfo>()
  readonly #assumed = new Set<string>()
  readonly #imageNodes = new Map<string, number>()
  readonly #tallies = new PodTallies()
  /** Caches `countLabelValues` by label key. Cleared when a node is added, removed or relabeled. */
  readonly #values = new Map<string, number>()
  #nodeList: readonly NodeInfo[] | undefined

  constructor(surroundings: SchedulingSnapshot) {
    this.surroundings = surroundings
  }

  get nodeList(): readonly NodeInfo[] {
    this.#nodeList ??= zonesInTurn(this.nodes.values())
    return this.#nodeList
  }

  valuesOf(label: string): number {
    let count = this.#values.get(label)
    if (count === undefined) {
      count = new Set(this.nodeList.map(({ labels }) => labels[label] ?? '')).size
      this.#values.set(label, count)
    }
    return count
  }

  nodesWithImage(name: string): number {
    return this.#imageNodes.get(name) ?? 0
  }

  tally(query: PodQuery): PodTally {
    return this.#tallies.get(query, this.#everywhere())
  }

  namespacesChanged(): void {
    this.#tallies.clear()
  }

  setNode(node: Node): void {
    const { name } = node.metadata
    let info = this.nodes.get(name)
    const zone = info && zoneOf(info)
    if (!info) {
      info = this.#homeless.get(name) ?? new NodeInfo(name)
      this.#homeless.delete(name)
      this.nodes.set(name, info)
    }
    const before = info.images
    const { labels } = info
    info.setNode(node)
    if (zone === undefined || labels !== info.labels) this.#labelsChanged()
    if (zoneOf(info) !== zone) this.#nodeList = undefined
    if (before !== info.images) this.#countImages(before, info.images)
  }

  removeNode(name: string): void {
    const info = this.nodes.get(name)
    if (!info) return
    this.nodes.delete(name)
    this.#nodeList = undefined
    this.#countImages(info.images, noImages)
    info.images = new Map()
    info.node = undefined
    this.#labelsChanged()
    if (info.pods.size > 0) this.#homeless.set(name, info)
  }

  #labelsChanged(): void {
    this.#values.clear()
    this.#tallies.nodesChanged()
  }

  /**
   * Adds or updates a bound pod from the informer, which confirms an assumed pod. A terminated or
   * unbound pod is removed.
   */
  setPod(pod: Pod): void {
    const uid = pod.metadata.uid ?? ''
    const { phase } = pod.status
    if (phase === 'Succeeded' || phase === 'Failed' || !pod.spec.nodeName) {
      this.removePod(uid)
      return
    }
    const confirmed = this.#assumed.delete(uid)
    this.nominations.delete(uid)
    const known = this.#placed.get(uid)
    const info = known?.pods.get(uid)
    const same = info && (info.pod.spec === pod.spec || (confirmed && sameBut(info, pod)))
    if (same && known?.name === pod.spec.nodeName) {
      this.#refresh(known, info, pod)
    } else this.#place(podInfo(pod), pod.spec.nodeName)
  }

  /** Counts a pod on a node before its binding is confirmed: upstream's `AssumePod`. */
  assume(info: PodInfo, node: string): void {
    this.#assumed.add(info.uid)
    this.nominations.delete(info.uid)
    this.#place(info, node)
  }

  isAssumed(uid: string): boolean {
    return this.#assumed.has(uid)
  }

  /**
   * Removes an assumed pod whose binding failed: upstream's `ForgetPod`. A confirmed pod is not
   * affected.
   */
  forget(uid: string): void {
    if (this.#assumed.has(uid)) this.removePod(uid)
  }

  /** Removes a pod from its node. Returns false if the pod was not in the cache. */
  removePod(uid: string): boolean {
    const home = this.#placed.get(uid)
    const info = home?.remove(uid)
    if (!home || !info) return false
    this.#placed.delete(uid)
    this.#assumed.delete(uid)
    this.#count(info, home, -1)
    if (home.pods.size === 0) this.#homeless.delete(home.name)
    return true
  }

  #place(info: PodInfo, node: string): void {
    this.removePod(info.uid)
    let home = this.nodes.get(node) ?? this.#homeless.get(node)
    if (!home) {
      home = new NodeInfo(node)
      this.#homeless.set(node, home)
    }
    home.add(info)
    this.#placed.set(info.uid, home)
    this.#count(info, home, 1)
  }

  #refresh(home: NodeInfo, info: PodInfo, pod: Pod): void {
    const { metadata } = info.pod
    const counted =
      metadata.labels === pod.metadata.labels &&
      metadata.deletionTimestamp === pod.metadata.deletionTimestamp
    if (!counted) this.#tallies.count(info.pod, home, -1)
    home.refresh(info, pod)
    if (!counted) this.#tallies.count(pod, home, 1)
  }

  #count({ pod, terms }: PodInfo, home: NodeInfo, sign: 1 | -1): void {
    this.#tallies.count(pod, home, sign)
    if (!terms) return
    this.antiAffinity.count(terms.antiAffinity, home, sign)
    this.preferences.count(terms.forOthers, home, sign)
  }

  *#everywhere(): Generator<NodeInfo> {
    yield* this.nodes.values()
    yield* this.#homeless.values()
  }

  #countImages(before: ReadonlyMap<string, number>, after: ReadonlyMap<string, number>): void {
    for (const name of before.keys()) {
      const nodes = (this.#imageNodes.get(name) ?? 0) - 1
      if (nodes > 0) this.#imageNodes.set(name, nodes)
      else this.#imageNodes.delete(name)
    }
    for (const name of after.keys()) {
      this.#imageNodes.set(name, (this.#imageNodes.get(name) ?? 0) + 1)
    }
  }
}

/**
 * Whether a bound pod differs from its assumed version only by the binding, so that its `PodInfo`
 * can be reused.
 */
function sameBut({ pod: assumed, terms }: PodInfo, bound: Pod): boolean {
  const { generation, labels } = bound.metadata
  // Binding adds the node's topology labels to the pod. Labels affect a `PodInfo` only through its
  // affinity terms.
  if (terms && !semanticEqual(assumed.metadata.labels, labels)) return false
  // Any other change to the spec increments the generation.
  if (generation !== undefined && generation === assumed.metadata.generation) return true
  return semanticEqual({ ...assumed.spec, nodeName: bound.spec.nodeName }, bound.spec)
}
