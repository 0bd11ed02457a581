// What pods request of each of a node's resources. The cards need only `capacity.ts`.
import type { Node, Pod } from '#engine/api/generated/core-v1'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import { type Amount, amountsOf, memoryText, podRequests } from './capacity'

function sumOf(a: Amount, b: Amount): Amount {
  const sum: { [resource: string]: number } = { ...a }
  for (const [name, value] of Object.entries(b)) sum[name] = (sum[name] ?? 0) + value
  return sum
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

/** Formats a resource amount, such as `1.5 cpu`, `512 MiB memory` or `2 nvidia.com/gpu`. */
export function amountText(resource: string, value: number): string {
  if (resource === 'cpu') return `${Math.round(value) / 1000} cpu`
  const isBytes = resource === 'memory' || resource === 'ephemeral-storage'
  return isBytes ? `${memoryText(value)} ${resource}` : `${value} ${resource}`
}
