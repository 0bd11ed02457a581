import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { ENDPOINTS, ENDPOINTSLICES, SERVICES } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { endpointsController } from '../endpoints/controller'
import { endpointSliceController } from '../endpointslice/controller'
import { endpointSliceMirroringController } from './controller'

it('mirrors custom Endpoints, and deletes the slices when the Service is deleted (CM9)', () => {
  const c = controllerFixture([
    endpointSliceMirroringController,
    endpointsController,
    endpointSliceController,
  ])
  c.create(SERVICES, 'db', { ports: [{ port: 5432 }] })
  const metadata = { name: 'db', namespace: 'default', labels: { made: 'by-hand' } }
  const subsets = [
    { addresses: [{ ip: '192.0.2.1' }, { ip: '192.0.2.2' }], ports: [{ port: 5432 }] },
    { notReadyAddresses: [{ ip: '192.0.2.3' }], ports: [{ port: 5433, name: 'other' }] },
  ]
  c.runTask(c.client.create(ENDPOINTS, { metadata, subsets }))
  const mirrors = () =>
    c.list(ENDPOINTSLICES).filter(({ metadata: { name } }) => name.startsWith('db-'))
  c.until(() => mirrors().length === 2)
  expect(mirrors().map(({ endpoints }) => endpoints?.map(({ addresses }) => addresses[0]))).toEqual(
    expect.arrayContaining([['192.0.2.1', '192.0.2.2'], ['192.0.2.3']]),
  )
  expect(mirrors()[0]?.metadata).toMatchObject({
    labels: {
      made: 'by-hand',
      'kubernetes.io/service-name': 'db',
      'endpointslice.kubernetes.io/managed-by': 'endpointslicemirroring-controller.k8s.io',
    },
    ownerReferences: [{ kind: 'Endpoints', name: 'db', controller: true }],
  })
  const where = { namespace: 'default', name: 'db' }
  c.runTask(c.client.patch(ENDPOINTS, where, 'merge', { subsets: [subsets[0]] }))
  c.until(() => mirrors().length === 1)
  const before = mirrors()[0]?.metadata.resourceVersion
  c.advance(seconds(30))
  expect(mirrors()[0]?.metadata.resourceVersion).toBe(before)
  c.runTask(c.client.delete(SERVICES, where))
  c.until(() => mirrors().length === 0)
})
