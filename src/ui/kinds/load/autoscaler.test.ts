import { expect, it } from 'vitest'
import type { AutoscalerDecision } from '#engine/api/autoscaler-report'
import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import { outlookOf } from './autoscaler-outlook'

const SECOND = 1_000_000

function sync(seconds: number, current: number | undefined, replicas: number): AutoscalerDecision {
  const metric = { name: 'cpu', unit: 'percent', target: 50, current, replicas } as const
  const counts = { currentReplicas: replicas, desiredReplicas: replicas, recommendation: replicas }
  return { at: seconds * SECOND, ...counts, metrics: [metric] }
}

const autoscalerWith = (...conditions: readonly object[]) =>
  ({ status: { conditions } }) as unknown as HorizontalPodAutoscaler

it('counts down to a scale-down, and explains the wait', () => {
  const last = { ...sync(50, 10, 8), recommendation: 2, limit: 'ScaleDownStabilized' } as const
  const report = { decisions: [last], nextSyncAt: 0, forecast: { at: 300 * SECOND, replicas: 2 } }
  expect(outlookOf(autoscalerWith(), report, 50 * SECOND)).toEqual({
    tone: 'blue',
    brief: 'scales down to 2 in 4:10',
    reason:
      'A load of 10% and a target of 50% call for 2 replicas. It waits out its stabilization window, in case the load returns.',
  })
})

it('says why it keeps its replicas under a high load', () => {
  const last = sync(50, 120, 3)
  const decision = { ...last, metrics: [{ ...last.metrics[0]!, unmeasuredPods: 2 }] }
  const { brief } = outlookOf(autoscalerWith(), { decisions: [decision], nextSyncAt: 0 }, 0)
  expect(brief).toBe('keeps 3, 2 not measured')
})

it.each([
  ['FailedGetResourceMetric', 'missing request for cpu in container web', 'a request is missing'],
  ['FailedGetResourceMetric', 'could not find the requested resource', 'no Metrics API'],
  ['FailedGetExternalMetric', 'could not find the requested resource', 'FailedGetExternalMetric'],
  ['ScalingDisabled', '', 'off at 0 replicas'],
])('explains %s (%s) as "%s"', (reason, message, brief) => {
  const autoscaler = autoscalerWith({ type: 'ScalingActive', status: 'False', reason, message })
  expect(outlookOf(autoscaler, undefined, 0).brief).toBe(brief)
})
