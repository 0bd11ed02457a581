import { expect, it } from 'vitest'
import type { ProviderState } from '../../../lab/state'
import type { ActivityContext, TableChanges } from './activity-context'
import { ProviderNarrator } from './provider'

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

const noChanges = { services: [], events: [] } as unknown as TableChanges

function captionTexts(
  changes: TableChanges,
  before?: ProviderState,
  now?: ProviderState,
): string[] {
  const context = { lab: { time: 2, provider: now }, labBefore: { time: 1, provider: before } }
  return new ProviderNarrator().narrate(changes, context as ActivityContext).map(({ text }) => text)
}

it('reports provider API failures, and why the autoscaler adds and removes workers', () => {
  expect(captionTexts(noChanges, provider(), provider())).toEqual([])
  expect(captionTexts(noChanges, provider(), provider({ api: 'failing' }))).toEqual([
    "The cloud provider's API is failing, so there are no new load balancers or nodes.",
  ])
  const groups = [{ name: 'workers', type: 'standard-4', size: 5, min: 3, max: 13 }]
  expect(captionTexts(noChanges, provider(), provider({ groups }))).toEqual([
    "The cluster autoscaler ordered 2 workers, because pods didn't fit on any node.",
  ])
  const event = {
    involvedObject: { kind: 'Node', name: 'worker-4' },
    message: 'node removed by cluster autoscaler',
  }
  const events = [{ key: 'e', now: event }]
  expect(captionTexts({ ...noChanges, events } as unknown as TableChanges)).toEqual([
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
  const narrate = (before: object, now: object) =>
    captionTexts({
      ...noChanges,
      services: [{ key: 'default/web', before, now }],
    } as unknown as TableChanges)
  expect(narrate(pending, served)).toEqual([
    'Service web got the address 203.0.113.1, so the internet can reach it.',
  ])
  expect(narrate(served, served)).toEqual([])
})
