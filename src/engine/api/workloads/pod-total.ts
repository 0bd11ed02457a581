// A pod's effective requests or limits: `PodRequests` and `PodLimits` of k8s.io/component-helpers.
import type { Container, PodSpec } from '../generated/core-v1'
import { mustQuantity, quantityMilliValue, quantityValue } from '../machinery/quantity'

export type ResourceList = { readonly [name: string]: string | number }
type ByResource<T> = ReadonlyMap<string, T>

/** How to compute with amounts of the type `T`. */
export interface Arithmetic<T> {
  read(list: ResourceList | undefined): ByResource<T>
  add(a: T, b: T): T
  max(a: T, b: T): T
}

const none: ByResource<never> = new Map<string, never>()

/** Returns the resources of both maps, and applies `of` to those that are in both. */
export function combine<T>(
  a: ByResource<T>,
  b: ByResource<T>,
  of: (a: T, b: T) => T,
): ByResource<T> {
  if (a.size === 0) return b
  if (b.size === 0) return a
  const result = new Map(a)
  for (const [name, value] of b) {
    const before = a.get(name)
    result.set(name, before === undefined ? value : of(before, value))
  }
  return result
}

/** Whether a resource may appear in the pod-level `spec.resources`. */
export const isPodLevelResource = (name: string): boolean =>
  name === 'cpu' || name === 'memory' || name.startsWith('hugepages-')

/**
 * Returns the sum of a pod's containers and sidecars, or the peak during initialization if that is
 * higher. An init container runs beside the sidecars that start before it.
 */
export function containersTotal<T>(
  spec: PodSpec,
  amountsOf: (container: Container) => ByResource<T>,
  { add, max }: Arithmetic<T>,
): ByResource<T> {
  let total: ByResource<T> = none
  let sidecars: ByResource<T> = none
  let peak: ByResource<T> = none
  for (const container of spec.containers ?? []) total = combine(total, amountsOf(container), add)
  for (const container of spec.initContainers ?? []) {
    const own = amountsOf(container)
    const needed = combine(sidecars, own, add)
    if (container.restartPolicy === 'Always') {
      sidecars = needed
      total = combine(total, own, add)
    }
    peak = combine(peak, needed, max)
  }
  return combine(total, peak, max)
}

/**
 * Overrides the containers' total with the pod-level resources, and adds the pod's overhead.
 * `assumed` has the amounts that count for a container which doesn't state them.
 */
export function podTotal<T>(
  spec: PodSpec,
  kind: 'requests' | 'limits',
  arithmetic: Arithmetic<T>,
  assumed: ByResource<T> = none,
): ByResource<T> {
  const { read, add } = arithmetic
  const override = (_: T, value: T) => value
  const only = (list: ResourceList | undefined, counts: (name: string) => boolean) =>
    list ? new Map([...read(list)].filter(([name]) => counts(name))) : none
  const amountsOf = ({ resources }: Container) =>
    combine(assumed, read(resources?.[kind]), override)
  const podLevel = only(spec.resources?.[kind], isPodLevelResource)
  const total = combine(containersTotal(spec, amountsOf, arithmetic), podLevel, override)
  const overhead = only(spec.overhead, (name) => kind === 'requests' || total.has(name))
  return combine(total, overhead, add)
}

/** Whole amounts by resource: millicores for `cpu`, and otherwise bytes or a count. */
export type WholeAmounts = ByResource<number>

export function wholeAmountsOf(list: ResourceList | undefined): WholeAmounts {
  if (!list) return none
  const amounts = new Map<string, number>()
  for (const [name, value] of Object.entries(list)) {
    const quantity = mustQuantity(value)
    amounts.set(name, name === 'cpu' ? quantityMilliValue(quantity) : quantityValue(quantity))
  }
  return amounts
}

const whole: Arithmetic<number> = { read: wholeAmountsOf, add: (a, b) => a + b, max: Math.max }

/** Returns what a pod takes of its node. `podAmounts` has the same as quantities. */
export const effectiveRequests = (spec: PodSpec, assumed?: WholeAmounts): WholeAmounts =>
  podTotal(spec, 'requests', whole, assumed)
