import type { Container, Pod, ResourceRequirements } from '../../api/generated/core-v1'
import { mustQuantity, quantityMilliValue, quantityValue } from '../../api/machinery/quantity'

/** What a pod asks for or a node offers: thousandths of a core, bytes, and counts of the rest. */
export interface Resources {
  milliCpu: number
  memoryBytes: number
  ephemeralBytes: number
  scalars: ReadonlyMap<string, number>
}

type Amounts = { readonly [name: string]: string | number } | undefined

/** Asked for in scoring when a container names none (as kube-scheduler does). */
const milliCpuAssumed = 100
const memoryBytesAssumed = 200 * 1024 * 1024

/** A quantity as a number: millicores for `cpu`, otherwise the resource's base unit. */
function amount(name: string, value: string | number): number {
  const quantity = mustQuantity(value)
  return name === 'cpu' ? quantityMilliValue(quantity) : quantityValue(quantity)
}

/** Most pods ask for nothing else, and each is remembered: all of them share this. */
const noScalars: ReadonlyMap<string, number> = new Map()

export function noResources(): Resources {
  return { milliCpu: 0, memoryBytes: 0, ephemeralBytes: 0, scalars: noScalars }
}

function setScalar(total: Resources, name: string, value: number): void {
  if (total.scalars === noScalars) total.scalars = new Map()
  ;(total.scalars as Map<string, number>).set(name, value)
}

export function resourcesOf(amounts: Amounts): Resources {
  const total = noResources()
  if (!amounts) return total
  for (const [name, value] of Object.entries(amounts)) {
    const number = amount(name, value)
    if (name === 'cpu') total.milliCpu = number
    else if (name === 'memory') total.memoryBytes = number
    else if (name === 'ephemeral-storage') total.ephemeralBytes = number
    else setScalar(total, name, number)
  }
  return total
}

/** Adds `sign` times `other` in place. */
export function addResources(total: Resources, other: Resources, sign: 1 | -1 = 1): void {
  total.milliCpu += sign * other.milliCpu
  total.memoryBytes += sign * other.memoryBytes
  total.ephemeralBytes += sign * other.ephemeralBytes
  for (const [name, value] of other.scalars) {
    setScalar(total, name, (total.scalars.get(name) ?? 0) + sign * value)
  }
}

function raise(total: Resources, other: Resources): void {
  total.milliCpu = Math.max(total.milliCpu, other.milliCpu)
  total.memoryBytes = Math.max(total.memoryBytes, other.memoryBytes)
  total.ephemeralBytes = Math.max(total.ephemeralBytes, other.ephemeralBytes)
  for (const [name, value] of other.scalars) {
    setScalar(total, name, Math.max(total.scalars.get(name) ?? 0, value))
  }
}

/** What the pod asks for as a whole stands for the sum of its containers. */
function override(total: Resources, whole: Resources): void {
  if (whole.milliCpu > 0) total.milliCpu = whole.milliCpu
  if (whole.memoryBytes > 0) total.memoryBytes = whole.memoryBytes
  for (const [name, value] of whole.scalars) {
    if (name.startsWith('hugepages-')) setScalar(total, name, value)
  }
}

type RequestsOf = (requirements: ResourceRequirements | undefined) => Resources

const exactly: RequestsOf = (requirements) => resourcesOf(requirements?.requests)

const atLeastAssumed: RequestsOf = (requirements) => {
  const requests = resourcesOf(requirements?.requests)
  if (requirements?.requests?.cpu === undefined) requests.milliCpu = milliCpuAssumed
  if (requirements?.requests?.memory === undefined) requests.memoryBytes = memoryBytesAssumed
  return requests
}

const isSidecar = (container: Container) => container.restartPolicy === 'Always'

/** Sidecars add up; an ordinary init container only raises what is needed at its time. */
function addInit(sum: Resources, containers: readonly Container[], requestsOf: RequestsOf): void {
  const sidecars = noResources()
  const peak = noResources()
  for (const container of containers) {
    const requests = requestsOf(container.resources)
    if (isSidecar(container)) {
      addResources(sum, requests)
      addResources(sidecars, requests)
      raise(peak, sidecars)
    } else {
      addResources(requests, sidecars)
      raise(peak, requests)
    }
  }
  raise(sum, peak)
}

function total(pod: Pod, requestsOf: RequestsOf): Resources {
  const sum = noResources()
  for (const container of pod.spec.containers) addResources(sum, requestsOf(container.resources))
  if (pod.spec.initContainers?.length) addInit(sum, pod.spec.initContainers, requestsOf)
  if (pod.spec.resources?.requests) override(sum, resourcesOf(pod.spec.resources.requests))
  if (pod.spec.overhead) addResources(sum, resourcesOf(pod.spec.overhead))
  return sum
}

export function podRequests(pod: Pod): Resources {
  return total(pod, exactly)
}

/** With what scoring assumes for containers that ask for nothing. */
export function podRequestsForScoring(pod: Pod): Resources {
  return total(pod, atLeastAssumed)
}
