import type { Container, Pod } from '../../generated/core-v1'
import { addQuantity, compareQuantity, mustQuantity, type Quantity } from '../../machinery/quantity'

type Totals = Map<string, Quantity>
type ResourceList = Readonly<Record<string, string | number>>

const COMPUTE_RESOURCES = ['cpu', 'memory'] as const

/**
 * Computes a pod's QoS class (`ComputePodQOS`): Guaranteed if every container has CPU and memory
 * limits equal to its requests, BestEffort if none has any, otherwise Burstable. Pod-level
 * resources take precedence over the containers'.
 */
export function qosClass(spec: Pod['spec']): 'Guaranteed' | 'Burstable' | 'BestEffort' {
  const requests: Totals = new Map()
  const limits: Totals = new Map()
  let guaranteed = true
  if (spec.resources) {
    collect(spec.resources.requests, requests)
    guaranteed = collect(spec.resources.limits, limits) === COMPUTE_RESOURCES.length
  } else {
    const collectAll = (containers: readonly Container[] | undefined) => {
      for (const container of containers ?? []) {
        collect(container.resources?.requests, requests)
        if (collect(container.resources?.limits, limits) !== COMPUTE_RESOURCES.length)
          guaranteed = false
      }
    }
    collectAll(spec.containers)
    collectAll(spec.initContainers)
  }
  if (requests.size === 0 && limits.size === 0) return 'BestEffort'
  if (!guaranteed || limits.size !== requests.size) return 'Burstable'
  for (const [name, request] of requests) {
    const limit = limits.get(name)
    if (!limit || compareQuantity(limit, request) !== 0) return 'Burstable'
  }
  return 'Guaranteed'
}

/**
 * Adds the positive CPU and memory quantities of `list` to `totals`, and returns how many it added.
 */
function collect(list: ResourceList | undefined, totals: Totals): number {
  let count = 0
  if (!list) return count
  for (const name of COMPUTE_RESOURCES) {
    const value = list[name]
    if (value === undefined) continue
    const quantity = mustQuantity(value)
    if (quantity.mantissa <= 0n) continue
    count++
    const before = totals.get(name)
    totals.set(name, before ? addQuantity(before, quantity) : quantity)
  }
  return count
}
