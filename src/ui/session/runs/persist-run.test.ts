// @vitest-environment jsdom
import 'fake-indexeddb/auto'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import { defaultSpec } from '#engine/lab/spec/spec'
import { Engine } from '#hosts/worker/engine'
import { openSession } from '../open-session'
import type { Page } from '../owners/page'
import { Run } from '../owners/run'
import { pageFixture } from '../owners/session-fixture'
import { LocksFixture } from './locks-fixture'
import { persistenceStatusStore, persistRun } from './persist-run'
import { findRun, outcomeOf, pastOf } from './storage'

const objectsOf = async (id: string) => (await outcomeOf(id)).objects

const cleanups: (() => void)[] = []

beforeEach(() => {
  Object.defineProperty(navigator, 'locks', { value: new LocksFixture(), configurable: true })
})

afterEach(() => {
  for (const end of cleanups.splice(0)) end()
  vi.restoreAllMocks()
  vi.useRealTimers()
})

/** Starts a paused cluster whose run is persisted under this id. */
async function startPersistedCluster(id: string, page: Page = pageFixture()): Promise<Engine> {
  const spec = { ...defaultSpec, masters: 1, workers: 1 }
  const engine = new Engine({ spec, speed: 0, onFailure: expect.fail })
  await engine.booted
  const client = {
    lab: engine,
    transport: engine.transport,
    onFailure() {},
    close: () => engine.close(),
  }
  page.run = new Run({ spec, id }, openSession(page, client, { spec }))
  persistRun(page.run)
  cleanups.push(() => page.close())
  return engine
}

const namesIn = (objects: readonly KubeObject[]) => objects.map(({ metadata }) => metadata.name)
const configMaps = '/api/v1/namespaces/default/configmaps'

function createConfigMap(engine: Engine, name: string): Promise<unknown> {
  const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }
  return engine.transport.send({ method: 'POST', path: configMaps, body })
}

it('stores an object that appears only after its request was stored', async () => {
  const engine = await startPersistedCluster('late')
  createConfigMap(engine, 'web')
  await vi.waitFor(async () => {
    const run = await findRun('late')
    const past = run && (await pastOf(run))
    expect(past?.inputs.filter((input) => 'request' in input)).toHaveLength(1)
  }, 5000)
  expect(await objectsOf('late')).toEqual([])
  engine.command([{ type: 'advance', by: '5s' }])
  await vi.waitFor(async () => expect(namesIn(await objectsOf('late'))).toEqual(['web']), 5000)
})

it('starts to save within half a second, so that a crash loses less than a second', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  await startPersistedCluster('prompt')
  vi.advanceTimersByTime(500)
  vi.useRealTimers()
  await vi.waitFor(async () => expect(await findRun('prompt')).toBeDefined(), 5000)
})

it('reports storage as failing only once it has been silent for a minute', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] })
  const open = vi.spyOn(indexedDB, 'open').mockReturnValue({} as IDBOpenDBRequest)
  const page = pageFixture()
  await startPersistedCluster('slow', page)
  await vi.advanceTimersByTimeAsync(50_000)
  expect(open).toHaveBeenCalled()
  expect(persistenceStatusStore(page).getState().failure).toBeUndefined()
  await vi.advanceTimersByTimeAsync(20_000)
  expect(persistenceStatusStore(page).getState().failure).toContain("doesn't respond")
  page.close()
  await vi.advanceTimersByTimeAsync(60_000)
})

it('removes a deleted object from the stored run', async () => {
  const engine = await startPersistedCluster('gone')
  const creations = [createConfigMap(engine, 'web'), createConfigMap(engine, 'shop')]
  await engine.command([{ type: 'advance', by: '5s' }])
  await Promise.all(creations)
  await vi.waitFor(async () => expect(await objectsOf('gone')).toHaveLength(2), 5000)
  engine.transport.send({ method: 'DELETE', path: `${configMaps}/web` })
  await engine.command([{ type: 'advance', by: '5s' }])
  await vi.waitFor(async () => expect(namesIn(await objectsOf('gone'))).toEqual(['shop']), 5000)
})

it('keeps persisting in a background tab, where timers are throttled', async () => {
  vi.spyOn(globalThis, 'setInterval').mockReturnValue(0 as never)
  const engine = await startPersistedCluster('hidden')
  await engine.command([{ type: 'speed', speed: 1 }])
  const storedTime = async () => (await findRun('hidden'))?.time ?? 0
  await vi.waitFor(async () => expect(await storedTime()).toBeGreaterThan(0), 5000)
  const firstTime = await storedTime()
  await vi.waitFor(
    async () => expect(await storedTime()).toBeGreaterThan(firstTime + 500_000),
    5000,
  )
})
