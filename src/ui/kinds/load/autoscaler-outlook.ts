// Explains what a HorizontalPodAutoscaler does next, or why it can't act.

import type { AutoscalerDecision, AutoscalerReport } from '#engine/api/autoscaler-report'
import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import { formatTargets } from '#engine/api/tables/autoscaling'
import { countdownText } from '#engine/lab/explanations/caption'
import { metricFailureOf } from '#engine/lab/explanations/metric-failures'
import { formatCount } from '../../base/words'
import type { Tone } from '../kind'
import { type ConditionLike, conditionOf } from '../objects/conditions'
import { decidingMetric, metricValueText } from './autoscaler-metric'
import { horizontalPodAutoscaler } from './horizontal-pod-autoscaler'

export interface ScaleOutlook {
  readonly tone: Tone
  /** A few words for the autoscaler's chip: `scales down to 2 in 4:10`. */
  readonly brief: string
  /** The reason behind `brief`, in sentences. Undefined if the autoscaler's status gives it. */
  readonly reason?: string
}

/** `report` is undefined until the active controller manager has synced the autoscaler. */
export function outlookOf(
  autoscaler: HorizontalPodAutoscaler,
  report: AutoscalerReport | undefined,
  now: number,
): ScaleOutlook {
  const able = conditionOf(autoscaler, 'AbleToScale')
  if (able?.status === 'False') return { tone: 'red', brief: "can't scale its target" }
  const active = conditionOf(autoscaler, 'ScalingActive')
  if (active?.status === 'False') return inactiveOutlook(autoscaler, active)
  const last = report?.decisions.at(-1)
  if (!report || !last) return { tone: 'blue', brief: 'waits for its controller' }
  if (!report.forecast) return steadyOutlook(last)
  const { at, replicas } = report.forecast
  const direction = replicas > last.desiredReplicas ? 'up' : 'down'
  const when = at > now ? `in ${countdownText(at - now)}` : 'now'
  return {
    tone: 'blue',
    brief: `scales ${direction} to ${replicas} ${when}`,
    reason: reasonOf(last),
  }
}

/** The outlook while the page hides explanations: the REPLICAS column of `kubectl get hpa`. */
export function currentOutlook({ status }: HorizontalPodAutoscaler): ScaleOutlook {
  return { tone: 'grey', brief: formatCount(status?.currentReplicas ?? 0, 'replica') }
}

/** The outlook on a real cluster, where only the autoscaler's status is known. */
export function reportedOutlook(autoscaler: HorizontalPodAutoscaler): ScaleOutlook {
  const active = conditionOf(autoscaler, 'ScalingActive')
  if (active?.status === 'False')
    return { ...inactiveOutlook(autoscaler, active), reason: undefined }
  const { tone, word } = horizontalPodAutoscaler.status(autoscaler)
  return { tone, brief: `${word}, ${currentOutlook(autoscaler).brief}` }
}

/** The TARGETS column of `kubectl get hpa`: `cpu: 40%/50%`. */
export const targetsText = (autoscaler: HorizontalPodAutoscaler): string =>
  formatTargets(autoscaler)

function inactiveOutlook(
  autoscaler: HorizontalPodAutoscaler,
  { reason }: ConditionLike,
): ScaleOutlook {
  if (reason === 'ScalingDisabled') return { tone: 'grey', brief: 'off at 0 replicas' }
  const failure = metricFailureOf(autoscaler)
  return { tone: 'amber', brief: failure?.brief ?? (reason || 'inactive'), reason: failure?.advice }
}

function steadyOutlook(last: AutoscalerDecision): ScaleOutlook {
  const { limit, desiredReplicas } = last
  const reason = reasonOf(last)
  if (limit === 'TooManyReplicas') {
    return { tone: 'amber', brief: `at its maximum of ${desiredReplicas}`, reason }
  }
  if (desiredReplicas !== last.currentReplicas) {
    return { tone: 'blue', brief: `scaled to ${formatCount(desiredReplicas, 'replica')}`, reason }
  }
  const isAtMinimum = limit === 'TooFewReplicas'
  const brief = isAtMinimum ? `at its minimum of ${desiredReplicas}` : `keeps ${keptText(last)}`
  return { tone: 'green', brief, reason }
}

/** The number of replicas, with the reason if the load isn't what keeps it. */
function keptText(last: AutoscalerDecision): string {
  const metric = decidingMetric(last)
  const count = last.desiredReplicas
  if (last.limit)
    return `${count}, ${last.limit.endsWith('Stabilized') ? 'stabilizing' : 'by policy'}`
  if (!metric?.unmeasuredPods || metric.isWithinTolerance) return formatCount(count, 'replica')
  return `${count}, ${metric.unmeasuredPods} not measured`
}

const LIMIT_TEXTS = {
  ScaleDownStabilized: 'It waits out its stabilization window, in case the load returns.',
  ScaleUpStabilized: 'It waits out its stabilization window, in case the load falls again.',
  ScaleDownLimit: 'Its scale-down policy limits each step.',
  ScaleUpLimit: 'Its scale-up policy limits each step.',
  TooFewReplicas: "It doesn't go below minReplicas.",
  TooManyReplicas: "It doesn't go above maxReplicas.",
} as const

/** Explains a sync: what the load calls for, and what keeps the autoscaler from following it. */
function reasonOf(decision: AutoscalerDecision): string | undefined {
  const { recommendation, limit } = decision
  const metric = decidingMetric(decision)
  if (recommendation === undefined || metric?.current === undefined) return undefined
  const [load, target] = [metric.current, metric.target].map((one) => metricValueText(metric, one))
  const callsFor = metric.isWithinTolerance
    ? `A load of ${load} is within the tolerance around the target of ${target}.`
    : `A load of ${load} and a target of ${target} call for ${formatCount(recommendation, 'replica')}.`
  const unmeasured = metric.unmeasuredPods
    ? `It is cautious about ${formatCount(metric.unmeasuredPods, 'pod')} without usable metrics.`
    : undefined
  return [callsFor, unmeasured, limit && LIMIT_TEXTS[limit]].filter(Boolean).join(' ')
}

/** Compares the latest load with the target: `cpu 240%, target 50%`. Undefined before a reading. */
export function loadText(report: AutoscalerReport | undefined): string | undefined {
  const last = report?.decisions.at(-1)
  const metric = last && decidingMetric(last)
  if (!metric) return undefined
  const current = metric.current === undefined ? '?' : metricValueText(metric, metric.current)
  return `${metric.name} ${current}, target ${metricValueText(metric, metric.target)}`
}
