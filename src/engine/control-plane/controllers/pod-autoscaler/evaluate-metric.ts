// Evaluates one entry of an autoscaler's `spec.metrics`: upstream's `computeReplicasForMetric`.
import type { MetricReading } from '../../../api/autoscaler-report'
import type {
  ContainerResourceMetricSource,
  ExternalMetricSource,
  MetricSpec,
  MetricStatus,
  MetricTarget,
  ObjectMetricSource,
  PodsMetricSource,
  ResourceMetricSource,
} from '../../../api/generated/autoscaling-v2'
import type { LabelSelector } from '../../../api/generated/meta-v1'
import { formatSelectorAsGo } from '../../../api/machinery/go-selector'
import { formatQuantity, mustQuantity, quantityMilliValue } from '../../../api/machinery/quantity'
import type { Task } from '../../../sim/task'
import type { MetricsClient } from './metrics-client'
import {
  type AutoscaledWorkload,
  averageValueReplicas,
  type Calculation,
  type ScaleProposal,
  sharedValueReplicas,
  totalValueReplicas,
  utilizationReplicas,
} from './replica-calculator'

interface MetricSuccess {
  readonly proposal: ScaleProposal
  /** The metric, as conditions and events name it. */
  readonly description: string
  readonly status: Omit<MetricStatus, 'type'>
}

interface MetricFailure {
  /** The error in the metric's own event and in the condition. */
  readonly error: string
  /** The error as the FailedComputeMetricsReplicas event quotes it. */
  readonly wrappedError: string
}

type Evaluation = MetricSuccess | MetricFailure

export type MetricResult = Evaluation & { readonly type: string; readonly reading: MetricReading }

interface Inputs {
  readonly workload: AutoscaledWorkload
  readonly metrics: MetricsClient
}

const targetValue = ({ averageValue, value }: MetricTarget): number =>
  quantityMilliValue(mustQuantity(averageValue ?? value ?? 0))

const isUtilization = ({ averageValue, averageUtilization }: MetricTarget): boolean =>
  averageValue === undefined && averageUtilization !== undefined

const goSelector = (selector: LabelSelector | undefined): string =>
  selector ? formatSelectorAsGo(selector) : 'nil'

export function formatMilliValue(value: number, resource = ''): string {
  const quantity = mustQuantity(`${BigInt(value)}m`)
  return formatQuantity(resource === 'memory' ? { ...quantity, format: 'BinarySI' } : quantity)
}

function* evaluateResource(
  { workload, metrics }: Inputs,
  source: ResourceMetricSource & Partial<ContainerResourceMetricSource>,
): Task<Evaluation> {
  const { name, container, target } = source
  const samples = yield* metrics.getResourceMetric(name, container)
  let proposal: Calculation
  if (typeof samples === 'string') {
    proposal = `unable to get metrics for resource ${name}: ${samples}`
  } else if (isUtilization(target)) {
    const percent = target.averageUtilization as number
    proposal = utilizationReplicas(workload, samples, { resource: name, container, percent })
  } else {
    const value = targetValue(target)
    proposal = averageValueReplicas(workload, samples, { resource: name, value })
  }
  if (typeof proposal === 'string') {
    const error = `failed to get ${name} ${isUtilization(target) ? 'utilization' : 'usage'}: ${proposal}`
    const subject = container ? `${container} container` : `${name} resource`
    return { error, wrappedError: `failed to get ${subject} metric value: ${error}` }
  }
  const { value, utilization } = proposal
  const current = {
    averageValue: formatMilliValue(value, name),
    ...(utilization !== undefined && { averageUtilization: utilization }),
  }
  const description = isUtilization(target)
    ? `${name} ${container ? 'container ' : ''}resource utilization (percentage of request)`
    : `${name} resource`
  const status = container
    ? { containerResource: { name, current, container } }
    : { resource: { name, current } }
  return { proposal, description, status }
}

function* evaluatePods(
  { workload, metrics }: Inputs,
  { metric, target }: PodsMetricSource,
): Task<Evaluation> {
  const samples = yield* metrics.getPodsMetric(metric)
  const proposal =
    typeof samples === 'string'
      ? `unable to get metric ${metric.name}: ${samples}`
      : averageValueReplicas(workload, samples, { value: targetValue(target) })
  if (typeof proposal === 'string') {
    return { error: proposal, wrappedError: `failed to get pods metric value: ${proposal}` }
  }
  const current = { averageValue: formatMilliValue(proposal.value) }
  return {
    proposal,
    description: `pods metric ${metric.name}`,
    status: { pods: { metric, current } },
  }
}

/** Calculates for an Object or External metric, which has a single value. */
function singleValueReplicas(
  workload: AutoscaledWorkload,
  value: number,
  target: MetricTarget,
): Calculation {
  const calculate = target.averageValue === undefined ? totalValueReplicas : sharedValueReplicas
  return calculate(workload, value, targetValue(target))
}

const singleValueStatus = ({ value }: ScaleProposal, { averageValue }: MetricTarget) => ({
  [averageValue === undefined ? 'value' : 'averageValue']: formatMilliValue(value),
})

function* evaluateObject(
  { workload, metrics }: Inputs,
  { metric, describedObject, target }: ObjectMetricSource,
): Task<Evaluation> {
  const { kind, name } = describedObject
  const isAverage = target.averageValue !== undefined
  const value = yield* metrics.getObjectMetric(metric, describedObject)
  const proposal =
    typeof value === 'string'
      ? `unable to get metric ${metric.name}: ${kind} on ${metrics.namespace} ${name}/${value}`
      : singleValueReplicas(workload, value, target)
  if (typeof proposal === 'string') {
    const detail = isAverage ? `failed to get ${metric.name} object metric: ${proposal}` : proposal
    return { error: proposal, wrappedError: `failed to get object metric value: ${detail}` }
  }
  // Upstream calls an Object metric with an average target an external metric.
  const description = isAverage
    ? `external metric ${metric.name}(${goSelector(metric.selector)})`
    : `${kind} metric ${metric.name}`
  const current = singleValueStatus(proposal, target)
  return { proposal, description, status: { object: { metric, current, describedObject } } }
}

function* evaluateExternal(
  { workload, metrics }: Inputs,
  { metric, target }: ExternalMetricSource,
): Task<Evaluation> {
  const { name } = metric
  const selector = goSelector(metric.selector)
  const value = yield* metrics.getExternalMetric(metric)
  const proposal =
    typeof value === 'string'
      ? `unable to get external metric ${metrics.namespace}/${name}/${selector}: ${value}`
      : singleValueReplicas(workload, value, target)
  if (typeof proposal === 'string') {
    const subject =
      target.averageValue === undefined ? `external metric ${name}` : `${name} external metric`
    const detail = `failed to get ${subject}: ${proposal}`
    const wrappedError = `failed to get ${name} external metric value: ${detail}`
    return { error: proposal, wrappedError }
  }
  const status = { external: { metric, current: singleValueStatus(proposal, target) } }
  return { proposal, description: `external metric ${name}(${selector})`, status }
}

function evaluate(inputs: Inputs, spec: MetricSpec): Task<Evaluation> {
  if (spec.pods) return evaluatePods(inputs, spec.pods)
  if (spec.object) return evaluateObject(inputs, spec.object)
  if (spec.external) return evaluateExternal(inputs, spec.external)
  return evaluateResource(inputs, spec.containerResource ?? (spec.resource as ResourceMetricSource))
}

function readingOf(spec: MetricSpec, evaluation: Evaluation): MetricReading {
  const resource = spec.resource ?? spec.containerResource
  const other = spec.pods ?? spec.object ?? spec.external
  const { target } = resource ?? (other as PodsMetricSource)
  const isPercent = resource !== undefined && isUtilization(target)
  const reading: MetricReading = {
    name: resource?.name ?? other?.metric.name ?? '',
    container: spec.containerResource?.container,
    unit: isPercent ? 'percent' : 'milli',
    target: isPercent ? (target.averageUtilization as number) : targetValue(target),
  }
  if ('error' in evaluation) return { ...reading, error: evaluation.error }
  const { value, utilization, ...rest } = evaluation.proposal
  return { ...reading, current: utilization ?? value, ...rest }
}

export function* evaluateMetric(inputs: Inputs, spec: MetricSpec): Task<MetricResult> {
  const evaluation = yield* evaluate(inputs, spec)
  return { ...evaluation, type: spec.type, reading: readingOf(spec, evaluation) }
}
