import { expect, it } from 'vitest'
import {
  type ControllerFixture,
  controllerFixture,
} from '../../../../testing/fixtures/controller-fixture'
import { NAMESPACES, PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, PODS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { namespaceController } from '../namespace/controller'
import { setUpVolumeBinder } from '../volume-binder/controller'
import { claimProtectionController, volumeProtectionController } from './controller'

const controllers = [
  claimProtectionController,
  volumeProtectionController,
  setUpVolumeBinder,
  namespaceController,
]

const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
const remove = (c: ControllerFixture, name: string) =>
  c.runTask(c.client.delete(PERSISTENTVOLUMECLAIMS, { namespace: 'default', name }))

it('deletes an unused PVC immediately, and a used PVC after its last pod', () => {
  const c = controllerFixture(controllers)
  c.create(PERSISTENTVOLUMECLAIMS, 'spare', claim)
  c.create(PERSISTENTVOLUMECLAIMS, 'used', claim)
  const volumes = [{ name: 'v', persistentVolumeClaim: { claimName: 'used' } }]
  c.create(PODS, 'p', { containers: [{ name: 'c', image: 'sleep' }], volumes })
  c.until(() => c.get(PODS, 'p').status?.phase === 'Running')
  expect(c.get(PERSISTENTVOLUMECLAIMS, 'spare').metadata.finalizers).toEqual([
    'kubernetes.io/pvc-protection',
  ])
  remove(c, 'spare')
  remove(c, 'used')
  c.advance(seconds(5))
  const [remaining, ...others] = c.list(PERSISTENTVOLUMECLAIMS)
  expect(others).toEqual([])
  expect(remaining?.metadata).toMatchObject({ name: 'used', deletionTimestamp: expect.any(String) })
  c.runTask(c.client.delete(PODS, { namespace: 'default', name: 'p' }))
  c.until(() => c.list(PERSISTENTVOLUMECLAIMS).length === 0)
})

it('does not block the deletion of a namespace', () => {
  const c = controllerFixture(controllers)
  c.runTask(c.client.create(NAMESPACES, { metadata: { name: 'n' } }))
  const metadata = { name: 'c', namespace: 'n' }
  c.runTask(c.client.create(PERSISTENTVOLUMECLAIMS, { metadata, spec: claim }))
  c.runTask(c.client.delete(NAMESPACES, { name: 'n' }))
  c.until(() => !c.runTask(c.client.get(NAMESPACES, { name: 'n' })).ok)
})

it('deletes a PersistentVolume that is not bound', () => {
  const c = controllerFixture(controllers)
  const spec = {
    accessModes: ['ReadWriteOnce'],
    capacity: { storage: '1Gi' },
    hostPath: { path: '/x' },
  }
  const created = c.runTask(c.client.create(PERSISTENTVOLUMES, { metadata: { name: 'v' }, spec }))
  expect(created.ok && created.value.metadata.finalizers).toEqual(['kubernetes.io/pv-protection'])
  c.runTask(c.client.delete(PERSISTENTVOLUMES, { name: 'v' }))
  c.until(() => !c.runTask(c.client.get(PERSISTENTVOLUMES, { name: 'v' })).ok)
})
