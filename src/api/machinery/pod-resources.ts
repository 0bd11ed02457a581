import type { Container, PodSpec, ResourceRequirements } from '../generated/core-v1'
import { addQuantity, compareQuantity, mustQuantity, type Quantity } from './quantity'

/** Quantities by resource name: a parsed `ResourceList`. */
export type Amounts = ReadonlyMap<string, Quantity>

export function amountsOf(list: { readonly [name: string]: string | number } = {}): Amounts {
  return new Map(Object.entries(list).map(([name, value]) => [name, mustQuantity(value)]))
}

export function sumOf(a: Amounts, b: Amounts): Amounts {
  const sum = new Map(a)
  for (const [name, value] of b) {
    const before = sum.get(name)
    sum.set(name, before ? addQuantity(before, value) : value)
  }
  return sum
}

function maxOf(a: Amounts, b: Amounts): Amounts {
  const higher = new Map(a)
  for (const [name, value] of b) {
    const before = higher.get(name)
    if (!before || compareQuantity(value, before) > 0) higher.set(name, value)
  }
  return higher
}

/** Whether a resource may appear in the pod-level `spec.resources`. */
export const isPodLevelResource = (name: string): boolean =>
  name === 'cpu' || name === 'memory' || name.startsWith('hugepages-')

/**
 * A pod's effective requests or limits: `PodRequests` and `PodLimits` of k8s.io/component-helpers.
 * This is the sum of its containers and sidecars, or the peak during initialization if that is
 * higher. Pod-level resources override that value, and the pod's overhead is added.
 */
export function podAmounts(spec: PodSpec, kind: 'requests' | 'limits'): Amounts {
  const amountsIn = (resources: ResourceRequirements | undefined) => amountsOf(resources?.[kind])
  const add = (sum: Amounts, { resources }: Container) => sumOf(sum, amountsIn(resources))
  let total = spec.containers.reduce<Amounts>(add, new Map())
  let sidecars: Amounts = new Map()
  let peak: Amounts = new Map()
  for (const container of spec.initContainers ?? []) {
    const isSidecar = container.restartPolicy === 'Always'
    const needed = add(sidecars, container)
    if (isSidecar) {
      sidecars = needed
      total = add(total, container)
    }
    peak = maxOf(peak, needed)
  }
  total = maxOf(total, peak)
  const podLevel = [...amountsIn(spec.resources)].filter(([name]) => isPodLevelResource(name))
  const effective = new Map([...total, ...podLevel])
  const overhead = [...amountsOf(spec.overhead)].filter(
    ([name]) => kind === 'requests' || effective.has(name),
  )
  return sumOf(effective, new Map(overhead))
}
