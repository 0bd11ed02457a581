import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { webSpec } from '../../../../testing/fixtures/controller-workloads'
import { ENDPOINTS, REPLICASETS, SERVICES } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { replicaSetController } from '../replicaset/controller'
import { endpointsController } from './controller'

it("publishes the addresses of a Service's pods (CM9)", () => {
  const c = controllerFixture([endpointsController, replicaSetController])
  const ports = [{ port: 80, targetPort: 8080, name: 'http' }]
  c.create(SERVICES, 'web', { selector: { app: 'web' }, ports })
  c.create(REPLICASETS, 'web', webSpec(4))
  c.advance(seconds(3))
  expect(c.get(ENDPOINTS, 'web').subsets?.[0]?.addresses).toHaveLength(4)
})
