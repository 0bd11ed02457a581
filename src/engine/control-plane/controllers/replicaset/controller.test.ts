import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { podTemplate, webSpec } from '../../../../testing/fixtures/controller-workloads'
import { PODS, REPLICASETS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { replicaSetController } from './controller'

it('adopts a matching pod, replaces a deleted one, and scales down', () => {
  const c = controllerFixture([replicaSetController])
  const { metadata, spec } = podTemplate('sleep')
  c.createObject(PODS, { ...metadata, name: 'orphan' }, { spec })
  c.create(REPLICASETS, 'web', webSpec(3))
  const owners = () => c.list(PODS).map((pod) => pod.metadata.ownerReferences?.[0]?.name)
  c.until(() => c.get(REPLICASETS, 'web').status.readyReplicas === 3)
  expect(owners()).toEqual(['web', 'web', 'web'])
  c.delete(PODS, 'orphan')
  c.advance(seconds(1))
  expect(owners()).toEqual(['web', 'web', 'web'])
  c.patch(REPLICASETS, 'web', { replicas: 1 })
  c.advance(seconds(1))
  expect(owners()).toEqual(['web'])
  const reasons = c.events('web').map((text) => text.split(' ')[1])
  expect(reasons).toEqual([
    ...Array(3).fill('SuccessfulCreate'),
    'SuccessfulDelete',
    'SuccessfulDelete',
  ])
})
