// The room that a node has for a pod, as the scheduler's NodeResourcesFit and NodePorts count it.
import type { Node, Pod, PodSpec } from '../generated/core-v1'
import { mustQuantity, quantityMilliValue } from '../machinery/quantity'
import { hostPortsConflict, hostPortsOf } from './host-ports'
import { podAmounts } from './pod-resources'

/** Amounts in thousandths of their unit, with the pod itself as one of `pods`. */
export type Requests = ReadonlyMap<string, number>

/** Keyed weakly by the spec, because every diagnosis of a Pending pod adds up all other pods. */
const requestsCache = new WeakMap<PodSpec, Requests>()

export function requestsOf({ spec }: Pod): Requests {
  let requests = requestsCache.get(spec)
  if (!requests) {
    const amounts = [...podAmounts(spec, 'requests')]
    requests = new Map([
      ...amounts.map(([n, q]) => [n, quantityMilliValue(q)] as const),
      ['pods', 1000],
    ])
    requestsCache.set(spec, requests)
  }
  return requests
}

/** Adds up the requests of pods. The caller leaves out those that have ended. */
export function totalRequests(pods: readonly Pod[]): Requests {
  const usage = new Map<string, number>()
  for (const pod of pods) {
    for (const [name, amount] of requestsOf(pod)) usage.set(name, (usage.get(name) ?? 0) + amount)
  }
  return usage
}

/** Returns a node's allocatable amount of a resource, and what `usage` leaves of it, in thousandths. */
export function roomOn(
  node: Node,
  usage: Requests,
  resource: string,
): { readonly total: number; readonly free: number } {
  const total = quantityMilliValue(mustQuantity(node.status?.allocatable?.[resource] ?? 0))
  return { total, free: Math.max(0, total - (usage.get(resource) ?? 0)) }
}

/** Returns the host ports of `pod` that one of `others` holds, as `protocol/ip/port`. */
export function takenPorts(pod: Pod, others: readonly Pod[]): readonly string[] {
  return hostPortsOf(pod.spec).filter((requested) =>
    others.some(({ spec }) => hostPortsOf(spec).some((used) => hostPortsConflict(requested, used))),
  )
}
