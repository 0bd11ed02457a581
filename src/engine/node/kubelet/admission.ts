import type { Node, Pod, Taint } from '../../api/generated/core-v1'
import { mustQuantity, quantityValue } from '../../api/machinery/quantity'
import { hostPortsConflict, hostPortsOf } from '../../api/workloads/host-ports'
import { matchesNodeAffinity } from '../../api/workloads/node-selector'
import {
  effectiveRequests,
  type ResourceList,
  type WholeAmounts,
  wholeAmountsOf,
} from '../../api/workloads/pod-total'
import { tolerates } from '../../api/workloads/toleration'

export interface AdmitRejection {
  readonly reason: string
  readonly message: string
}

interface Requests {
  readonly milliCpu: number
  readonly memory: number
  readonly storage: number
}

const zero: Requests = { milliCpu: 0, memory: 0, storage: 0 }

function add(a: Requests, b: Requests): Requests {
  return {
    milliCpu: a.milliCpu + b.milliCpu,
    memory: a.memory + b.memory,
    storage: a.storage + b.storage,
  }
}

function requestsOf(amounts: WholeAmounts): Requests {
  if (amounts.size === 0) return zero
  return {
    milliCpu: amounts.get('cpu') ?? 0,
    memory: amounts.get('memory') ?? 0,
    storage: amounts.get('ephemeral-storage') ?? 0,
  }
}

/** The resources and host ports that a pod needs from its node, computed once for admission. */
export interface Footprint {
  readonly requests: Requests
  /** The pod's host ports, each as `TCP/0.0.0.0/8080`. */
  readonly hostPorts: readonly string[]
}

export function footprintOf(pod: Pod): Footprint {
  return { requests: requestsOf(effectiveRequests(pod.spec)), hostPorts: hostPortsOf(pod.spec) }
}

/** Another pod on the same node, as admission sees it. */
export interface OtherPod {
  readonly isActive: boolean
  readonly footprint: Footprint
}

/**
 * The kubelet's `canAdmitPod`: returns why this node cannot run a pod that is bound to it.
 * Undefined if the pod is admitted.
 */
export function admitPod(
  node: Node,
  pod: Pod,
  footprint: Footprint,
  otherPods: readonly OtherPod[],
): AdmitRejection | undefined {
  if (pod.spec?.os && pod.spec.os.name !== 'linux') {
    const message = "Failed to admit pod as the OS field doesn't match node OS"
    return { reason: 'PodOSNotSupported', message }
  }
  const allocatable = node.status?.allocatable
  const pods = quantityValue(mustQuantity(allocatable?.pods ?? '110'))
  const requestsNothing = footprint.requests === zero && footprint.hostPorts.length === 0
  if (requestsNothing && otherPods.length < pods) return checkPredicates(node, pod)
  const others = otherPods.filter((other) => other.isActive).map((other) => other.footprint)
  if (others.length + 1 > pods) return insufficientResource('pods', 1, others.length, pods)
  const shortage = checkRequests(
    requestsOf(wholeAmountsOf(allocatable)),
    footprint.requests,
    others,
  )
  if (shortage) return shortage
  return checkPredicates(node, pod, () =>
    footprint.hostPorts.every((port) =>
      others.every((other) => other.hostPorts.every((used) => !hostPortsConflict(port, used))),
    ),
  )
}

/** Returns the first resource of which too little is left. Undefined if the requests fit. */
function checkRequests(
  available: Requests,
  requested: Requests,
  others: readonly Footprint[],
): AdmitRejection | undefined {
  const used = others.reduce((sum, other) => add(sum, other.requests), zero)
  const checks = [
    ['cpu', requested.milliCpu, used.milliCpu, available.milliCpu],
    ['memory', requested.memory, used.memory, available.memory],
    ['ephemeral-storage', requested.storage, used.storage, available.storage],
  ] as const
  for (const [name, request, inUse, capacity] of checks) {
    if (request > 0 && request + inUse > capacity)
      return insufficientResource(name, request, inUse, capacity)
  }
  return undefined
}

/**
 * Returns the reason and message of `PodResizePending` for a pod's new requests: `Infeasible` if
 * they can never fit on the node, and `Deferred` if other pods take the room. Undefined if they fit.
 */
export function checkResize(
  allocatable: ResourceList,
  { requests }: Footprint,
  otherPods: readonly OtherPod[],
): AdmitRejection | undefined {
  const available = requestsOf(wholeAmountsOf(allocatable))
  for (const [name, field] of [
    ['memory', 'memory'],
    ['cpu', 'milliCpu'],
  ] as const) {
    if (requests[field] <= available[field]) continue
    const numbers = `requested: ${requests[field]}, capacity: ${available[field]}`
    return {
      reason: 'Infeasible',
      message: `Node didn't have enough capacity: ${name}, ${numbers}`,
    }
  }
  const others = otherPods.filter((other) => other.isActive).map((other) => other.footprint)
  const shortage = checkRequests(available, requests, others)
  return shortage && { reason: 'Deferred', message: shortage.message }
}

/**
 * Repeats the scheduler's checks of node affinity, host ports and NoExecute taints, because a pod
 * can be bound without the scheduler.
 */
function checkPredicates(
  node: Node,
  pod: Pod,
  portsAreFree: () => boolean = () => true,
): AdmitRejection | undefined {
  if (!matchesNodeAffinity(node, pod.spec)) {
    return predicateFailure('NodeAffinity', "node(s) didn't match Pod's node affinity/selector")
  }
  if (!portsAreFree()) {
    return predicateFailure(
      'NodePorts',
      "node(s) didn't have free ports for the requested pod ports",
    )
  }
  const isTolerated = (taint: Taint) =>
    taint.effect !== 'NoExecute' ||
    pod.spec?.tolerations?.some((toleration) => tolerates(toleration, taint))
  if (node.spec?.taints?.every(isTolerated) ?? true) return undefined
  return predicateFailure('TaintToleration', "node(s) had taints that the pod didn't tolerate")
}

const predicateFailure = (predicate: string, reason: string): AdmitRejection => ({
  reason: predicate,
  message: `Predicate ${predicate} failed: ${reason}`,
})

function insufficientResource(
  name: string,
  requested: number,
  used: number,
  capacity: number,
): AdmitRejection {
  const numbers = `requested: ${requested}, used: ${used}, capacity: ${capacity}`
  return {
    reason: `OutOf${name}`,
    message: `Node didn't have enough resource: ${name}, ${numbers}`,
  }
}
