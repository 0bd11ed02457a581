import type { Node, Pod, Taint } from '../../api/generated/core-v1'
import { hostPortsConflict, hostPortsOf } from '../../api/machinery/host-ports'
import { matchesNodeAffinity } from '../../api/machinery/node-selector'
import { mustQuantity, quantityMilliValue, quantityValue } from '../../api/machinery/quantity'
import { tolerates } from '../../api/machinery/toleration'
import { containersOf, initContainersOf, isSidecar } from './pod-view'
import { forbiddenSysctl } from './sysctls'

export interface Rejection {
  readonly reason: string
  readonly message: string
}

interface Demand {
  readonly milliCpu: number
  readonly memory: number
  readonly storage: number
}

const zero: Demand = { milliCpu: 0, memory: 0, storage: 0 }

function plus(a: Demand, b: Demand): Demand {
  return {
    milliCpu: a.milliCpu + b.milliCpu,
    memory: a.memory + b.memory,
    storage: a.storage + b.storage,
  }
}

function most(a: Demand, b: Demand): Demand {
  return {
    milliCpu: Math.max(a.milliCpu, b.milliCpu),
    memory: Math.max(a.memory, b.memory),
    storage: Math.max(a.storage, b.storage),
  }
}

type Amounts = { readonly [name: string]: string | number }

function demandOf(requests: Amounts | undefined): Demand {
  if (!requests) return zero
  const value = (name: string) => mustQuantity(requests?.[name] ?? '0')
  return {
    milliCpu: quantityMilliValue(value('cpu')),
    memory: quantityValue(value('memory')),
    storage: quantityValue(value('ephemeral-storage')),
  }
}

/**
 * Returns the pod's effective requests, including its overhead. Sidecars add to everything that
 * starts after them; other init containers run one at a time.
 */
function podDemand(pod: Pod): Demand {
  let sidecars = zero
  let inits = zero
  for (const container of initContainersOf(pod)) {
    const own = demandOf(container.resources?.requests)
    if (isSidecar(container)) sidecars = plus(sidecars, own)
    inits = most(inits, isSidecar(container) ? sidecars : plus(own, sidecars))
  }
  let mains = sidecars
  for (const { resources } of containersOf(pod)) {
    if (resources?.requests) mains = plus(mains, demandOf(resources.requests))
  }
  if (mains === zero && inits === zero && !pod.spec?.overhead) return zero
  return plus(most(mains, inits), demandOf(pod.spec?.overhead))
}

/** The resources and host ports that a pod needs from its node, computed once for admission. */
export interface Footprint {
  readonly demand: Demand
  /** The pod's host ports, each as `TCP/0.0.0.0/8080`. */
  readonly hostPorts: readonly string[]
}

export function footprintOf(pod: Pod): Footprint {
  return { demand: podDemand(pod), hostPorts: pod.spec ? hostPortsOf(pod.spec) : [] }
}

/** Another pod on the same node, as admission sees it. */
export interface Neighbour {
  readonly isActive: boolean
  readonly footprint: Footprint
}

interface Room {
  readonly pods: number
  readonly demand: Demand
}

function roomOf(allocatable: Amounts): Room {
  const pods = quantityValue(mustQuantity(allocatable.pods ?? '110'))
  return { pods, demand: demandOf(allocatable) }
}

/**
 * The kubelet's `canAdmitPod`: returns why this node cannot run a pod that is bound to it.
 * Undefined if the pod is admitted.
 */
export function admitPod(
  node: Node,
  pod: Pod,
  own: Footprint,
  neighbours: readonly Neighbour[],
): Rejection | undefined {
  if (pod.spec?.os && pod.spec.os.name !== 'linux') {
    const message = "Failed to admit pod as the OS field doesn't match node OS"
    return { reason: 'PodOSNotSupported', message }
  }
  const sysctl = forbiddenSysctl(pod)
  if (sysctl !== undefined) return { reason: 'SysctlForbidden', message: sysctl }
  const { pods, demand: room } = roomOf(node.status?.allocatable ?? {})
  const asksNothing = own.demand === zero && own.hostPorts.length === 0
  if (asksNothing && neighbours.length < pods) return misplaced(node, pod)
  const others = neighbours.filter((other) => other.isActive).map((other) => other.footprint)
  if (others.length + 1 > pods) return shortage('pods', 1, others.length, pods)
  const wanted = own.demand
  const used = others.reduce((sum, other) => plus(sum, other.demand), zero)
  const checks = [
    ['cpu', wanted.milliCpu, used.milliCpu, room.milliCpu],
    ['memory', wanted.memory, used.memory, room.memory],
    ['ephemeral-storage', wanted.storage, used.storage, room.storage],
  ] as const
  for (const [name, want, use, capacity] of checks) {
    if (want > 0 && want + use > capacity) return shortage(name, want, use, capacity)
  }
  return misplaced(node, pod, () =>
    own.hostPorts.every((port) =>
      others.every((other) => other.hostPorts.every((used) => !hostPortsConflict(port, used))),
    ),
  )
}

/**
 * Repeats the scheduler's checks of node affinity, host ports and NoExecute taints, because a pod
 * can be bound without the scheduler.
 */
function misplaced(
  node: Node,
  pod: Pod,
  portsAreFree: () => boolean = () => true,
): Rejection | undefined {
  if (!matchesNodeAffinity(node, pod.spec)) {
    return failed('NodeAffinity', "node(s) didn't match Pod's node affinity/selector")
  }
  if (!portsAreFree()) {
    return failed('NodePorts', "node(s) didn't have free ports for the requested pod ports")
  }
  const isBorne = (taint: Taint) =>
    taint.effect !== 'NoExecute' || pod.spec?.tolerations?.some((one) => tolerates(one, taint))
  if (node.spec?.taints?.every(isBorne) ?? true) return undefined
  return failed('TaintToleration', "node(s) had taints that the pod didn't tolerate")
}

const failed = (predicate: string, why: string): Rejection => ({
  reason: predicate,
  message: `Predicate ${predicate} failed: ${why}`,
})

function shortage(name: string, requested: number, used: number, capacity: number): Rejection {
  const numbers = `requested: ${requested}, used: ${used}, capacity: ${capacity}`
  return {
    reason: `OutOf${name}`,
    message: `Node didn't have enough resource: ${name}, ${numbers}`,
  }
}
