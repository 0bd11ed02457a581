// Decides how many replicas an autoscaler's target needs, before stabilization and rate limits.
import type { MetricReading } from '../../../api/autoscaler-report'
import type {
  HorizontalPodAutoscalerSpec,
  MetricStatus,
} from '../../../api/generated/autoscaling-v2'
import { type ScaleCondition, scalingActive } from './conditions'
import type { MetricResult } from './evaluate-metric'

export interface Resize {
  readonly replicas: number
  /** The reason in the SuccessfulRescale event. */
  readonly reason: string
}

/**
 * Returns the resize that brings a target within the bounds (CM12). Undefined if it is within them.
 */
export function resizeToBounds(
  { minReplicas = 1, maxReplicas }: HorizontalPodAutoscalerSpec,
  current: number,
): Resize | undefined {
  if (current > maxReplicas) {
    return { replicas: maxReplicas, reason: 'Current number of replicas above Spec.MaxReplicas' }
  }
  if (current >= minReplicas) return undefined
  return { replicas: minReplicas, reason: 'Current number of replicas below Spec.MinReplicas' }
}

export type Recommendation = {
  /** The ScalingActive condition. */
  readonly condition: ScaleCondition
  /** The entries of `status.currentMetrics`. Undefined if no metric was fetched. */
  readonly statuses?: readonly MetricStatus[]
  readonly readings: readonly MetricReading[]
} & (Resize | { readonly error: string })

/**
 * Takes the highest proposal of the metrics: upstream's `computeReplicasForMetrics`. While any
 * metric fails, the others may cause a scale-up but no scale-down.
 */
export function recommend(results: readonly MetricResult[], current: number): Recommendation {
  const statuses = results.map((result) =>
    'error' in result ? { type: '' } : { type: result.type, ...result.status },
  )
  const readings = results.map(({ reading }) => reading)
  const failures = results.filter((result) => 'error' in result)
  const [highest] = results
    .filter((result) => 'proposal' in result)
    .sort((a, b) => b.proposal.replicas - a.proposal.replicas)
  const replicas = highest?.proposal.replicas ?? 0
  const [failure] = failures
  if (failure && (!highest || replicas < current)) {
    const message = `the HPA was unable to compute the replica count: ${failure.error}`
    const counts = `${failures.length} invalid out of ${results.length}`
    return {
      condition: scalingActive(false, failureReason(failure), message),
      statuses,
      readings,
      error: `invalid metrics (${counts}), first error is: ${failure.wrappedError}`,
    }
  }
  const description = highest?.description ?? ''
  const message = `the HPA was able to successfully calculate a replica count from ${description}`
  const condition = scalingActive(true, 'ValidMetricFound', message)
  let reason = ''
  if (replicas > current) reason = `${description} above target`
  if (replicas < current) reason = 'All metrics below target'
  return { condition, statuses, readings, replicas, reason }
}

export const failureReason = ({ type }: MetricResult): string => `FailedGet${type}Metric`
