import { expect, it } from 'vitest'
import type { EntryPoint } from '#engine/lab/entrances/entry-points'
import type { RequestRoute } from '#engine/lab/traffic/requests'
import { isMessageDrawn } from '../messages/message-path'
import { stopsOfRoute } from './route-stops'

const gateway: EntryPoint = {
  path: '/site',
  kind: 'Gateway',
  namespace: 'a',
  name: 'site',
  address: '203.0.113.1',
  backends: [{ service: 'a/web', open: true }],
  ruleOwners: ['HTTPRoute a/web'],
  urls: [],
  serviceByUrl: {},
}
const balancers = [{ ip: gateway.address, service: 'sys/proxy' }]
const context = { entryPoints: [gateway], balancers, dns: 'sys/dns', hasCell: () => false }
const gate = 'HTTPRoute a/web'
const web = { service: 'a/web', pod: 'a/web-1' }
const proxy = { balancer: gateway.address, service: 'sys/proxy', pod: 'sys/proxy-1' }

it.each<[RequestRoute, string]>([
  [{ caller: 'internet', entry: 'worker-1', ...web }, 'visitors a/web pod:a/web-1'],
  [{ caller: 'internet', entry: 'master-1' }, 'visitors machine:master-1'],
  [{ caller: 'internet', gate, ...proxy }, 'visitors balancer:sys/proxy /site'],
  [{ caller: 'internet', ...proxy }, 'visitors balancer:sys/proxy /site sys/proxy pod:sys/proxy-1'],
  [{ caller: 'pod/sys/proxy-1', gate, ...web }, '/site a/web pod:a/web-1'],
  [{ caller: 'pod/a/curl', gate, ...proxy, balancer: undefined }, 'pod:a/curl /site'],
  [{ caller: 'pod/a/curl', pod: 'a/web-1' }, 'pod:a/curl pod:a/web-1'],
  [{ caller: 'outside', stream: 'traffic', service: 'a/web' }, 'visitors a/web'],
])('leads %j through %s', (route, stops) => {
  expect(stopsOfRoute(route, undefined, context).join(' ')).toBe(stops)
})

it("leads a request through the proxy's pod, and from there past the Service to the app's pod", () => {
  const stopsOf = (route: RequestRoute) =>
    stopsOfRoute(route, undefined, { ...context, hasCell: () => true }).join(' ')
  expect(stopsOf({ caller: 'internet', gate, ...proxy })).toBe(
    'visitors balancer:sys/proxy /site pod:sys/proxy-1',
  )
  expect(stopsOf({ caller: 'pod/sys/proxy-1', gate, ...web })).toBe('pod:sys/proxy-1 pod:a/web-1')
  expect(stopsOf({ caller: 'pod/sys/proxy-1', gate, service: 'a/web' })).toBe(
    'pod:sys/proxy-1 a/web',
  )
})

it("doesn't blame a Service for a failed lookup or a dead node", () => {
  const { service } = web
  expect(stopsOfRoute({ caller: 'pod/a/curl', service }, 'no name', context).at(-1)).toBe('sys/dns')
  const atNodePort = { caller: 'internet', entry: 'worker-1', service }
  expect(stopsOfRoute(atNodePort, 'timeout', context)).toEqual(['visitors', 'machine:worker-1'])
  expect(stopsOfRoute(atNodePort, 'no endpoints', context)).toEqual(['visitors', service])
})

it("doesn't fly a visitor's request across the masters in slow mode", () => {
  const model = { workers: ['worker-1', 'worker-2'] }
  expect(isMessageDrawn(model, { kind: 'traffic', from: 'outside', to: 'worker-1' })).toBe(false)
  expect(isMessageDrawn(model, { kind: 'traffic', from: 'worker-1', to: 'outside' })).toBe(false)
  expect(isMessageDrawn(model, { kind: 'traffic', from: 'worker-1', to: 'worker-2' })).toBe(true)
  expect(isMessageDrawn(model, { kind: 'api', from: 'outside', to: 'lb-1' })).toBe(true)
})

it('leads a request from outside to a cluster IP to no card', () => {
  const route = { caller: 'internet', service: 'a/web' }
  expect(stopsOfRoute(route, 'no route', context)).toEqual(['visitors'])
})
