// @vitest-environment jsdom
import 'fake-indexeddb/auto'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import { defaultSpec, newClusterDefaults } from '#engine/lab/spec/spec'
import { LocksFixture } from './locks-fixture'
import { findRun, putRun, type StoredRun } from './storage'
import { deleteRunIfUnlocked, ENGINE_VERSION, resolveRunStart, setTabRunId } from './tab-run'

beforeEach(() => {
  Object.defineProperty(navigator, 'locks', { value: new LocksFixture(), configurable: true })
})

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  sessionStorage.clear()
})

const web: KubeObject = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' } }

async function storeRun(id: string, changes: Partial<StoredRun> = {}): Promise<StoredRun> {
  const run = {
    id,
    engine: ENGINE_VERSION,
    spec: defaultSpec,
    time: 5,
    savedAtMs: 1,
    pieces: 0,
    inputs: 0,
  }
  await putRun({ ...run, ...changes }, { inputs: [], objects: [web] })
  return { ...run, ...changes }
}

it('loads a stored run with its note, and its final objects for skipping the replay', async () => {
  await storeRun('lesson', { note: 'Find out why.' })
  setTabRunId('lesson')
  const start = await resolveRunStart()
  expect(start).toMatchObject({ id: 'lesson', past: { time: 5 }, outcome: { objects: [web] } })
  expect(start.note).toBe('Find out why.')
})

it('starts a new cluster if IndexedDB never responds', async () => {
  await storeRun('lesson')
  setTabRunId('lesson')
  vi.useFakeTimers()
  vi.stubGlobal('indexedDB', { open: () => ({}) })
  const start = resolveRunStart()
  await vi.advanceTimersByTimeAsync(10_000)
  expect(await start).toEqual({ spec: { ...defaultSpec, ...newClusterDefaults }, id: undefined })
})

it('does not delete a run that was saved again after it was read', async () => {
  const stale = await storeRun('lesson')
  const later = await storeRun('lesson', { savedAtMs: 2 })
  expect(await deleteRunIfUnlocked(stale)).toBe(false)
  expect(await findRun('lesson')).toEqual(later)
  expect(await deleteRunIfUnlocked(later)).toBe(true)
  expect(await findRun('lesson')).toBeUndefined()
})
