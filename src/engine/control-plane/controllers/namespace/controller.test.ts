import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { webSpec } from '../../../../testing/fixtures/controller-workloads'
import { DEPLOYMENTS, NAMESPACES, PODS, SERVICEACCOUNTS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { deploymentController } from '../deployment/controller'
import { replicaSetController } from '../replicaset/controller'
import { rootCaPublisher } from '../root-ca/controller'
import { namespaceController } from './controller'

it("deletes a namespace's content and then the namespace (CM13)", () => {
  const c = controllerFixture([
    namespaceController,
    deploymentController,
    replicaSetController,
    rootCaPublisher,
  ])
  c.create(NAMESPACES, 'shop', {})
  c.until(() => c.get(SERVICEACCOUNTS, 'default', 'shop') !== undefined)
  c.createObject(DEPLOYMENTS, { name: 'web', namespace: 'shop' }, { spec: webSpec(2) })
  c.until(() => c.list(PODS, 'shop').filter((p) => p.status.phase === 'Running').length === 2)
  c.runTask(c.client.delete(NAMESPACES, { name: 'shop' }))
  c.until(() => c.get(NAMESPACES, 'shop') === undefined, seconds(20))
  expect(c.list(PODS, 'shop')).toEqual([])
})
