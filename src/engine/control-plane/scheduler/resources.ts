import type { Pod } from '../../api/generated/core-v1'
import { reservedSpec } from '../../api/workloads/pod-resize'
import {
  effectiveRequests,
  type ResourceList,
  type WholeAmounts,
  wholeAmountsOf,
} from '../../api/workloads/pod-total'

/**
 * The requests of a pod or the allocatable resources of a node: the scheduler framework's
 * `Resource`. `scalars` has all other resources, such as GPUs and huge pages.
 */
export interface Resources {
  milliCpu: number
  memoryBytes: number
  ephemeralBytes: number
  scalars: ReadonlyMap<string, number>
}

/** The requests that scoring assumes for a container without them, as in kube-scheduler. */
const scoringDefaults: WholeAmounts = wholeAmountsOf({ cpu: '100m', memory: '200Mi' })

/**
 * The empty `scalars` map, shared to save memory: most pods request no other resources, and the
 * scheduler retains every pod's requests.
 */
const noScalars: ReadonlyMap<string, number> = new Map()

export function emptyResources(): Resources {
  return { milliCpu: 0, memoryBytes: 0, ephemeralBytes: 0, scalars: noScalars }
}

function setScalar(total: Resources, name: string, value: number): void {
  if (total.scalars === noScalars) total.scalars = new Map()
  ;(total.scalars as Map<string, number>).set(name, value)
}

function toResources(amounts: WholeAmounts): Resources {
  const total = emptyResources()
  for (const [name, number] of amounts) {
    if (name === 'cpu') total.milliCpu = number
    else if (name === 'memory') total.memoryBytes = number
    else if (name === 'ephemeral-storage') total.ephemeralBytes = number
    else setScalar(total, name, number)
  }
  return total
}

export const resourcesOf = (list: ResourceList | undefined): Resources =>
  toResources(wholeAmountsOf(list))

/** Adds `other` to `total` in place, or subtracts it if `sign` is −1. */
export function addResources(total: Resources, other: Resources, sign: 1 | -1 = 1): void {
  total.milliCpu += sign * other.milliCpu
  total.memoryBytes += sign * other.memoryBytes
  total.ephemeralBytes += sign * other.ephemeralBytes
  for (const [name, value] of other.scalars) {
    setScalar(total, name, (total.scalars.get(name) ?? 0) + sign * value)
  }
}

/** Returns a pod's effective requests. During a resize, it holds the larger of its two sizes. */
export function podRequests(pod: Pod): Resources {
  return toResources(effectiveRequests(reservedSpec(pod)))
}

/** Whether a pod holds less CPU or memory than its previous version, because it was resized. */
export function isScaledDown(pod: Pod, old: Pod): boolean {
  if ((pod.metadata.generation ?? 1) <= 1) return false
  const [after, before] = [podRequests(pod), podRequests(old)]
  return after.milliCpu < before.milliCpu || after.memoryBytes < before.memoryBytes
}

/**
 * Returns a pod's requests for scoring, with defaults for containers that request no CPU or memory.
 */
export function podRequestsForScoring(pod: Pod): Resources {
  return toResources(effectiveRequests(reservedSpec(pod), scoringDefaults))
}
