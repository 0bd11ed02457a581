import type { PodSpec } from '../generated/core-v1'
import { addQuantity, compareQuantity, mustQuantity, type Quantity } from '../machinery/quantity'
import { type Arithmetic, combine, containersTotal, podTotal, type ResourceList } from './pod-total'

/** Quantities by resource name: a parsed `ResourceList`. */
export type Amounts = ReadonlyMap<string, Quantity>

export function amountsOf(list: ResourceList = {}): Amounts {
  return new Map(Object.entries(list).map(([name, value]) => [name, mustQuantity(value)]))
}

export const sumOf = (a: Amounts, b: Amounts): Amounts => combine(a, b, addQuantity)

const quantities: Arithmetic<Quantity> = {
  read: amountsOf,
  add: addQuantity,
  max: (a, b) => (compareQuantity(b, a) > 0 ? b : a),
}

/** A pod's effective requests or limits. */
export const podAmounts = (spec: PodSpec, kind: 'requests' | 'limits'): Amounts =>
  podTotal(spec, kind, quantities)

/** The requests of a pod's containers alone: upstream's `AggregateContainerRequests`. */
export const containerRequests = (spec: PodSpec): Amounts =>
  containersTotal(spec, ({ resources }) => amountsOf(resources?.requests), quantities)
