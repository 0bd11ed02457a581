// The table printer for HorizontalPodAutoscalers: Kubernetes' `printHorizontalPodAutoscaler` and
// `formatHPAMetrics`.
import type { HorizontalPodAutoscaler as AutoscalerV1 } from '../generated/autoscaling-v1'
import type {
  HorizontalPodAutoscaler,
  MetricSpec,
  MetricStatus,
  MetricTarget,
  MetricValueStatus,
} from '../generated/autoscaling-v2'
import { AGE, age, NAME, NONE, type Printer, printer, text } from './column'

const UNKNOWN = '<unknown>'
/** How many metrics the Targets column prints. Further metrics are only counted. */
const metricsShownMax = 2

/** Formats a metric as its current value and its target: `cpu: 12%/80%`. */
function formatMetric(spec: MetricSpec, status: MetricStatus | undefined): string {
  const { resource, containerResource, pods, object, external } = spec
  const measured = status?.resource ?? status?.containerResource ?? status?.pods
  const current = measured?.current ?? status?.object?.current ?? status?.external?.current
  const named = resource ?? containerResource
  if (named) return `${named.name}: ${formatRatio(named.target, current)}`
  const { target } = pods ?? object ?? external ?? {}
  if (!target) return UNKNOWN
  return pods || target.averageValue === undefined
    ? formatRatio(target, current)
    : `${formatRatio(target, current)} (avg)`
}

function formatRatio(target: MetricTarget, current: MetricValueStatus | undefined): string {
  if (target.averageValue !== undefined) {
    return `${current?.averageValue ?? UNKNOWN}/${target.averageValue}`
  }
  if (target.value !== undefined) return `${current?.value ?? UNKNOWN}/${target.value}`
  const used = current?.averageUtilization
  return `${used === undefined ? UNKNOWN : `${used}%`}/${target.averageUtilization ?? UNKNOWN}%`
}

export function formatTargets(autoscaler: HorizontalPodAutoscaler | AutoscalerV1): string {
  const { spec, status } = autoscaler
  if ('targetCPUUtilizationPercentage' in spec) {
    const used = (status as AutoscalerV1['status'] | undefined)?.currentCPUUtilizationPercentage
    const formatted = used === undefined ? UNKNOWN : `${used}%`
    return `cpu: ${formatted}/${spec.targetCPUUtilizationPercentage}%`
  }
  const metrics = (spec as HorizontalPodAutoscaler['spec']).metrics ?? []
  if (metrics.length === 0) return NONE
  const measured = (status as HorizontalPodAutoscaler['status'] | undefined)?.currentMetrics
  const formatted = metrics
    .slice(0, metricsShownMax)
    .map((metric, position) => formatMetric(metric, measured?.[position]))
    .join(', ')
  const more = metrics.length - metricsShownMax
  return more > 0 ? `${formatted} + ${more} more...` : formatted
}

/**
 * Prints both `autoscaling/v1` and `autoscaling/v2` objects, because a client can request either.
 */
const AUTOSCALER = printer<HorizontalPodAutoscaler | AutoscalerV1>(
  [
    NAME,
    text('Reference', 'What is scaled.'),
    text('Targets', 'What is measured, and what it should be.'),
    text('MinPods', 'The least number of pods.'),
    text('MaxPods', 'The greatest number of pods.'),
    text('Replicas', 'How many pods there are.'),
    AGE,
  ],
  (autoscaler, now) => {
    const { scaleTargetRef, minReplicas, maxReplicas } = autoscaler.spec
    return [
      autoscaler.metadata.name,
      `${scaleTargetRef.kind}/${scaleTargetRef.name}`,
      formatTargets(autoscaler),
      String(minReplicas ?? '<unset>'),
      maxReplicas,
      autoscaler.status?.currentReplicas ?? 0,
      age(autoscaler, now),
    ]
  },
)

export const AUTOSCALING_PRINTERS: { readonly [kind: string]: Printer } = {
  'autoscaling/HorizontalPodAutoscaler': AUTOSCALER,
}
