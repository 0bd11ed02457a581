import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { deployWeb } from '../../../../testing/fixtures/controller-workloads'
import {
  CLUSTERROLES,
  CONFIGMAPS,
  DEPLOYMENTS,
  EVENTS,
  NAMESPACES,
  PODS,
  REPLICASETS,
} from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { deploymentController } from '../deployment/controller'
import { replicaSetController } from '../replicaset/controller'
import { garbageCollector } from './controller'

const ownedBy = (name: string, uid: string | undefined) => ({
  ownerReferences: [{ apiVersion: 'v1', kind: 'ConfigMap', name, uid }],
})

it('deletes an object whose owner is in another namespace, and records an event (CM8)', () => {
  const c = controllerFixture([garbageCollector])
  c.runTask(c.client.create(NAMESPACES, { metadata: { name: 'other' } }))
  const created = c.runTask(
    c.client.create(CONFIGMAPS, { metadata: { name: 'a', namespace: 'other' } }),
  )
  const uid = created.ok ? created.value.metadata.uid : ''
  const metadata = { name: 'b', namespace: 'default', ...ownedBy('a', uid) }
  c.runTask(c.client.create(CONFIGMAPS, { metadata }))
  c.until(() => c.get(CONFIGMAPS, 'b') === undefined)
  c.until(() => c.events('b').length > 0)
  expect(c.events('b')).toEqual([
    `Warning OwnerRefInvalidNamespace ownerRef [v1/ConfigMap, namespace: default, name: a, uid: ${uid}] does not exist in namespace "default"`,
  ])
})

it('keeps a cluster-scoped object when its namespaced owner is deleted (CM8)', () => {
  const c = controllerFixture([garbageCollector])
  c.create(CONFIGMAPS, 'a', {})
  const { uid } = c.get(CONFIGMAPS, 'a').metadata
  c.runTask(c.client.create(CLUSTERROLES, { metadata: { name: 'b', ...ownedBy('a', uid) } }))
  c.advance(seconds(5))
  c.runTask(c.client.delete(CONFIGMAPS, { namespace: 'default', name: 'a' }))
  c.advance(seconds(60))
  expect(c.runTask(c.client.get(CLUSTERROLES, { name: 'b' })).ok).toBe(true)
  const events = c.runTask(c.client.list(EVENTS, { namespace: 'default' }))
  const reasons = events.ok ? events.value.items.map(({ reason }) => reason) : []
  expect(reasons).toContain('OwnerRefInvalidNamespace')
})

it.each([
  ['Background', 0],
  ['Foreground', 0],
  ['Orphan', 2],
] as const)(
  'deletes a Deployment with propagation policy %s (CM8)',
  (propagationPolicy, remainingPods) => {
    const c = controllerFixture([garbageCollector, deploymentController, replicaSetController])
    deployWeb(c, 2)
    const where = { namespace: 'default', name: 'web' }
    c.runTask(c.client.delete(DEPLOYMENTS, where, { propagationPolicy }))
    c.until(() => c.get(DEPLOYMENTS, 'web') === undefined)
    c.advance(seconds(20))
    expect(c.list(PODS)).toHaveLength(remainingPods)
    expect(c.list(REPLICASETS)).toHaveLength(remainingPods > 0 ? 1 : 0)
  },
)
