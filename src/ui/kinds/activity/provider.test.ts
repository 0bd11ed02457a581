import { expect, it } from 'vitest'
import type { ProviderState } from '../../../lab/state'
import type { Changes, Facts } from './facts'
import { ProviderTeller } from './provider'

const provider = (changes: Partial<ProviderState> = {}): ProviderState => ({
  region: 'lab',
  api: 'ok',
  instances: [],
  balancers: [],
  millsPerHour: 0,
  quotas: [],
  groups: [{ name: 'workers', type: 'standard-4', size: 3, min: 3, max: 13 }],
  ...changes,
})

const nothing = { services: [], events: [] } as unknown as Changes

function told(changes: Changes, before?: ProviderState, now?: ProviderState): string[] {
  const facts = { lab: { time: 2, provider: now }, labBefore: { time: 1, provider: before } }
  return new ProviderTeller().look(changes, facts as Facts).map(({ text }) => text)
}

it('reports provider API failures, and why the autoscaler adds and removes workers', () => {
  expect(told(nothing, provider(), provider())).toEqual([])
  expect(told(nothing, provider(), provider({ api: 'failing' }))).toEqual([
    "The cloud provider's API is failing, so there are no new load balancers or nodes.",
  ])
  const groups = [{ name: 'workers', type: 'standard-4', size: 5, min: 3, max: 13 }]
  expect(told(nothing, provider(), provider({ groups }))).toEqual([
    "The cluster autoscaler ordered 2 workers, because pods didn't fit on any node.",
  ])
  const event = {
    involvedObject: { kind: 'Node', name: 'worker-4' },
    message: 'node removed by cluster autoscaler',
  }
  const events = [{ key: 'e', now: event }]
  expect(told({ ...nothing, events } as unknown as Changes)).toEqual([
    'The cluster autoscaler deleted worker-4, because its pods fit on other nodes.',
  ])
})

it("reports a Service's load balancer address once", () => {
  const service = (ingress?: object[]) => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web', namespace: 'default' },
    status: { loadBalancer: { ingress } },
  })
  const pending = service()
  const served = service([{ ip: '203.0.113.1' }])
  const look = (before: object, now: object) =>
    told({ ...nothing, services: [{ key: 'default/web', before, now }] } as unknown as Changes)
  expect(look(pending, served)).toEqual([
    'Service web got the address 203.0.113.1, so the internet can reach it.',
  ])
  expect(look(served, served)).toEqual([])
})
