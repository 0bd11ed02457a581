import { describe, expect, it } from 'vitest'
import { strategyFor } from '../../api/kinds/registry'
import { fieldErrorText } from '../../api/machinery/field'
import type { KubeObject } from '../../api/object'
import { autoscalerConversion } from './autoscaler-conversion'

const service = { apiVersion: 'v1', kind: 'Service', name: 'web' }
const metric = { name: 'visits', selector: { matchLabels: { a: 'b' } } }
const cpu = {
  type: 'Resource',
  resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 60 } },
}
const metrics = [
  {
    type: 'Object',
    object: { describedObject: service, metric, target: { type: 'Value', value: '100' } },
  },
  {
    type: 'Object',
    object: {
      describedObject: service,
      metric,
      target: { type: 'AverageValue', averageValue: '5' },
    },
  },
  { type: 'Pods', pods: { metric, target: { type: 'AverageValue', averageValue: '2k' } } },
  {
    type: 'Resource',
    resource: { name: 'memory', target: { type: 'AverageValue', averageValue: '1Gi' } },
  },
  {
    type: 'ContainerResource',
    containerResource: {
      name: 'cpu',
      container: 'c',
      target: { type: 'Utilization', averageUtilization: 1 },
    },
  },
  { type: 'External', external: { metric, target: { type: 'Value', value: '3' } } },
]
const behavior = {
  scaleDown: {
    stabilizationWindowSeconds: 0,
    selectPolicy: 'Max',
    policies: [{ type: 'Percent', value: 100, periodSeconds: 15 }],
    tolerance: '50m',
  },
}
const status = {
  currentReplicas: 1,
  desiredReplicas: 2,
  currentMetrics: [
    {
      type: 'Resource',
      resource: { name: 'cpu', current: { averageUtilization: 7, averageValue: '9m' } },
    },
    {
      type: 'Object',
      object: { describedObject: service, metric, current: { value: '4' } },
    },
  ],
  conditions: [{ type: 'AbleToScale', status: 'True', reason: 'ReadyForNewScale' }],
}

const autoscaler = (spec: object, more: object = {}) =>
  ({
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'a', namespace: 'default', annotations: { own: 'kept' } },
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
      minReplicas: 1,
      maxReplicas: 4,
      ...spec,
    },
    status: {},
    ...more,
  }) as unknown as KubeObject

describe('HorizontalPodAutoscalers in autoscaling/v1', () => {
  it('round-trip without losing fields', () => {
    const stored = autoscaler({ metrics: [...metrics, cpu], behavior }, { status })
    const v1 = autoscalerConversion.fromStored(stored)
    expect(v1).toMatchObject({
      apiVersion: 'autoscaling/v1',
      spec: { targetCPUUtilizationPercentage: 60 },
      status: { currentCPUUtilizationPercentage: 7 },
    })
    expect(v1).not.toHaveProperty('spec.metrics')
    expect(autoscalerConversion.toStored(v1)).toEqual(stored)
  })

  it('store fields that v1 lacks in annotations, in the upstream format', () => {
    const stored = autoscaler({ metrics: [metrics[0]], behavior })
    const { annotations } = autoscalerConversion.fromStored(stored).metadata
    expect(annotations).toEqual({
      own: 'kept',
      'autoscaling.alpha.kubernetes.io/metrics':
        '[{"type":"Object","object":{"target":{"apiVersion":"v1","kind":"Service","name":"web"},' +
        '"metricName":"visits","targetValue":"100","selector":{"matchLabels":{"a":"b"}}}}]',
      'autoscaling.alpha.kubernetes.io/behavior':
        '{"ScaleUp":null,"ScaleDown":{"StabilizationWindowSeconds":0,"SelectPolicy":"Max",' +
        '"Policies":[{"Type":"Percent","Value":100,"PeriodSeconds":15}],"Tolerance":"50m"}}',
    })
  })

  it('default to a CPU utilization target of 80%', () => {
    const { spec } = autoscalerConversion.toStored(autoscaler({})) as KubeObject & { spec: object }
    expect(spec).toMatchObject({
      metrics: [{ resource: { name: 'cpu', target: { averageUtilization: 80 } } }],
    })
  })
})

describe('HorizontalPodAutoscaler metric validation', () => {
  const strategy = strategyFor('autoscaling', 'horizontalpodautoscalers')
  const errorsOf = (spec: object) => strategy.validate(autoscaler(spec)).map(fieldErrorText)

  it('accepts every metric type', () => {
    expect(errorsOf({ metrics: [...metrics, cpu], behavior })).toEqual([])
  })

  it.each<[string, object, string]>([
    [
      'a scale target without an API group',
      { scaleTargetRef: service },
      'spec.scaleTargetRef.apiVersion: Invalid value: "v1": apiVersion must specify API group',
    ],
    [
      'scaling to zero with only a CPU metric',
      { minReplicas: 0, metrics: [cpu] },
      'spec.metrics: Forbidden: must specify at least one Object or External metric to support scaling to zero replicas',
    ],
    [
      'an external metric with two targets',
      {
        metrics: [
          {
            type: 'External',
            external: { metric, target: { type: 'Value', value: '1', averageValue: '1' } },
          },
        ],
      },
      'spec.metrics[0].external.target.value: Forbidden: may not set both a target value for metric and a per-pod target',
    ],
    [
      'a resource name that containers do not have',
      {
        metrics: [
          {
            type: 'ContainerResource',
            containerResource: { ...metrics[4]?.containerResource, name: 'pods' },
          },
        ],
      },
      'spec.metrics[0].containerResource.name: Invalid value: "pods": must be a standard resource for containers',
    ],
  ])('rejects %s', (_, spec, error) => expect(errorsOf(spec)).toContain(error))
})
