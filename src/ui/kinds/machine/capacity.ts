import type { Node, Pod } from '../../../api/generated/core-v1'
import { isPodTerminal } from '../../../api/machinery/pod-phase'
import { effectiveRequests } from '../../../api/machinery/pod-total'
import { parseQuantity, quantityMilliValue, quantityValue } from '../../../api/machinery/quantity'

/** The CPU and memory that pods request on a node, with the node's allocatable totals. */
export interface Capacity {
  readonly cpuMilli: number
  readonly cpuMilliTotal: number
  readonly memoryBytes: number
  readonly memoryBytesTotal: number
}

function milli(value: string | number | undefined): number {
  if (value === undefined) return 0
  const parsed = parseQuantity(value)
  return parsed.ok ? quantityMilliValue(parsed.quantity) : 0
}

function units(value: string | number | undefined): number {
  if (value === undefined) return 0
  const parsed = parseQuantity(value)
  return parsed.ok ? quantityValue(parsed.quantity) : 0
}

type Amounts = { readonly [resource: string]: string | number } | undefined

/** Resource amounts by name: millicores for `cpu`, and bytes or counts for other resources. */
export type Amount = { readonly [resource: string]: number }

export function amountsOf(amounts: Amounts): Amount {
  const entries = Object.entries(amounts ?? {})
  return Object.fromEntries(
    entries.map(([name, value]) => [name, name === 'cpu' ? milli(value) : units(value)]),
  )
}

function sumOf(a: Amount, b: Amount): Amount {
  const sum: { [resource: string]: number } = { ...a }
  for (const [name, value] of Object.entries(b)) sum[name] = (sum[name] ?? 0) + value
  return sum
}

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

/**
 * A node's allocatable and requested amounts per resource, with its current and maximum pod count.
 */
export interface NodeAllocation {
  readonly allocatable: Amount
  readonly requested: Amount
  readonly pods: number
  readonly podsMax: number
}

export function allocationOf(node: Node | undefined, pods: readonly Pod[]): NodeAllocation {
  const running = pods.filter((pod) => !isPodTerminal(pod))
  const allocatable = amountsOf(node?.status?.allocatable)
  const requested = running.map(podRequests).reduce(sumOf, {})
  return { allocatable, requested, pods: running.length, podsMax: allocatable.pods ?? 0 }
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
  const allocatable = node?.status?.allocatable
  return {
    cpuMilli,
    memoryBytes,
    cpuMilliTotal: milli(allocatable?.cpu),
    memoryBytesTotal: units(allocatable?.memory),
  }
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
  const cores = milli(quantity) / 1000
  return `${cores} ${cores === 1 ? 'core' : 'cores'}`
}

/** Formats a memory quantity such as `16069024Ki` as `15.3 GiB`. */
export const memoryCapacityText = (quantity: string | number): string => memoryText(units(quantity))

/** Formats a resource amount, such as `1.5 cpu`, `512 MiB memory` or `2 nvidia.com/gpu`. */
export function amountText(resource: string, value: number): string {
  if (resource === 'cpu') return `${Math.round(value) / 1000} cpu`
  const isBytes = resource === 'memory' || resource === 'ephemeral-storage'
  return isBytes ? `${memoryText(value)} ${resource}` : `${value} ${resource}`
}
