import type { Node, Pod } from '../../../api/generated/core-v1'
import { type ClusterInfo, type Rejection, type SchedulerPlugin, scoreMax } from '../framework'
import { type NodeInfo, type PodInfo, priorityOf } from '../node-info'
import { type Resources, resourcesOf } from '../resources'

const name = 'NodeResourcesFit'

interface Shortage {
  readonly reasons: string[]
  unresolvable: boolean
}

/**
 * Whether a request exceeds a node's free amount of a resource. A zero request always fits, even on
 * an overcommitted node.
 */
function isInsufficient(request: number, used: number, available: number): boolean {
  return request > 0 && request > available - used
}

function findShortages({ requests }: PodInfo, { requested, allocatable }: NodeInfo): Shortage {
  const shortage: Shortage = { reasons: [], unresolvable: false }
  const check = (resource: string, request: number, used: number, available: number) => {
    if (!isInsufficient(request, used, available)) return
    shortage.reasons.push(`Insufficient ${resource}`)
    if (request > available) shortage.unresolvable = true
  }
  check('cpu', requests.milliCpu, requested.milliCpu, allocatable.milliCpu)
  check('memory', requests.memoryBytes, requested.memoryBytes, allocatable.memoryBytes)
  const { ephemeralBytes } = requests
  check('ephemeral-storage', ephemeralBytes, requested.ephemeralBytes, allocatable.ephemeralBytes)
  for (const [resource, request] of requests.scalars) {
    const used = requested.scalars.get(resource) ?? 0
    check(resource, request, used, allocatable.scalars.get(resource) ?? 0)
  }
  return shortage
}

/**
 * The fast path of the filter: whether the CPU, memory and ephemeral storage requests fit. Always
 * false for a pod that requests other resources, which needs the full check.
 */
function fits(requests: Resources, requested: Resources, allocatable: Resources): boolean {
  return (
    requests.scalars.size === 0 &&
    !isInsufficient(requests.milliCpu, requested.milliCpu, allocatable.milliCpu) &&
    !isInsufficient(requests.memoryBytes, requested.memoryBytes, allocatable.memoryBytes) &&
    !isInsufficient(requests.ephemeralBytes, requested.ephemeralBytes, allocatable.ephemeralBytes)
  )
}

function reject(pod: PodInfo, node: NodeInfo): Rejection | undefined {
  const full = node.pods.size + 1 > node.podsMax
  if (!full && fits(pod.requests, node.requested, node.allocatable)) return undefined
  const { reasons, unresolvable } = findShortages(pod, node)
  if (full) reasons.unshift('Too many pods')
  return reasons.length > 0 ? { plugin: name, reasons, unresolvable } : undefined
}

function freeFractionScore(request: number, used: number, available: number): number {
  const total = request + used
  return total > available ? 0 : Math.floor(((available - total) * scoreMax) / available)
}

/**
 * The LeastAllocated scoring strategy, with equal weights for CPU and memory: the less of a node is
 * requested, the higher its score.
 */
function leastAllocated({ scoring: request }: PodInfo, node: NodeInfo): number {
  const { scoring: used, allocatable } = node
  let sum = 0
  let resources = 0
  if (allocatable.milliCpu > 0) {
    sum += freeFractionScore(request.milliCpu, used.milliCpu, allocatable.milliCpu)
    resources++
  }
  if (allocatable.memoryBytes > 0) {
    sum += freeFractionScore(request.memoryBytes, used.memoryBytes, allocatable.memoryBytes)
    resources++
  }
  return resources === 0 ? 0 : Math.floor(sum / resources)
}

/** Whether a pod's requests would fit on a node if the node were empty. */
function couldFit(requests: Resources, node: Node): boolean {
  const available = resourcesOf(node.status.allocatable)
  for (const [resource, request] of requests.scalars) {
    if (request > (available.scalars.get(resource) ?? 0)) return false
  }
  return (
    requests.milliCpu <= available.milliCpu &&
    requests.memoryBytes <= available.memoryBytes &&
    requests.ephemeralBytes <= available.ephemeralBytes
  )
}

/**
 * The queueing hint for a deleted pod. Requeues a waiting pod that now fits on the node, has a
 * positive priority and so may preempt, or is nominated. Upstream requeues the other pods too, and
 * finds them still unschedulable.
 */
function isSchedulableAfterPodDelete(
  waiting: PodInfo,
  deleted: Pod,
  cluster: ClusterInfo,
): boolean {
  const node = cluster.nodes.get(deleted.spec.nodeName ?? '')
  if (!node || priorityOf(waiting.pod) > 0 || reject(waiting, node) === undefined) return true
  return cluster.nominations.nodeOf(waiting.uid) !== undefined
}

/**
 * kube-scheduler's NodeResourcesFit plugin. Rejects nodes that lack the resources that the pod
 * requests, and scores by LeastAllocated.
 */
export const nodeResourcesFit: SchedulerPlugin = {
  name,
  weight: 1,
  events: ['NodeAdd', 'NodeAllocatable', 'AssignedPodScaleDown', 'AssignedPodDelete'],
  filterStep: (pod) => ({ reject: (node) => reject(pod, node) }),
  scoreStep: (pod) => ({ score: (node) => leastAllocated(pod, node) }),
  queueingHint(waiting, change, cluster) {
    if ('node' in change) return couldFit(waiting.requests, change.node)
    return 'pod' in change ? isSchedulableAfterPodDelete(waiting, change.pod, cluster) : true
  },
}
