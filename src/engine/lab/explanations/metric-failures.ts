// Words the usual reasons why a HorizontalPodAutoscaler gets no resource metrics.
import type { HorizontalPodAutoscaler } from '../../api/generated/autoscaling-v2'
import { findCondition } from '../../api/machinery/conditions'

export interface MetricFailure {
  /** Matches the message of the condition ScalingActive. */
  readonly pattern: RegExp
  /** A few words for the autoscaler's chip. */
  readonly brief: string
  /** A clause that can follow "because". Undefined if the failure usually passes by itself. */
  readonly cause?: string
  readonly advice: string
}

export const noMetricsApi: MetricFailure = {
  pattern: /could not find the requested resource/,
  brief: 'no Metrics API',
  cause: 'the cluster has no Metrics API',
  advice: 'It reads usage from the Metrics API, which needs a running metrics-server.',
}

const failures: readonly MetricFailure[] = [
  {
    pattern: /missing request for/,
    brief: 'a request is missing',
    cause: 'a container has no request to compare its usage with',
    advice: 'A target in percent needs a request. Set one on every container.',
  },
  noMetricsApi,
  {
    pattern: /unable to handle the request/,
    brief: 'metrics unavailable',
    cause: "the Metrics API isn't responding",
    advice: "The Metrics API isn't responding. Check the pods of metrics-server.",
  },
  {
    pattern: /no metrics returned|did not receive metrics/,
    brief: 'no metrics yet',
    advice: 'It needs a ready pod that metrics-server has measured.',
  },
]

/** Undefined if the autoscaler has its resource metrics, or lacks them for another reason. */
export function metricFailureOf(autoscaler: HorizontalPodAutoscaler): MetricFailure | undefined {
  const { reason = '', message = '' } = findCondition(autoscaler, 'ScalingActive') ?? {}
  if (!/^FailedGet(Container)?ResourceMetric$/.test(reason)) return undefined
  return failures.find(({ pattern }) => pattern.test(message))
}
