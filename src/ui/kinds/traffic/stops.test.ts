import { expect, it } from 'vitest'
import type { Hop, NameHop } from '#engine/lab/traffic/hops'
import { stopsOf } from './stops'

const hops: readonly Hop[] = [
  { type: 'name', machine: 'worker-1', name: 'web', addresses: ['10.96.0.9'] },
  {
    type: 'service',
    machine: 'worker-1',
    service: 'default/web',
    reach: 'clusterIP',
    address: '10.96.0.9:80',
    endpoints: ['default/web-1'],
    chosen: 'default/web-1',
  },
  { type: 'wire', machine: 'worker-1', to: 'worker-2' },
  {
    type: 'policy',
    machine: 'worker-2',
    direction: 'ingress',
    pod: 'default/web-1',
    policies: ['default/closed'],
    peer: 'default/client',
    port: 80,
    fault: 'dropped',
  },
]

it('lists each subject once, with the steps that happened there', () => {
  const summaries = stopsOf('pod/default/client', hops).map(({ subject, steps, isFault }) =>
    [subject.kind, subject.key, steps.join(), isFault ? 'fault' : ''].join(' ').trim(),
  )
  expect(summaries).toEqual([
    'pod default/client 1',
    'service default/web 2',
    'machine worker-2 3',
    'pod default/web-1 4 fault',
  ])
  expect(stopsOf('internet', []).map(({ subject }) => subject.key)).toEqual(['outside'])
})

it("marks the cluster DNS for a lookup, and the worker as the origin of a shell's request", () => {
  const keysOf = (from: string, trace: readonly Hop[]) =>
    stopsOf(from, trace).map(({ subject, steps }) => `${subject.key} ${steps.join()}`.trim())
  const lookup = { ...(hops[0] as NameHop), dns: 'kube-system/kube-dns' }
  expect(keysOf('pod/default/client', [lookup])).toEqual([
    'default/client',
    'kube-system/kube-dns 1',
  ])
  const tunnel: Hop = { type: 'wire', machine: 'outside', to: 'worker-1' }
  expect(keysOf('outside', [tunnel, hops[0] as Hop])).toEqual(['worker-1 1,2'])
})

it('includes the proxy and the Ingress whose rule matched', () => {
  const trace: readonly Hop[] = [
    {
      type: 'name',
      machine: 'internet',
      name: 'shop.example.com',
      addresses: ['203.0.113.2'],
      gate: 'Ingress default/shop',
    },
    { type: 'balancer', machine: 'cloud', address: '203.0.113.2:80', to: '192.168.0.21:31080' },
    {
      type: 'rule',
      machine: 'worker-1',
      pod: 'ingress-nginx/controller',
      path: '/',
      host: 'shop.example.com',
      among: 'class nginx',
      object: 'Ingress default/shop',
      rule: 'shop.example.com/',
      service: 'default/web',
    },
  ]
  const [start, ...stops] = stopsOf('internet', trace)
  expect(start).toMatchObject({ subject: { key: 'outside' }, steps: [] })
  expect(stops).toMatchObject([
    { subject: { key: '/apis/networking.k8s.io/v1/namespaces/default/ingresses/shop' } },
    { subject: { kind: 'provider' }, steps: [2] },
    { subject: { kind: 'pod', key: 'ingress-nginx/controller' }, machine: 'worker-1', steps: [3] },
  ])
  expect(stops[0]?.steps).toEqual([1, 3])
})
