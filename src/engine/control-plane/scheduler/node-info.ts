import type { Node, Pod, Taint } from '../../api/generated/core-v1'
import type { Labels } from '../../api/machinery/selectors'
import { claimKeysOf } from '../../api/storage/claims'
import { hostPortsOf } from '../../api/workloads/host-ports'
import { type AffinityTerms, affinityTerms } from './affinity-term'
import type { Resources } from './resources'
import {
  addResources,
  emptyResources,
  podRequests,
  podRequestsForScoring,
  resourcesOf,
} from './resources'

/**
 * A pod with the values that the scheduler precomputes from it: the scheduler framework's
 * `PodInfo`.
 */
export interface PodInfo {
  readonly pod: Pod
  readonly uid: string
  readonly requests: Resources
  /** The pod's requests for scoring, with defaults for containers that request no CPU or memory. */
  readonly scoring: Resources
  readonly hostPorts: readonly string[]
  readonly terms: AffinityTerms | undefined
  /** The `namespace/name` of each of the pod's claims. */
  readonly claimKeys: readonly string[]
}

export const priorityOf = (pod: Pod): number => pod.spec.priority ?? 0

export function podInfo(pod: Pod): PodInfo {
  return {
    pod,
    uid: pod.metadata.uid ?? '',
    requests: podRequests(pod),
    scoring: podRequestsForScoring(pod),
    hostPorts: hostPortsOf(pod.spec),
    terms: affinityTerms(pod),
    claimKeys: claimKeysOf(pod),
  }
}

/**
 * Returns a `PodInfo` for a newer version of a pod, and reuses the precomputed values. Only for
 * changes that do not affect them.
 */
export function withUpdatedPod(info: PodInfo, pod: Pod): PodInfo {
  const { uid, requests, scoring, hostPorts, terms, claimKeys } = info
  return { pod, uid, requests, scoring, hostPorts, terms, claimKeys }
}

/**
 * A node's allocatable resources and the aggregated requests of its pods, including assumed pods:
 * the scheduler framework's `NodeInfo`.
 */
export class NodeInfo {
  readonly name: string
  /** The Node object. Undefined if the node has been deleted or not observed yet. */
  node: Node | undefined
  labels: Labels = {}
  taints: readonly Taint[] | undefined
  /** Whether the node is cordoned. */
  unschedulable = false
  allocatable: Resources = emptyResources()
  podsMax = 0
  readonly pods = new Map<string, PodInfo>()
  readonly requested = emptyResources()
  /** The sum of the pods' requests for scoring: upstream's `NonZeroRequested`. */
  readonly scoring = emptyResources()
  readonly hostPorts = new Map<string, number>()
  /** How often the node's pods refer to each claim, by its key: upstream's `PVCRefCounts`. */
  readonly claims = new Map<string, number>()
  /** The size in bytes of each image on the node, by image name. */
  images = new Map<string, number>()

  constructor(name: string) {
    this.name = name
  }

  setNode(node: Node): void {
    if (this.node?.status.allocatable !== node.status.allocatable) {
      this.allocatable = resourcesOf(node.status.allocatable)
      this.podsMax = this.allocatable.scalars.get('pods') ?? 0
    }
    if (this.node?.status.images !== node.status.images) {
      this.images = new Map()
      for (const { names = [], sizeBytes = 0 } of node.status.images ?? []) {
        for (const name of names) this.images.set(name, sizeBytes)
      }
    }
    this.node = node
    this.labels = node.metadata.labels ?? {}
    this.taints = node.spec.taints
    this.unschedulable = !!node.spec.unschedulable
  }

  add(info: PodInfo): void {
    this.pods.set(info.uid, info)
    this.#count(info, 1)
  }

  remove(uid: string): PodInfo | undefined {
    const info = this.pods.get(uid)
    if (!info) return undefined
    this.pods.delete(uid)
    this.#count(info, -1)
    return info
  }

  /**
   * Replaces a pod's object after a change that does not affect its precomputed values, such as a
   * status update.
   */
  refresh(info: PodInfo, pod: Pod): void {
    this.pods.set(info.uid, withUpdatedPod(info, pod))
  }

  #count(info: PodInfo, sign: 1 | -1): void {
    addResources(this.requested, info.requests, sign)
    addResources(this.scoring, info.scoring, sign)
    for (const port of info.hostPorts) countUser(this.hostPorts, port, sign)
    for (const key of info.claimKeys) countUser(this.claims, key, sign)
  }
}

function countUser(counts: Map<string, number>, key: string, sign: 1 | -1): void {
  const users = (counts.get(key) ?? 0) + sign
  if (users > 0) counts.set(key, users)
  else counts.delete(key)
}
