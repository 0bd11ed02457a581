import { expect, it } from 'vitest'
import { EVENTS } from '#engine/api/resources'
import type { WireRequest } from '#engine/client/wire'
import { seconds } from '#engine/sim/time'
import { scenario } from './scenario'

it('workers join after the control plane is up, and no object is created twice', () => {
  const c = scenario({ masters: 1, workers: 2 })
  const requestCounts = new Map<string, number>()
  c.sim.links.tap = ({ from, kind, payload }) => {
    if (!kind.startsWith('api.') || from.id === 'lb-1') return
    const { request } = payload as Partial<WireRequest>
    if (!request) return
    const { metadata } = (request.body ?? {}) as { readonly metadata?: { readonly name?: string } }
    const key = `${from.id} ${request.method} ${request.path} ${metadata?.name ?? ''}`
    requestCounts.set(key, (requestCounts.get(key) ?? 0) + 1)
  }
  c.boot()
  c.advance(seconds(5))
  const countOf = (key: string) => requestCounts.get(key)
  for (const name of ['worker-1', 'worker-2']) {
    expect(countOf(`${name} POST /api/v1/nodes ${name}`)).toBeLessThan(5)
    expect(countOf(`${name} GET /api/v1/pods `)).toBe(1)
  }
  const metrics = c.sendRaw({ method: 'GET', path: '/metrics' }).body as string
  const podCreations =
    /^apiserver_request_total\{code="(\d+)".*resource="pods".*subresource="",verb="POST"/gm
  expect([...metrics.matchAll(podCreations)].map(([, code]) => code)).toEqual(['201'])
})

it('a joining node records the events of a healthy start', () => {
  const c = scenario({ masters: 1, workers: 1 })
  c.boot()
  c.advance(seconds(5))
  const reasons = c
    .list(EVENTS, 'default')
    .filter(({ involvedObject, source }) => {
      return involvedObject.name === 'worker-1' && source?.component === 'kubelet'
    })
    .map(({ reason }) => reason)
  expect(reasons.sort()).toEqual([
    'InvalidDiskCapacity',
    'NodeAllocatableEnforced',
    'NodeHasNoDiskPressure',
    'NodeHasSufficientMemory',
    'NodeHasSufficientPID',
    'NodeReady',
    'Starting',
  ])
})
