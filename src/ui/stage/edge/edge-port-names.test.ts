import { expect, it } from 'vitest'
import type { Service } from '#engine/api/generated/core-v1'
import type { EntryPoint } from '#engine/lab/entrances/entry-points'
import { edgePortNameOf } from './edge-port-names'

const services = [
  { spec: { ports: [{ port: 80, nodePort: 30080 }] } },
  { spec: { externalIPs: ['192.0.2.7'] } },
  { status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }, { ip: '2001:db8::1' }] } } },
] as unknown as Service[]
const entryPoints = [
  { address: '192.0.2.1', urls: ['shop.example.com/cart'] },
  { address: '10.0.0.21', urls: ['blog.example.com'] },
  { address: '', urls: ['idle.example.com'] },
] as unknown as EntryPoint[]

it.each([
  ['http://any-worker:30080/', 'node port 30080'],
  ['http://10.0.0.21:30080/', 'node port 30080'],
  ['http://192.0.2.1/', 'load balancer'],
  ['http://[2001:db8::1]:8080/', 'load balancer'],
  ['https://shop.example.com/cart', 'load balancer'],
  ['https://blog.example.com', 'host port 443'],
  ['192.0.2.7', 'external IP'],
  ['http://idle.example.com/', undefined],
  ['http://10.244.1.5/', undefined],
])('%s enters at %s', (url, name) => {
  expect(edgePortNameOf(url, { services, entryPoints })).toBe(name)
})
