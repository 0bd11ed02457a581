import type {
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerCondition,
  HorizontalPodAutoscalerStatus,
  MetricSpec,
} from '../../../api/generated/autoscaling-v2'
import { formatSelectorAsGo } from '../../../api/machinery/go-selector'

export type SizePlan =
  | { readonly type: 'resize'; readonly to: number; readonly reason: string }
  /**
   * The replica count is between `minReplicas` and `maxReplicas`, so any scaling depends on the
   * metrics.
   */
  | { readonly type: 'measure' }
  /** The target was scaled to zero, which disables autoscaling. */
  | { readonly type: 'disabled' }

/** Decides on scaling from `minReplicas` and `maxReplicas` alone (CM12). */
export function planSize(hpa: HorizontalPodAutoscaler, current: number): SizePlan {
  const { minReplicas = 1, maxReplicas } = hpa.spec
  if (current === 0 && minReplicas !== 0) return { type: 'disabled' }
  if (current > maxReplicas) {
    const reason = 'Current number of replicas above Spec.MaxReplicas'
    return { type: 'resize', to: maxReplicas, reason }
  }
  if (current < minReplicas) {
    const reason = 'Current number of replicas below Spec.MinReplicas'
    return { type: 'resize', to: minReplicas, reason }
  }
  return { type: 'measure' }
}

export interface MetricFailure {
  readonly reason: string
  readonly message: string
  /** The error as it is quoted in the FailedComputeMetricsReplicas event. */
  readonly summary: string
}

const noCustomMetrics =
  'unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered'

/**
 * Builds the error for a metric on a cluster that serves no metrics API, worded and ordered as in
 * upstream's `computeReplicasForMetric`. `apiError` is the API server's response to the request for
 * pod metrics.
 */
export function metricFailure(
  metric: MetricSpec,
  namespace: string,
  apiError: string,
): MetricFailure {
  const reason = `FailedGet${metric.type}Metric`
  const resource = metric.resource ?? metric.containerResource
  if (resource) {
    const measure = resource.target.type === 'Utilization' ? 'utilization' : 'usage'
    const cause = `unable to get metrics for resource ${resource.name}: unable to fetch metrics from resource metrics API: ${apiError}`
    const message = `failed to get ${resource.name} ${measure}: ${cause}`
    const { containerResource } = metric
    const source = containerResource
      ? `${containerResource.container} container`
      : `${resource.name} resource`
    return { reason, message, summary: `failed to get ${source} metric value: ${message}` }
  }
  if (metric.object) {
    const { metric: objectMetric, describedObject, target } = metric.object
    const { kind, name } = describedObject
    const message = `unable to get metric ${objectMetric.name}: ${kind} on ${namespace} ${name}/${noCustomMetrics}`
    const isValue = target.type === 'Value'
    const detail = isValue
      ? message
      : `failed to get ${objectMetric.name} object metric: ${message}`
    return { reason, message, summary: `failed to get object metric value: ${detail}` }
  }
  if (metric.external) {
    const { name, selector } = metric.external.metric
    const selectorText = selector ? formatSelectorAsGo(selector) : 'nil'
    const cause = `the server could not find the requested resource (get ${name}.external.metrics.k8s.io)`
    const message = `unable to get external metric ${namespace}/${name}/${selectorText}: unable to fetch metrics from external metrics API: ${cause}`
    const detail = metric.external.target.averageValue
      ? `failed to get ${name} external metric: ${message}`
      : `failed to get external metric ${name}: ${message}`
    return { reason, message, summary: `failed to get ${name} external metric value: ${detail}` }
  }
  const message = `unable to get metric ${metric.pods?.metric.name}: ${noCustomMetrics}`
  return { reason, message, summary: `failed to get pods metric value: ${message}` }
}

type ConditionFields = readonly [type: string, status: string, reason: string, message: string]

/**
 * Returns the autoscaler status with one condition set. The condition keeps its transition time if
 * its status is unchanged.
 */
export function withScalingCondition(
  status: HorizontalPodAutoscalerStatus,
  [type, value, reason, message]: ConditionFields,
  now: string,
): HorizontalPodAutoscalerStatus {
  const conditions = status.conditions ?? []
  const old = conditions.find((c) => c.type === type)
  const next: HorizontalPodAutoscalerCondition = {
    type,
    status: value,
    lastTransitionTime: old?.status === value ? old.lastTransitionTime : now,
    reason,
    message,
  }
  const index = conditions.findIndex((c) => c.type === type)
  const all = index < 0 ? [...conditions, next] : conditions.map((c, i) => (i === index ? next : c))
  return { ...status, conditions: all }
}
