import { describe, expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { drainPlan } from './machines/drain'
import { withoutGeneratedFields } from './objects/recreate-object'
import { workloadAt } from './workloads/workload'

function pod(name: string, owner?: string, metadata: object = {}): Pod {
  const ownerReferences = owner
    ? [{ kind: owner, name: 'o', uid: 'u', apiVersion: 'v1', controller: true }]
    : undefined
  return { metadata: { name, ownerReferences, ...metadata } } as Pod
}

describe('drainPlan', () => {
  it('skips DaemonSet and mirror pods, and lists the pods without a controller', () => {
    const mirror = { annotations: { 'kubernetes.io/config.mirror': 'x' } }
    const plan = drainPlan([
      pod('web', 'ReplicaSet'),
      pod('agent', 'DaemonSet'),
      pod('etcd', 'Node', mirror),
      pod('bare'),
    ])
    const names = (pods: readonly Pod[]) => pods.map(({ metadata }) => metadata.name)
    expect(names(plan.evict)).toEqual(['web', 'bare'])
    expect(names(plan.skipped)).toEqual(['agent'])
    expect(names(plan.unmanaged)).toEqual(['bare'])
  })
})

describe('the copy of an object to recreate', () => {
  const metadata = {
    name: 'x',
    namespace: 'default',
    uid: 'old',
    resourceVersion: '7',
    creationTimestamp: '2026-01-01T00:00:00Z',
    labels: { app: 'x' },
  }
  it.each([
    [
      'a pod loses its node name',
      {
        kind: 'Pod',
        metadata,
        spec: { nodeName: 'w', containers: [] },
        status: { phase: 'Running' },
      },
      {
        kind: 'Pod',
        metadata: { name: 'x', namespace: 'default', labels: { app: 'x' } },
        spec: { containers: [] },
      },
    ],
    [
      'a Job loses its generated selector and labels',
      {
        kind: 'Job',
        metadata: { ...metadata, labels: { 'job-name': 'x', team: 'a' } },
        spec: {
          selector: { matchLabels: { 'controller-uid': 'old' } },
          template: { metadata: { labels: { 'controller-uid': 'old', app: 'x' } }, spec: {} },
        },
      },
      {
        kind: 'Job',
        metadata: { name: 'x', namespace: 'default', labels: { team: 'a' } },
        spec: { template: { metadata: { labels: { app: 'x' } }, spec: {} } },
      },
    ],
  ])('%s', (_name, before, after) => {
    expect(withoutGeneratedFields(before as unknown as KubeObject)).toEqual(after)
  })
})

it.each([
  ['/apis/apps/v1/namespaces/shop/statefulsets/db', 'StatefulSet', 'shop', 'db'],
  ['/apis/batch/v1/namespaces/shop/cronjobs/night', 'CronJob', 'shop', 'night'],
  ['/api/v1/namespaces/shop/configmaps/x', undefined, undefined, undefined],
])('finds the workload, if any, at %s', (path, kind, namespace, name) => {
  const found = workloadAt(path)
  expect([found?.kind, found?.namespace, found?.name]).toEqual([kind, namespace, name])
})
