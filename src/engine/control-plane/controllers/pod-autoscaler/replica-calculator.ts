// Calculates the number of replicas that one metric calls for: upstream's `ReplicaCalculator`.
// Values are in thousandths of the metric's unit, and averages are rounded down as in Go.
import type { Pod } from '../../../api/generated/core-v1'
import { isReady, readyCondition } from '../../../api/machinery/conditions'
import { mustQuantity, quantityMilliValue } from '../../../api/machinery/quantity'
import { parseTime } from '../../../api/machinery/time'
import { podAmounts } from '../../../api/workloads/pod-resources'
import type { Micros } from '../../../sim/time'

export interface PodSample {
  readonly value: number
  /** The wall-clock time at which the sample's window began. */
  readonly windowStart: Micros
}

/** The samples of one metric, by pod name. */
export type PodSamples = ReadonlyMap<string, PodSample>

/** The state of an autoscaler's target during one sync. */
export interface AutoscaledWorkload {
  /** The pods that the target's selector matches. */
  readonly pods: readonly Pod[]
  readonly specReplicas: number
  readonly statusReplicas: number
  /** How far below and above 1 the usage ratio may be without a resize. */
  readonly tolerances: { readonly scaleDown: number; readonly scaleUp: number }
  /** The wall-clock time. */
  readonly now: Micros
  readonly cpuInitializationPeriod: Micros
  readonly initialReadinessDelay: Micros
}

export interface ScaleProposal {
  readonly replicas: number
  /** The metric's value, or its average per pod. */
  readonly value: number
  /** The usage in percent of the requests. Undefined unless the target is a utilization. */
  readonly utilization?: number
  readonly isWithinTolerance: boolean
  readonly unmeasuredPods: number
}

/** A proposal, or upstream's error message. */
export type Calculation = ScaleProposal | string

/** The metric's values by pod name. */
type Values = ReadonlyMap<string, number>

interface PodGroups {
  readonly measured: Values
  readonly unready: readonly string[]
  /** The running pods without a sample. */
  readonly missing: readonly string[]
}

const noPods = 'no pods returned by selector while calculating replica count'

const sum = (values: Iterable<number>): number => [...values].reduce((a, b) => a + b, 0)
const average = (values: Values): number => Math.trunc(sum(values.values()) / values.size)

function isWithinTolerance({ tolerances }: AutoscaledWorkload, ratio: number): boolean {
  return 1 - tolerances.scaleDown <= ratio && ratio <= 1 + tolerances.scaleUp
}

/** Whether a pod's CPU sample may include the work of starting up, and so must not count. */
function isInitializing(
  workload: AutoscaledWorkload,
  pod: Pod,
  { windowStart }: PodSample,
): boolean {
  const ready = readyCondition(pod)
  const startTime = parseTime(pod.status.startTime ?? '')
  if (!ready || startTime === undefined) return true
  const changedAt = parseTime(ready.lastTransitionTime ?? '') ?? 0
  if (workload.now < startTime + workload.cpuInitializationPeriod) {
    return ready.status === 'False' || windowStart < changedAt
  }
  return ready.status === 'False' && changedAt < startTime + workload.initialReadinessDelay
}

function groupPods(
  workload: AutoscaledWorkload,
  samples: PodSamples,
  resource: string,
): PodGroups | string {
  if (workload.pods.length === 0) return noPods
  const measured = new Map<string, number>()
  const unready: string[] = []
  const missing: string[] = []
  for (const pod of workload.pods) {
    const { name, deletionTimestamp } = pod.metadata
    if (deletionTimestamp || pod.status.phase === 'Failed') continue
    const sample = samples.get(name)
    if (pod.status.phase === 'Pending') unready.push(name)
    else if (!sample) missing.push(name)
    else if (resource === 'cpu' && isInitializing(workload, pod, sample)) unready.push(name)
    else measured.set(name, sample.value)
  }
  if (measured.size > 0) return { measured, unready, missing }
  return 'did not receive metrics for targeted pods (pods might be unready)'
}

interface UsageModel {
  /** Returns the usage of these pods, divided by the target. */
  ratio(values: Values): number
  /**
   * Returns the value to assume for a pod without a sample, when the others call for a scale-down.
   */
  fallback(pod: string): number
}

/**
 * Scales the number of measured pods by the usage ratio. The other pods count with the values that
 * dampen the change: nothing on a scale-up, and the fallback on a scale-down.
 */
function propose(
  workload: AutoscaledWorkload,
  groups: PodGroups,
  model: UsageModel,
): ScaleProposal {
  const { measured, unready, missing } = groups
  const { specReplicas } = workload
  const ratio = model.ratio(measured)
  const assumed = new Map(measured)
  if (ratio > 1) for (const pod of [...missing, ...unready]) assumed.set(pod, 0)
  if (ratio < 1) for (const pod of missing) assumed.set(pod, model.fallback(pod))
  const dampened = model.ratio(assumed)
  const replicas = Math.ceil(dampened * assumed.size)
  const isReversed =
    assumed.size > measured.size &&
    ((ratio - 1) * (dampened - 1) < 0 || (dampened - 1) * (replicas - specReplicas) < 0)
  return {
    replicas: isWithinTolerance(workload, dampened) || isReversed ? specReplicas : replicas,
    value: average(measured),
    isWithinTolerance: isWithinTolerance(workload, ratio),
    unmeasuredPods: unready.length + missing.length,
  }
}

/** Returns a pod's request for a resource, or the error message if it has none. */
function requestOf({ metadata, spec }: Pod, resource: string, container = ''): number | string {
  const podLevel = spec.resources?.requests
  if (container === '' && (podLevel?.cpu !== undefined || podLevel?.memory !== undefined)) {
    const request = podAmounts(spec, 'requests').get(resource)
    if (request) return quantityMilliValue(request)
    return `missing pod-level request for ${resource} in Pod ${metadata.name}`
  }
  const sidecars = spec.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always')
  const containers = [...spec.containers, ...(sidecars ?? [])].filter(
    ({ name }) => container === '' || name === container,
  )
  if (containers.length === 0) return `container ${container} not found in Pod ${metadata.name}`
  let total = 0
  for (const { name, resources } of containers) {
    const request = resources?.requests?.[resource]
    if (request === undefined) {
      return `missing request for ${resource} in container ${name} of Pod ${metadata.name}`
    }
    total += quantityMilliValue(mustQuantity(request))
  }
  return total
}

/** Calculates for a target in percent of the requests: `GetResourceReplicas`. */
export function utilizationReplicas(
  workload: AutoscaledWorkload,
  samples: PodSamples,
  target: { readonly resource: string; readonly container?: string; readonly percent: number },
): Calculation {
  const { resource, container, percent } = target
  const groups = groupPods(workload, samples, resource)
  if (typeof groups === 'string') return groups
  const requests = new Map<string, number>()
  for (const pod of workload.pods) {
    const request = requestOf(pod, resource, container)
    if (typeof request === 'string') return request
    requests.set(pod.metadata.name, request)
  }
  const requested = (values: Values) => sum([...values.keys()].map((pod) => requests.get(pod) ?? 0))
  if (requested(groups.measured) === 0) return 'no metrics returned matched known pods'
  const utilization = (values: Values) =>
    Math.trunc((sum(values.values()) * 100) / requested(values))
  const proposal = propose(workload, groups, {
    ratio: (values) => utilization(values) / percent,
    fallback: (pod) => Math.trunc(((requests.get(pod) ?? 0) * Math.max(100, percent)) / 100),
  })
  return { ...proposal, utilization: utilization(groups.measured) }
}

/** Calculates for a target value per pod: `calcPlainMetricReplicas`. */
export function averageValueReplicas(
  workload: AutoscaledWorkload,
  samples: PodSamples,
  { resource = '', value }: { readonly resource?: string; readonly value: number },
): Calculation {
  const groups = groupPods(workload, samples, resource)
  if (typeof groups === 'string') return groups
  return propose(workload, groups, {
    ratio: (values) => average(values) / value,
    fallback: () => value,
  })
}

/** Calculates for one value, such as a queue's length, with a target for the whole value. */
export function totalValueReplicas(
  workload: AutoscaledWorkload,
  value: number,
  target: number,
): Calculation {
  const { pods, specReplicas } = workload
  const ratio = value / target
  const proposal = { value, isWithinTolerance: isWithinTolerance(workload, ratio) }
  if (proposal.isWithinTolerance) return { ...proposal, replicas: specReplicas, unmeasuredPods: 0 }
  if (pods.length === 0) return `unable to calculate ready pods: ${noPods}`
  const ready = pods.filter((pod) => pod.status.phase === 'Running' && isReady(pod)).length
  return { ...proposal, replicas: Math.ceil(ratio * ready), unmeasuredPods: 0 }
}

/** Calculates for one value that the replicas share, with a target for each one's share. */
export function sharedValueReplicas(
  workload: AutoscaledWorkload,
  value: number,
  target: number,
): ScaleProposal {
  const { statusReplicas } = workload
  const isWithin = isWithinTolerance(workload, value / (target * statusReplicas))
  return {
    replicas: isWithin ? statusReplicas : Math.ceil(value / target),
    value: Math.ceil(value / Math.max(statusReplicas, 1)),
    isWithinTolerance: isWithin,
    unmeasuredPods: 0,
  }
}
