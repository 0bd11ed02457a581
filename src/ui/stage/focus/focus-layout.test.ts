import { expect, it } from 'vitest'
import type { StageTarget } from '#engine/lab/lessons/stage-direction'
import { overlaps } from '../../base/rect'
import type { StageInput } from '../layout/stage-layout'
import type { ChainOutline } from '../layout/workload-cards'
import { WORKLOAD_RANK } from '../layout/workload-cards'
import { type FocusRequest, focusInput } from './focus-input'
import { layOutFocus } from './focus-layout'

const ids = (role: string, length: number) => Array.from({ length }, (_, i) => `${role}-${i + 1}`)
const ETCD: StageTarget = { type: 'component', component: 'etcd' }
const SITE: StageTarget[] = [ETCD, { type: 'objects', resource: 'svc' }, { type: 'visitors' }]

function layOut(stage: Partial<StageInput>, request: Partial<FocusRequest> = {}) {
  const input = focusInput(
    {
      width: 800,
      height: 324,
      clients: ['client'],
      balancers: ['lb-1'],
      masters: ids('master', 3),
      workers: ids('worker', 3),
      zones: new Map(),
      services: ['default/web'],
      hasVisitors: true,
      masterLines: 0,
      ...stage,
    },
    {
      targets: SITE,
      kinds: ['Service'],
      faults: {},
      hosts: [],
      opened: undefined,
      hasWaitingPods: false,
      ...request,
    },
  )
  return layOutFocus(input, 1.6)
}

it.each<[string, Partial<StageInput>, Partial<FocusRequest>?]>([
  ['one master', { masters: ids('master', 1) }],
  ['seven masters', { masters: ids('master', 7) }],
  ['five masters on a phone', { masters: ids('master', 5), width: 360, height: 306 }],
  ['external etcd', { etcd: ids('etcd', 3) }],
  ['a managed cluster', { masters: [], hasCurtain: true, hasProvider: true }],
  ['a split network', { isSplit: true }],
  ['no focus on a phone', { width: 360, height: 241 }, { targets: [], kinds: [] }],
  ['the close-up of etcd', { width: 360, height: 78 }, { opened: 'etcd' }],
  ['the close-up of a pod', { width: 360, height: 78 }, { opened: 'pod' }],
  ['the close-up of a Service', { height: 89 }, { opened: 'service' }],
])('fits without overlap or smaller text: %s', (_, stage, request) => {
  const { scale, height, machines, trafficCards, tiers = [] } = layOut(stage, request)
  expect(scale).toBeGreaterThanOrEqual(1)
  expect(height * scale).toBeLessThanOrEqual(stage.height ?? 324)
  const cards = [
    ...machines.values(),
    ...trafficCards.values(),
    ...tiers.flatMap(({ line }) => line ?? []),
  ]
  expect(cards.filter((a) => cards.some((b) => a !== b && overlaps(a, b)))).toEqual([])
})

it('moves no machine when a focused Service and its visitors appear', () => {
  expect(layOut({ services: [], hasVisitors: false }).machines).toEqual(layOut({}).machines)
})

it.each(['etcd', 'scheduler', 'pod', 'service'] as const)('keeps Visitors beside %s', (opened) => {
  expect(layOut({ height: 130 }, { opened }).trafficCards.has('visitors')).toBe(true)
})

function chainOf(id: string, rank: number, textWidth: number): ChainOutline {
  return { id, label: id, textWidth, hasBody: rank === WORKLOAD_RANK, rank, isActive: false }
}

it("keeps a chip in focus, even if a workload's card then has no room", () => {
  const chains = [chainOf('webhook', 1, 300), chainOf('web', WORKLOAD_RANK, 160)]
  const { chips } = layOut({ width: 500, height: 430, chains }, { kinds: ['Deployment'] })
  expect([...chips.keys()]).toEqual(['web', 'webhook'])
})

it.each(['etcd', 'scheduler'] as const)('keeps a workload in focus beside %s', (opened) => {
  const chains = [chainOf('web', WORKLOAD_RANK, 76)]
  const { chips, height } = layOut(
    { height: 130, chains, services: [] },
    { opened, targets: [ETCD, { type: 'objects', resource: 'deploy' }], kinds: ['Deployment'] },
  )
  expect([...chips.keys()]).toEqual(['web'])
  expect(height).toBeLessThanOrEqual(130)
})

it('gives a card only to those of many workers that fail or have a focused pod', () => {
  const { machines, tiers } = layOut(
    { workers: ids('worker', 50) },
    { hosts: ['worker-7'], faults: { 'worker-9': [] } },
  )
  expect([...machines.keys()]).toEqual([...ids('master', 3), 'worker-7', 'worker-9'])
  expect(tiers?.at(-1)?.folded).toHaveLength(48)
})
