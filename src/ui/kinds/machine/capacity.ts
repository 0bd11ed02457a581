import type { Node, Pod } from '#engine/api/generated/core-v1'
import { mustQuantity, quantityMilliValue, quantityValue } from '#engine/api/machinery/quantity'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import {
  effectiveRequests,
  type ResourceList,
  wholeAmountsOf,
} from '#engine/api/workloads/pod-total'

/** The CPU and memory that pods request on a node, with the node's allocatable totals. */
export interface Capacity {
  readonly cpuMilli: number
  readonly cpuMilliTotal: number
  readonly memoryBytes: number
  readonly memoryBytesTotal: number
}

/** Resource amounts by name: millicores for `cpu`, and bytes or counts for other resources. */
export type Amount = { readonly [resource: string]: number }

export const amountsOf = (list: ResourceList | undefined): Amount =>
  Object.fromEntries(wholeAmountsOf(list))

/**
 * Caches each Pod's total requests, keyed weakly by the Pod. Without this cache, summing 3,000 pods
 * for the Nodes table takes 32 ms per update instead of 1.3 ms.
 */
const podRequestsCache = new WeakMap<Pod, Amount>()

export function podRequests(pod: Pod): Amount {
  let found = podRequestsCache.get(pod)
  if (!found) {
    found = Object.fromEntries(effectiveRequests(pod.spec))
    podRequestsCache.set(pod, found)
  }
  return found
}

/** Sums the CPU and memory requests of a node's pods that haven't ended. */
export function capacityOf(node: Node | undefined, pods: readonly Pod[]): Capacity {
  let cpuMilli = 0
  let memoryBytes = 0
  for (const pod of pods) {
    if (isPodTerminal(pod)) continue
    const requests = podRequests(pod)
    cpuMilli += requests.cpu ?? 0
    memoryBytes += requests.memory ?? 0
  }
  const { cpu = 0, memory = 0 } = amountsOf(node?.status?.allocatable)
  return { cpuMilli, memoryBytes, cpuMilliTotal: cpu, memoryBytesTotal: memory }
}

export function cpuText(milliValue: number): string {
  return milliValue % 1000 === 0 ? `${milliValue / 1000}` : `${milliValue}m`
}

export function memoryText(bytes: number): string {
  const gib = bytes / 1024 ** 3
  if (gib >= 1) return `${Math.round(gib * 10) / 10} GiB`
  return `${Math.round(bytes / 1024 ** 2)} MiB`
}

/** Formats a CPU quantity such as `3920m` as `3.92 cores`. */
export function cpuCapacityText(quantity: string | number): string {
  const cores = quantityMilliValue(mustQuantity(quantity)) / 1000
  return `${cores} ${cores === 1 ? 'core' : 'cores'}`
}

/** Formats a memory quantity such as `16069024Ki` as `15.3 GiB`. */
export const memoryCapacityText = (quantity: string | number): string =>
  memoryText(quantityValue(mustQuantity(quantity)))
