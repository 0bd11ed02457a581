import { expect, it } from 'vitest'
import type { KubeObject } from '../object'
import { tableOf } from './table'

const hourLater = Date.UTC(2026, 0, 1, 1) * 1_000
const metadata = { name: 'h', creationTimestamp: '2026-01-01T00:00:00Z' }
const scaleTargetRef = { kind: 'Deployment', name: 'd' }

function cells(parts: object): readonly unknown[] | undefined {
  const object = { metadata, ...parts } as unknown as KubeObject
  const request = { group: 'autoscaling', kind: 'HorizontalPodAutoscaler', metadata: {} }
  return tableOf({ ...request, objects: [object], now: hourLater }).rows?.[0]?.cells
}

it('prints HorizontalPodAutoscalers of autoscaling/v1 and autoscaling/v2', () => {
  const old = { scaleTargetRef, minReplicas: 1, maxReplicas: 5, targetCPUUtilizationPercentage: 50 }
  const row = ['h', 'Deployment/d', 'cpu: <unknown>/50%', '1', 5, 2, '60m']
  expect(cells({ spec: old, status: { currentReplicas: 2 } })).toEqual(row)
  const metric = (name: string, target: object) => ({
    type: 'Resource',
    resource: { name, target },
  })
  const metrics = [
    metric('cpu', { type: 'Utilization', averageUtilization: 50 }),
    metric('memory', { type: 'AverageValue', averageValue: '1Gi' }),
    metric('storage', { type: 'AverageValue', averageValue: '1Gi' }),
  ]
  const current = { resource: { name: 'cpu', current: { averageUtilization: 12 } } }
  const spec = { scaleTargetRef, maxReplicas: 5, metrics }
  expect(cells({ spec, status: { currentMetrics: [current] } })?.slice(2, 4)).toEqual([
    'cpu: 12%/50%, memory: <unknown>/1Gi + 1 more...',
    '<unset>',
  ])
  expect(cells({ spec: { scaleTargetRef, maxReplicas: 5 } })?.[2]).toBe('<none>')
})
