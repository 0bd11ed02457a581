import { expect, it } from 'vitest'
import type { Service } from '../../../api/generated/core-v1'
import { allocate } from './allocator'

const pools = [
  { name: 'cheap', addresses: ['10.0.0.1', '10.0.0.2', '10.0.0.3'], autoAssigns: true },
  { name: 'costly', addresses: ['10.0.1.1'], autoAssigns: false },
]

function serviceOf(name: string, settings: object, spec: object = {}): Service {
  const entries = Object.entries(settings).map(([key, value]) => [`metallb.io/${key}`, value])
  const metadata = { name, namespace: 'default', annotations: Object.fromEntries(entries) }
  return { metadata, spec: { ports: [{ port: 80 }], ...spec }, status: {} }
}

const shared = { 'allow-shared-ip': 'key' }
const dns = { service: serviceOf('dns', shared, { ports: [{ port: 53 }] }), ips: ['10.0.0.1'] }
const inUse = `can't change sharing key for "default/web", address also in use by default/dns`
const local = { externalTrafficPolicy: 'Local', selector: { app: 'web' } }

it.each<[object, object, string]>([
  [{}, {}, '10.0.0.2'],
  [{ 'address-pool': 'costly' }, {}, '10.0.1.1'],
  [{ 'address-pool': 'other' }, {}, 'unknown pool "other"'],
  [{ loadBalancerIPs: '10.0.1.1' }, {}, '10.0.1.1'],
  [{}, { loadBalancerIP: '10.0.0.3' }, '10.0.0.3'],
  [{ loadBalancerIPs: '10.9.9.9' }, {}, '["10.9.9.9"] is not allowed in config'],
  [{ loadBalancerIPs: 'x' }, {}, 'invalid metallb.io/loadBalancerIPs: "x"'],
  [{ loadBalancerIPs: '10.0.0.1' }, {}, inUse],
  [{ loadBalancerIPs: '10.0.0.1', ...shared }, {}, '10.0.0.1'],
  [{ loadBalancerIPs: '10.0.0.1', ...shared }, local, inUse],
  [
    { loadBalancerIPs: '10.0.0.1', ...shared },
    { ports: [{ port: 53 }] },
    'port TCP/53 is already in use on "10.0.0.1"',
  ],
])('a Service with the annotations %j and the spec %j gets %s', (annotations, spec, expected) => {
  const found = allocate({ service: serviceOf('web', annotations, spec), ips: [] }, pools, [dns])
  expect(typeof found === 'string' ? found : found.ips.join()).toBe(expected)
})

it('keeps an address for as long as a pool has it', () => {
  const next = (ip: string) => allocate({ service: serviceOf('web', {}), ips: [ip] }, pools, [])
  expect(next('10.0.1.1')).toEqual({ ips: ['10.0.1.1'], pool: 'costly' })
  expect(next('10.9.9.9')).toEqual({ ips: ['10.0.0.1'], pool: 'cheap' })
})
