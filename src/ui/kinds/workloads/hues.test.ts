import { expect, it } from 'vitest'
import type { Service } from '#engine/api/generated/core-v1'
import { assignHues, type HueWorkload } from './hues'

function workload(name: string, more: Partial<HueWorkload> = {}): HueWorkload {
  return { namespace: 'default', name, createdAt: '1', labels: { app: name }, ...more }
}

function service(name: string, selector: { app?: string }, namespace = 'default'): Service {
  return { metadata: { namespace, name }, spec: { selector } } as Service
}

const five = ['web', 'api', 'db', 'cache', 'queue'].map((name) => workload(name))

it('gives five workloads five hues, in whatever order they are listed', () => {
  const { workloads } = assignHues(five, [])
  expect(Object.values(workloads).sort()).toEqual([1, 2, 3, 4, 5])
  expect(assignHues(five.toReversed(), []).workloads).toEqual(workloads)
})

it('keeps the hues when other workloads come and go', () => {
  const { workloads } = assignHues(five, [])
  const newer = workload('admin', { createdAt: '2' })
  expect(assignHues([newer, ...five], []).workloads).toMatchObject(workloads)
  for (const last of five) {
    expect(workloads).toMatchObject(assignHues([last], [], workloads).workloads)
  }
})

it("shares a hue with a workload's Jobs and Services, and leaves the rest neutral", () => {
  const { workloads, services } = assignHues(
    [
      workload('report'),
      workload('report-29000000', { parent: 'report' }),
      workload('coredns', { namespace: 'kube-system' }),
    ],
    [
      service('reports', { app: 'report' }),
      service('reports', { app: 'report' }, 'other'),
      service('typo', { app: 'reprot' }),
      service('external', {}),
    ],
  )
  const hue = workloads['default/report']
  expect(workloads).toEqual({ 'default/report': hue, 'default/report-29000000': hue })
  expect(services).toEqual({ 'default/reports': hue })
})
