// @vitest-environment jsdom
import 'fake-indexeddb/auto'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { KubeObject } from '../../../api/object'
import { defaultSpec, newCluster } from '../../../lab/spec'
import { LocksFixture } from './locks-fixture'
import { beginning, comeBackTo, engine, forgetUnplayed } from './own-run'
import { findRun, type KeptRun, putRun } from './storage'

beforeEach(() => {
  Object.defineProperty(navigator, 'locks', { value: new LocksFixture(), configurable: true })
})

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  sessionStorage.clear()
})

const web: KubeObject = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' } }

async function keep(id: string, changes: Partial<KeptRun> = {}): Promise<KeptRun> {
  const run = { id, engine, spec: defaultSpec, time: 5, savedAtMs: 1, pieces: 0, inputs: 0 }
  await putRun({ ...run, ...changes }, { inputs: [], objects: [web] })
  return { ...run, ...changes }
}

it('loads a stored run with its note, and its final objects for skipping the replay', async () => {
  await keep('lesson', { note: 'Find out why.' })
  comeBackTo('lesson')
  const begun = await beginning()
  expect(begun).toMatchObject({ id: 'lesson', past: { time: 5 }, outcome: { objects: [web] } })
  expect(begun.note).toBe('Find out why.')
})

it('starts a new cluster if IndexedDB never responds', async () => {
  await keep('lesson')
  comeBackTo('lesson')
  vi.useFakeTimers()
  vi.stubGlobal('indexedDB', { open: () => ({}) })
  const begun = beginning()
  await vi.advanceTimersByTimeAsync(10_000)
  expect(await begun).toEqual({ spec: { ...defaultSpec, ...newCluster }, id: undefined })
})

it('does not delete a run that was saved again after it was read', async () => {
  const seen = await keep('lesson')
  const later = await keep('lesson', { savedAtMs: 2 })
  expect(await forgetUnplayed(seen)).toBe(false)
  expect(await findRun('lesson')).toEqual(later)
  expect(await forgetUnplayed(later)).toBe(true)
  expect(await findRun('lesson')).toBeUndefined()
})
