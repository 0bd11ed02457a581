// @vitest-environment jsdom
import 'fake-indexeddb/auto'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { KubeObject } from '../../../api/object'
import { Session as Engine } from '../../../hosts/engine/session'
import { defaultSpec } from '../../../lab/spec'
import { openLabStore } from '../lab-store'
import type { Session } from '../session'
import { keepRun } from './keep-run'
import { LocksFixture } from './locks-fixture'
import { findRun, outcomeOf, pastOf } from './storage'

const objectsOf = async (id: string) => (await outcomeOf(id)).objects

const ends: (() => void)[] = []

beforeEach(() => {
  Object.defineProperty(navigator, 'locks', { value: new LocksFixture(), configurable: true })
})

afterEach(() => {
  for (const end of ends.splice(0)) end()
  vi.restoreAllMocks()
})

/** Starts a paused cluster whose run is persisted under this id. */
async function begin(id: string): Promise<Engine> {
  const spec = { ...defaultSpec, masters: 1, workers: 1 }
  const engine = new Engine({ spec, speed: 0, onFailure: expect.fail })
  await engine.booted
  const lab = openLabStore(engine)
  const ended = new AbortController()
  const session = { spec, lab, engine: { lab: engine }, ended: ended.signal } as unknown as Session
  const stop = keepRun(session, id)
  ends.push(() => {
    stop()
    ended.abort()
    lab.close()
    engine.close()
  })
  return engine
}

const namesIn = (objects: readonly KubeObject[]) => objects.map(({ metadata }) => metadata.name)
const configMaps = '/api/v1/namespaces/default/configmaps'

function make(engine: Engine, name: string): Promise<unknown> {
  const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }
  return engine.transport.send({ method: 'POST', path: configMaps, body })
}

it('stores an object that appears only after its request was stored', async () => {
  const engine = await begin('late')
  make(engine, 'web')
  await vi.waitFor(async () => {
    const run = await findRun('late')
    const past = run && (await pastOf(run))
    expect(past?.inputs.filter((input) => 'request' in input)).toHaveLength(1)
  }, 5000)
  expect(await objectsOf('late')).toEqual([])
  engine.command([{ type: 'advance', by: '5s' }])
  await vi.waitFor(async () => expect(namesIn(await objectsOf('late'))).toEqual(['web']), 5000)
})

it('removes a deleted object from the stored run', async () => {
  const engine = await begin('gone')
  const names = [make(engine, 'web'), make(engine, 'shop')]
  await engine.command([{ type: 'advance', by: '5s' }])
  await Promise.all(names)
  await vi.waitFor(async () => expect(await objectsOf('gone')).toHaveLength(2), 5000)
  engine.transport.send({ method: 'DELETE', path: `${configMaps}/web` })
  await engine.command([{ type: 'advance', by: '5s' }])
  await vi.waitFor(async () => expect(namesIn(await objectsOf('gone'))).toEqual(['shop']), 5000)
})

it('keeps persisting in a background tab, where timers are throttled', async () => {
  vi.spyOn(globalThis, 'setInterval').mockReturnValue(0 as never)
  const engine = await begin('hidden')
  await engine.command([{ type: 'speed', speed: 1 }])
  const timeKept = async () => (await findRun('hidden'))?.time ?? 0
  await vi.waitFor(async () => expect(await timeKept()).toBeGreaterThan(0), 5000)
  const kept = await timeKept()
  await vi.waitFor(async () => expect(await timeKept()).toBeGreaterThan(kept + 500_000), 5000)
})
