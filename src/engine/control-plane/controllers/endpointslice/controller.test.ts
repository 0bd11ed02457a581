import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { webSpec } from '../../../../testing/fixtures/controller-workloads'
import { ENDPOINTSLICES, REPLICASETS, SERVICES } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { replicaSetController } from '../replicaset/controller'
import { endpointSliceController } from './controller'

it("publishes a Service's pods with their conditions and zones (CM9)", () => {
  const c = controllerFixture([endpointSliceController, replicaSetController])
  const ports = [{ port: 80, targetPort: 8080, name: 'http' }]
  c.create(SERVICES, 'web', { selector: { app: 'web' }, ports })
  c.create(REPLICASETS, 'web', webSpec(4))
  c.advance(seconds(3))
  const [slice] = c
    .list(ENDPOINTSLICES)
    .filter((s) => s.metadata.labels?.['kubernetes.io/service-name'] === 'web')
  expect(slice?.endpoints).toHaveLength(4)
  expect(slice?.endpoints?.[0]).toMatchObject({
    conditions: { ready: true, serving: true, terminating: false },
    zone: expect.stringMatching(/zone-/),
  })
})
