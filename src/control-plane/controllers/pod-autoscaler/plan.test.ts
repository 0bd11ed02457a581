import { describe, expect, it } from 'vitest'
import type { HorizontalPodAutoscaler } from '../../../api/generated/autoscaling-v2'
import { metricFailure, planSize } from './plan'

describe('planSize (CM12)', () => {
  const hpa = { spec: { minReplicas: 2, maxReplicas: 5 } } as HorizontalPodAutoscaler
  it.each([
    [1, 'resize', 2],
    [9, 'resize', 5],
    [3, 'measure', undefined],
    [0, 'disabled', undefined],
  ])('%i replicas: %s', (current, type, to) => {
    expect(planSize(hpa, current)).toMatchObject({ type, ...(to && { to }) })
  })
})

describe('metricFailure', () => {
  it('returns the error messages of a cluster without metrics-server', () => {
    const target = { type: 'Utilization', averageUtilization: 50 }
    const metric = { type: 'Resource', resource: { name: 'cpu', target } }
    expect(metricFailure(metric, 'n', 'the server could not find the requested resource')).toEqual({
      reason: 'FailedGetResourceMetric',
      message:
        'failed to get cpu utilization: unable to get metrics for resource cpu: unable to fetch ' +
        'metrics from resource metrics API: the server could not find the requested resource',
      summary: expect.stringMatching(/^failed to get cpu resource metric value: failed to get cpu/),
    })
  })

  it.each([
    [
      { type: 'Pods', pods: { metric: { name: 'hits' }, target: { type: 'AverageValue' } } },
      'unable to get metric hits: unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered',
    ],
    [
      {
        type: 'Object',
        object: {
          metric: { name: 'hits' },
          describedObject: { kind: 'Ingress', name: 'main' },
          target: { type: 'Value', value: '1' },
        },
      },
      'unable to get metric hits: Ingress on n main/unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered',
    ],
    [
      { type: 'External', external: { metric: { name: 'q' }, target: { type: 'Value' } } },
      'unable to get external metric n/q/nil: unable to fetch metrics from external metrics API: the server could not find the requested resource (get q.external.metrics.k8s.io)',
    ],
  ])('%j', (metric, message) => {
    expect(metricFailure(metric as never, 'n', '').message).toBe(message)
  })
})
