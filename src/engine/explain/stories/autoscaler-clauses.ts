// Describes the status writes of a HorizontalPodAutoscaler.
import type { HorizontalPodAutoscaler } from '../../api/generated/autoscaling-v2'
import { findCondition } from '../../api/machinery/conditions'
import { metricFailureOf } from '../../lab/explanations/metric-failures'
import { formatCount } from '../../lab/explanations/words'
import type { WriteClause } from './clause'

/** Undefined if the write changed neither the desired replicas nor the autoscaler's failure. */
export function describeAutoscaler(
  before: HorizontalPodAutoscaler,
  after: HorizontalPodAutoscaler,
): WriteClause | undefined {
  const text = failureText(after)
  if (text && text !== failureText(before)) return { topic: text, text }
  const { desiredReplicas } = after.status
  if (!desiredReplicas || desiredReplicas === before.status.desiredReplicas) return undefined
  const wants = `reported that ${after.spec.scaleTargetRef.name} needs ${formatCount(desiredReplicas, 'pod')}`
  // This status write needs no row in Explain, because the autoscaler's write to the `scale` subresource has one.
  return { topic: wants, text: wants, weight: 'routine' }
}

function failureText(autoscaler: HorizontalPodAutoscaler): string | undefined {
  const { name } = autoscaler.spec.scaleTargetRef
  const [able, active] = ['AbleToScale', 'ScalingActive'].map((type) =>
    findCondition(autoscaler, type),
  )
  const failed = [able, active].find((condition) => condition?.status === 'False')
  if (!failed) return undefined
  const failure = metricFailureOf(autoscaler)
  if (failure && !failure.cause) return `had no metrics for the pods of ${name} yet`
  return `couldn't scale ${name}${failure ? ` because ${failure.cause}` : ` (${failed.reason})`}`
}
