import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { ApiResponse } from '#engine/client/request'
import type { Transport } from '#engine/client/transport'
import type { LabState } from '#engine/lab/state'
import { sessionFixture } from '../owners/session-fixture'
import { MetricsQuery, REAL_CLUSTER_LIMITS, SIMULATOR_LIMITS } from './metrics-query'

const SECOND = 1_000_000

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function listAt(seconds: number, cpu = '250000000n'): ApiResponse {
  const timestamp = new Date(seconds * 1000).toISOString()
  const item = { metadata: { name: 'worker-1' }, timestamp, usage: { cpu, memory: '2048Ki' } }
  return { status: 200, body: { items: [item] } } as ApiResponse
}

async function start(first: ApiResponse, limits = SIMULATOR_LIMITS) {
  const state = { time: 100 * SECOND, epochMs: 0, activity: 'playing' } as LabState
  const { session, change } = sessionFixture(state)
  const send = vi.fn(async () => first)
  const transport = { send } as unknown as Transport
  const client = { ...limits, transport, lab: session.lab, absentUntilMicros: 0 }
  const query = new MetricsQuery(client, '/nodes')
  const unsubscribe = query.subscribe(() => {})
  const runTo = async (seconds: number, realMs = 1000) => {
    change({ time: seconds * SECOND })
    await vi.advanceTimersByTimeAsync(realMs)
  }
  await runTo(100)
  return { client, query, send, runTo, unsubscribe }
}

it('requests metrics again only when a new sample is due', async () => {
  const { query, send, runTo } = await start(listAt(95))
  expect(query.get().samples.get('worker-1')).toMatchObject({ cpu: 250, memory: 2048 * 1024 })
  await runTo(110)
  expect(send).toHaveBeenCalledTimes(1)
  await runTo(111)
  expect(send).toHaveBeenCalledTimes(2)
})

it('limits its requests at a fast clock, and catches up when the clock stops', async () => {
  const { query, send, runTo } = await start(listAt(95))
  for (let step = 1; step <= 100; step++) await runTo(100 + step * 60, 10)
  expect(send.mock.calls.length).toBeLessThanOrEqual(4)
  send.mockResolvedValue(listAt(6100, '1'))
  await runTo(6100)
  expect(query.get().samples.get('worker-1')?.cpu).toBe(1000)
})

it.each([
  ['absent', { status: 404, body: { details: {} } }],
  ['ok', { status: 404, body: { details: { name: 'worker-1' } } }],
  ['forbidden', { status: 403, body: {} }],
  ['unavailable', { status: 503, body: {} }],
  ['unavailable', new Promise(() => {})],
])('drops its samples and becomes %s after %j', async (state, response) => {
  const { query, send, runTo } = await start(listAt(95))
  send.mockImplementation(async () => response as ApiResponse)
  await runTo(120, 5000)
  expect(query.get()).toEqual({ state, samples: new Map() })
})

it.each([
  [20, listAt(95)],
  [10, { status: 403, body: {} }],
  [10, { status: 404, body: {} }],
])('sends a real cluster %i requests in ten minutes after %j', async (count, response) => {
  const { send, runTo } = await start(response, REAL_CLUSTER_LIMITS)
  for (let seconds = 101; seconds < 700; seconds++) await runTo(seconds)
  expect(send).toHaveBeenCalledTimes(count)
})

it("doesn't request a second path from a real cluster without the Metrics API", async () => {
  const { client, send } = await start({ status: 404, body: {} }, REAL_CLUSTER_LIMITS)
  const second = new MetricsQuery(client, '/pods')
  second.subscribe(() => {})
  expect([second.get().state, send.mock.calls.length]).toEqual(['absent', 1])
})

it('sends nothing and keeps nothing without listeners', async () => {
  const { query, send, runTo, unsubscribe } = await start(listAt(95))
  unsubscribe()
  await runTo(100)
  await runTo(200)
  expect(send).toHaveBeenCalledTimes(1)
  expect(query.get().state).toBe('loading')
})
