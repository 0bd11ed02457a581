import type { Container, Pod, ResourceRequirements } from '../../api/generated/core-v1'
import { reservedSpec } from '../../api/machinery/pod-resize'
import { mustQuantity, quantityMilliValue, quantityValue } from '../../api/machinery/quantity'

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

type ResourceList = { readonly [name: string]: string | number } | undefined

/**
 * The CPU request that scoring assumes for a container without one, as in kube-scheduler.
 * `defaultMemoryRequest` is the same for memory.
 */
const defaultMilliCpuRequest = 100
const defaultMemoryRequest = 200 * 1024 * 1024

/** A quantity as a number: millicores for `cpu`, otherwise the resource's base unit. */
function quantityToNumber(name: string, value: string | number): number {
  const quantity = mustQuantity(value)
  return name === 'cpu' ? quantityMilliValue(quantity) : quantityValue(quantity)
}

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

export function resourcesOf(amounts: ResourceList): Resources {
  const total = emptyResources()
  if (!amounts) return total
  for (const [name, value] of Object.entries(amounts)) {
    const number = quantityToNumber(name, value)
    if (name === 'cpu') total.milliCpu = number
    else if (name === 'memory') total.memoryBytes = number
    else if (name === 'ephemeral-storage') total.ephemeralBytes = number
    else setScalar(total, name, number)
  }
  return total
}

/** Adds `other` to `total` in place, or subtracts it if `sign` is −1. */
export function addResources(total: Resources, other: Resources, sign: 1 | -1 = 1): void {
  total.milliCpu += sign * other.milliCpu
  total.memoryBytes += sign * other.memoryBytes
  total.ephemeralBytes += sign * other.ephemeralBytes
  for (const [name, value] of other.scalars) {
    setScalar(total, name, (total.scalars.get(name) ?? 0) + sign * value)
  }
}

/** Sets each resource in `total` to the maximum of its value and `other`'s. */
function maxResources(total: Resources, other: Resources): void {
  total.milliCpu = Math.max(total.milliCpu, other.milliCpu)
  total.memoryBytes = Math.max(total.memoryBytes, other.memoryBytes)
  total.ephemeralBytes = Math.max(total.ephemeralBytes, other.ephemeralBytes)
  for (const [name, value] of other.scalars) {
    setScalar(total, name, Math.max(total.scalars.get(name) ?? 0, value))
  }
}

/**
 * Replaces the containers' summed CPU, memory and huge page requests with the pod-level requests
 * that are set.
 */
function applyPodLevelRequests(total: Resources, podLevel: Resources): void {
  if (podLevel.milliCpu > 0) total.milliCpu = podLevel.milliCpu
  if (podLevel.memoryBytes > 0) total.memoryBytes = podLevel.memoryBytes
  for (const [name, value] of podLevel.scalars) {
    if (name.startsWith('hugepages-')) setScalar(total, name, value)
  }
}

type RequestsOf = (requirements: ResourceRequirements | undefined) => Resources

const declaredRequests: RequestsOf = (requirements) => resourcesOf(requirements?.requests)

const nonZeroRequests: RequestsOf = (requirements) => {
  const requests = resourcesOf(requirements?.requests)
  if (requirements?.requests?.cpu === undefined) requests.milliCpu = defaultMilliCpuRequest
  if (requirements?.requests?.memory === undefined) requests.memoryBytes = defaultMemoryRequest
  return requests
}

const isSidecar = (container: Container) => container.restartPolicy === 'Always'

/**
 * Adds init containers to a pod's requests. Sidecars add to the sum. A regular init container only
 * raises the peak, together with the sidecars that start before it.
 */
function addInitContainers(
  sum: Resources,
  containers: readonly Container[],
  requestsOf: RequestsOf,
): void {
  const sidecars = emptyResources()
  const peak = emptyResources()
  for (const container of containers) {
    const requests = requestsOf(container.resources)
    if (isSidecar(container)) {
      addResources(sum, requests)
      addResources(sidecars, requests)
      maxResources(peak, sidecars)
    } else {
      addResources(requests, sidecars)
      maxResources(peak, requests)
    }
  }
  maxResources(sum, peak)
}

function total(pod: Pod, requestsOf: RequestsOf): Resources {
  const sum = emptyResources()
  const { containers, initContainers, resources } = reservedSpec(pod)
  for (const container of containers) addResources(sum, requestsOf(container.resources))
  if (initContainers?.length) addInitContainers(sum, initContainers, requestsOf)
  if (resources?.requests) applyPodLevelRequests(sum, resourcesOf(resources.requests))
  if (pod.spec.overhead) addResources(sum, resourcesOf(pod.spec.overhead))
  return sum
}

/**
 * Returns a pod's effective requests, like upstream's `PodRequests`: containers, init containers,
 * pod-level resources and overhead.
 */
export function podRequests(pod: Pod): Resources {
  return total(pod, declaredRequests)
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
  return total(pod, nonZeroRequests)
}
