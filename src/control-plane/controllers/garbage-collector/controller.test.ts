import { expect, it } from 'vitest'
import { CLUSTERROLES, CONFIGMAPS, EVENTS, NAMESPACES } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { controllerFixture } from '../../../testing/fixtures/controller-fixture'

const ownedBy = (name: string, uid: string | undefined) => ({
  ownerReferences: [{ apiVersion: 'v1', kind: 'ConfigMap', name, uid }],
})

it('deletes an object whose owner is in another namespace, and records an event (CM8)', () => {
  const c = controllerFixture()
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
  const c = controllerFixture()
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
