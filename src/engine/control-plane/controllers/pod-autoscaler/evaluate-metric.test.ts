import { describe, expect, it } from 'vitest'
import type { MetricSpec } from '../../../api/generated/autoscaling-v2'
import { resourceNotFoundStatus } from '../../../api/machinery/status'
import type { ApiClient } from '../../../client/api-client'
import type { ApiRequest } from '../../../client/request'
import { resultOf } from '../../../client/result'
import { evaluateMetric, type MetricResult } from './evaluate-metric'
import { MetricsClient } from './metrics-client'
import { recommend } from './recommendation'
import type { AutoscaledWorkload } from './replica-calculator'

const ready = [{ type: 'Ready', status: 'True' }]
const workload = {
  pods: ['a', 'b'].map((name) => ({
    metadata: { name },
    status: { phase: 'Running', conditions: ready },
  })),
  specReplicas: 2,
  statusReplicas: 2,
  tolerances: { scaleDown: 0.1, scaleUp: 0.1 },
} as unknown as AutoscaledWorkload

/** Evaluates a metric against an API server that has these responses, by path. */
function evaluate(metric: object, bodies: { readonly [path: string]: object } = {}): MetricResult {
  // biome-ignore lint/correctness/useYield: the fake server responds without waiting
  function* request({ path }: ApiRequest) {
    const body = bodies[path]
    return resultOf(body ? { status: 200, body } : { status: 404, body: resourceNotFoundStatus() })
  }
  const metrics = new MetricsClient({ request } as unknown as ApiClient, 'n', 'app=web')
  return evaluateMetric({ workload, metrics }, metric as MetricSpec).next().value as MetricResult
}

const perPod = (averageValue: string) => ({ type: 'AverageValue', averageValue })
const memory = { type: 'Resource', resource: { name: 'memory', target: perPod('100Mi') } }
const pods = { type: 'Pods', pods: { metric: { name: 'hits' }, target: perPod('10') } }
const external = { type: 'External', external: { metric: { name: 'q' }, target: perPod('10') } }
const describedObject = { apiVersion: 'v1', kind: 'Service', name: 'web' }
const object = {
  type: 'Object',
  object: { metric: { name: 'hits' }, describedObject, target: { type: 'Value', value: '10' } },
}

const podMetrics = (usage: unknown) => ({
  '/apis/metrics.k8s.io/v1beta1/namespaces/n/pods': {
    items: ['a', 'b'].map((name) => ({ metadata: { name }, containers: [{ usage }] })),
  },
})

describe('without a metrics API', () => {
  const noAdapter =
    'unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered'
  const notFound = 'the server could not find the requested resource'
  it.each([
    [
      memory,
      `failed to get memory usage: unable to get metrics for resource memory: unable to fetch metrics from resource metrics API: ${notFound} (get pods.metrics.k8s.io)`,
    ],
    [pods, `unable to get metric hits: ${noAdapter}`],
    [object, `unable to get metric hits: Service on n web/${noAdapter}`],
    [
      external,
      `unable to get external metric n/q/nil: unable to fetch metrics from external metrics API: ${notFound} (get q.external.metrics.k8s.io)`,
    ],
  ])('$type fails', (metric, error) => {
    expect(evaluate(metric)).toMatchObject({ error })
  })
})

it('reads custom and external metrics from their servers', () => {
  const custom = '/apis/custom.metrics.k8s.io/v1beta2/namespaces/n'
  const resources = ['Pod', 'Service'].map((kind) => ({
    resource: `${kind.toLowerCase()}s`,
    responseKind: { kind },
  }))
  const bodies = {
    '/api': { items: [{ metadata: {}, versions: [{ version: 'v1', resources }] }] },
    '/apis': { items: [] },
    '/apis/custom.metrics.k8s.io': {
      preferredVersion: { groupVersion: 'custom.metrics.k8s.io/v1beta2' },
    },
    [`${custom}/pods/*/hits`]: {
      items: ['a', 'b'].map((name) => ({ describedObject: { name }, value: '15' })),
    },
    [`${custom}/services/web/hits`]: { items: [{ value: '25' }] },
    '/apis/external.metrics.k8s.io/v1beta1/namespaces/n/q': {
      items: [{ value: '30' }, { value: 40 }],
    },
  }
  const readings = [pods, object, external].map((metric) => evaluate(metric, bodies).reading)
  expect(readings.map(({ replicas }) => replicas)).toEqual([3, 5, 7])
})

it('treats malformed metrics as missing', () => {
  for (const usage of [null, { memory: 'much' }, { memory: {} }]) {
    expect(evaluate(memory, podMetrics(usage)).reading.error).toContain('did not receive metrics')
  }
})

it('follows the highest of several metrics, but not down while one fails', () => {
  const [low, high] = ['10Mi', '200Mi'].map((used) =>
    evaluate(memory, podMetrics({ memory: used })),
  )
  const results = (...all: unknown[]) => recommend(all as MetricResult[], 2)
  expect(results(low, high, evaluate(pods))).toMatchObject({
    replicas: 4,
    reason: 'memory resource above target',
    statuses: [{}, { resource: { current: { averageValue: '200Mi' } } }, { type: '' }],
  })
  expect(results(low, evaluate(pods))).toMatchObject({
    condition: { status: 'False', reason: 'FailedGetPodsMetric' },
    error: expect.stringMatching(/^invalid metrics \(1 invalid out of 2\), first error is: /),
  })
})
