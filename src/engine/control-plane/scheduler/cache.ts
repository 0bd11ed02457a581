import type { Node, Pod } from '../../api/generated/core-v1'
import { semanticEqual } from '../../api/machinery/semantic-equal'
import { reservedSpec } from '../../api/workloads/pod-resize'
import type { Devices } from './devices/devices'
import type { ClusterInfo } from './framework'
import type { SchedulerListers } from './listers'
import { NodeInfo, type PodInfo, podInfo } from './node-info'
import { interleaveZones, zoneOf } from './node-order'
import { Nominations } from './nominations'
import { type PodQuery, type PodTally, PodTallyCache } from './pod-tally'
import { TermIndex } from './term-index'

const noImages: ReadonlyMap<string, number> = new Map()

/**
 * The scheduler cache (upstream's `backend/cache`): the nodes and the pods placed on them. A placed
 * pod is either bound, or assumed while the informer has not yet shown its binding.
 */
export class SchedulerCache implements ClusterInfo {
  devices: Devices | undefined
  readonly nodes = new Map<string, NodeInfo>()
  readonly antiAffinity = new TermIndex()
  readonly preferences = new TermIndex()
  readonly nominations = new Nominations()
  readonly listers: SchedulerListers
  /** Placeholders, by name, for nodes that have pods but have been deleted or not observed yet. */
  readonly #missingNodes = new Map<string, NodeInfo>()
  /** The node of each placed pod, by pod UID. */
  readonly #placed = new Map<string, NodeInfo>()
  readonly #assumed = new Set<string>()
  readonly #imageNodes = new Map<string, number>()
  readonly #tallies = new PodTallyCache()
  /** Caches `countLabelValues` by label key. Cleared when a node is added, removed or relabeled. */
  readonly #labelValueCountCache = new Map<string, number>()
  #nodeList: readonly NodeInfo[] | undefined

  constructor(listers: SchedulerListers) {
    this.listers = listers
  }

  get nodeList(): readonly NodeInfo[] {
    this.#nodeList ??= interleaveZones(this.nodes.values())
    return this.#nodeList
  }

  countLabelValues(label: string): number {
    let count = this.#labelValueCountCache.get(label)
    if (count === undefined) {
      count = new Set(this.nodeList.map(({ labels }) => labels[label] ?? '')).size
      this.#labelValueCountCache.set(label, count)
    }
    return count
  }

  nodesWithImage(name: string): number {
    return this.#imageNodes.get(name) ?? 0
  }

  tally(query: PodQuery): PodTally {
    return this.#tallies.get(query, this.#allNodes())
  }

  onNamespacesChanged(): void {
    this.#tallies.clear()
  }

  setNode(node: Node): void {
    const { name } = node.metadata
    let info = this.nodes.get(name)
    const zone = info && zoneOf(info)
    if (!info) {
      info = this.#missingNodes.get(name) ?? new NodeInfo(name)
      this.#missingNodes.delete(name)
      this.nodes.set(name, info)
    }
    const before = info.images
    const { labels } = info
    info.setNode(node)
    if (zone === undefined || labels !== info.labels) this.#onLabelsChanged()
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
    this.#onLabelsChanged()
    if (info.pods.size > 0) this.#missingNodes.set(name, info)
  }

  #onLabelsChanged(): void {
    this.#labelValueCountCache.clear()
    this.#tallies.onNodesChanged()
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
    const currentNode = this.#placed.get(uid)
    const info = currentNode?.pods.get(uid)
    const same =
      info &&
      (reservedSpec(info.pod) === reservedSpec(pod) ||
        (confirmed && differsOnlyByBinding(info, pod)))
    if (same && currentNode?.name === pod.spec.nodeName) {
      this.#refresh(currentNode, info, pod)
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
    const nodeInfo = this.#placed.get(uid)
    const info = nodeInfo?.remove(uid)
    if (!nodeInfo || !info) return false
    this.#placed.delete(uid)
    this.#assumed.delete(uid)
    this.#count(info, nodeInfo, -1)
    if (nodeInfo.pods.size === 0) this.#missingNodes.delete(nodeInfo.name)
    return true
  }

  #place(info: PodInfo, node: string): void {
    this.removePod(info.uid)
    let nodeInfo = this.nodes.get(node) ?? this.#missingNodes.get(node)
    if (!nodeInfo) {
      nodeInfo = new NodeInfo(node)
      this.#missingNodes.set(node, nodeInfo)
    }
    nodeInfo.add(info)
    this.#placed.set(info.uid, nodeInfo)
    this.#count(info, nodeInfo, 1)
  }

  #refresh(nodeInfo: NodeInfo, info: PodInfo, pod: Pod): void {
    const { metadata } = info.pod
    const sameForTallies =
      metadata.labels === pod.metadata.labels &&
      metadata.deletionTimestamp === pod.metadata.deletionTimestamp
    if (!sameForTallies) this.#tallies.count(info.pod, nodeInfo, -1)
    nodeInfo.refresh(info, pod)
    if (!sameForTallies) this.#tallies.count(pod, nodeInfo, 1)
  }

  #count({ pod, terms }: PodInfo, nodeInfo: NodeInfo, sign: 1 | -1): void {
    this.#tallies.count(pod, nodeInfo, sign)
    if (!terms) return
    this.antiAffinity.count(terms.antiAffinity, nodeInfo, sign)
    this.preferences.count(terms.forOthers, nodeInfo, sign)
  }

  *#allNodes(): Generator<NodeInfo> {
    yield* this.nodes.values()
    yield* this.#missingNodes.values()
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
function differsOnlyByBinding({ pod: assumed, terms }: PodInfo, bound: Pod): boolean {
  const { generation, labels } = bound.metadata
  // Binding adds the node's topology labels to the pod. Labels affect a `PodInfo` only through its
  // affinity terms.
  if (terms && !semanticEqual(assumed.metadata.labels, labels)) return false
  // Every change to a pod's spec other than the binding increments `metadata.generation`.
  if (generation !== undefined && generation === assumed.metadata.generation) return true
  return semanticEqual({ ...assumed.spec, nodeName: bound.spec.nodeName }, bound.spec)
}
