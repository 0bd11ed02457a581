import { expect, it } from 'vitest'
import type { Service } from '#engine/api/generated/core-v1'
import { sessionFixture } from '../../session/owners/session-fixture'
import { cut, lab, machine } from '../machine/lab-fixture'
import { trafficService } from '../service/traffic-model'
import { wireView } from './wire-view'

const web = {
  metadata: { name: 'web', namespace: 'default' },
  spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
  status: {},
} as Service

it('explains in a whole sentence why a Service has no ready endpoint', () => {
  const { session } = sessionFixture(lab([machine('worker-1')]))
  session.cluster.services.get = () => web
  expect(wireView(session, 'service:client>default/web').sentence).toBe(
    'web has no ready endpoint (the selector app=web matches no pods).',
  )
})

it("leaves the choice of a headless Service's endpoint to the client", () => {
  const { session } = sessionFixture(lab([machine('worker-1')]))
  session.cluster.services.get = () => ({ ...web, spec: { ...web.spec, clusterIP: 'None' } })
  expect(wireView(session, 'service:client>default/web').facts).toContainEqual([
    'Endpoint chosen',
    'by the client, from the DNS records',
  ])
})

it('describes a one-way cut in the direction of the lost traffic', () => {
  const endpoint = { pod: 'default/a', address: '10.244.1.2', node: 'worker-1', ready: true }
  const service = trafficService({
    service: web,
    pods: [],
    endpoints: new Map([['default/web', [endpoint as never]]]),
    machines: [
      machine('worker-1', { links: cut('worker-2') }),
      machine('worker-2'),
      machine('lb-1'),
    ],
  })
  expect(service.endpoints[0]?.faultText).toBe('The connection from worker-1 to worker-2 is cut.')
})
