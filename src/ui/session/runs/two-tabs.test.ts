// @vitest-environment jsdom
import 'fake-indexeddb/auto'
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks'
import { clear, createStore } from 'idb-keyval'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import type { RunInput } from '#engine/lab/runs/run'
import type { LabState } from '#engine/lab/state'
import { type Random, randomStream } from '#engine/sim/random'
import { Run } from '../owners/run'
import { pageFixture, sessionFixture } from '../owners/session-fixture'
import { LocksFixture } from './locks-fixture'
import type { RunStart } from './run-start'
import { allRuns, pastOf } from './storage'

const ROUNDS = 100
const ACTIONS_PER_TAB = 14

/** One simulated page load, with its own fakes of the browser's globals. */
interface PageLoad {
  readonly memory: Map<string, string>
  readonly id: object
  /** Runs the simulated page's `setInterval` callback. */
  tick(): void
}

const pages = new AsyncLocalStorage<PageLoad>()
const page = () => pages.getStore()!
const turns = async (count: number) => {
  for (let n = 0; n < count; n++) await new Promise((resolve) => setImmediate(resolve))
}

/** The page loads that wrote each run, in order, by run id. */
const writers = new Map<string, object[]>()

beforeAll(() => {
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => page().memory.get(key) ?? null,
    setItem: (key: string, value: string) => page().memory.set(key, value),
  })
  vi.spyOn(globalThis, 'setInterval').mockImplementation(((action: () => void) => {
    page().tick = AsyncResource.bind(action)
    return 0
  }) as never)
  const put = IDBObjectStore.prototype.put
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (
    this: IDBObjectStore,
    value,
    key,
  ) {
    const pageIds = writers.get(String(key)) ?? []
    const isRun = !String(key).includes('/') && pages.getStore() !== undefined
    if (isRun && pageIds.at(-1) !== page().id) writers.set(String(key), [...pageIds, page().id])
    return put.call(this, value, key)
  })
})

afterAll(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

const noteOf = (input: RunInput) =>
  'request' in input ? [(input.request.body as { metadata: { name: string } }).metadata.name] : []

/** A fake cluster that only records its inputs, and the page that persists it. */
class Cluster {
  readonly inputs: RunInput[]
  readonly page = pageFixture()

  constructor(start: RunStart) {
    this.inputs = [...(start.past?.inputs ?? [])]
    const run = async (from: number) => {
      await turns(1)
      // Never resolve once the browser tab is closed, since a closed tab receives no response.
      if (this.page.ended.aborted) await new Promise(() => {})
      return { inputs: this.inputs.slice(from), time: this.inputs.length }
    }
    const state = { activity: 'playing', machines: [] } as Partial<LabState> as LabState
    const engine = { lab: { run }, close() {} }
    this.page.run = new Run(start, sessionFixture(state, { page: this.page, engine }).session)
  }

  note(name: string): void {
    const request = { method: 'POST', path: '/', body: { metadata: { name } } } as const
    this.inputs.push({ at: this.inputs.length, request })
  }

  end(): void {
    this.page.close()
  }
}

/**
 * The tail of the queue of simulated page loads. They run one at a time, because each resets
 * Vitest's module registry.
 */
let loading: Promise<unknown> = Promise.resolve()
function loadPage() {
  const loaded = loading.then(async () => {
    vi.resetModules()
    return { ...(await import('./tab-run')), ...(await import('./persist-run')) }
  })
  loading = loaded
  return loaded
}

/**
 * Simulates a tab's random actions and reloads. Returns the notes that were flushed, and so must be
 * stored.
 */
async function simulateTab(
  name: string,
  random: Random,
  sessionItems: Map<string, string>,
): Promise<string[]> {
  const flushed: string[] = []
  let unflushed: string[] = []
  for (let load = 0, actionCount = 0; actionCount < ACTIONS_PER_TAB; load++) {
    await pages.run({ memory: sessionItems, id: {}, tick: () => {} }, async () => {
      const code = await loadPage()
      let start = await code.resolveRunStart()
      let cluster = new Cluster(start)
      code.persistRun(cluster.page.run)
      unflushed = []
      for (let n = 0; actionCount < ACTIONS_PER_TAB; n++, actionCount++) {
        await turns(random.below(6))
        const choice = random.below(8)
        // The tab crashes and is reloaded.
        if (choice === 0) break
        if (choice === 1) {
          await code.flushRun(cluster.page)
          flushed.push(...unflushed.splice(0))
        } else if (choice === 2) {
          const locked = await code.lockedRunIds()
          const run = (await allRuns()).find(({ id }) => !locked.has(id))
          const next = run && (await code.claimStoredRun(run.id))
          if (!next) continue
          await code.flushRun(cluster.page)
          flushed.push(...unflushed.splice(0))
          cluster.end()
          start = next
          cluster = new Cluster(start)
          code.persistRun(cluster.page.run)
        } else if (choice < 5) page().tick()
        else {
          const note = `${name}-${load}-${n}`
          cluster.note(note)
          unflushed.push(note)
        }
      }
      cluster.end()
      code.releaseOtherRuns('')
    })
  }
  return flushed
}

it('loses no flushed input and never interleaves the writers of a run, whatever two tabs do', async () => {
  vi.stubGlobal('navigator', { locks: new LocksFixture() })
  let notes = 0
  for (let round = 1; round <= ROUNDS; round++) {
    writers.clear()
    const first = new Map<string, string>()
    const random = randomStream(round, 'tabs')
    const firstTab = simulateTab('a', randomStream(round, 'a'), first)
    await turns(random.below(200))
    // Half of the time, the second tab is a duplicate of the first and has the same
    // `sessionStorage`.
    const second = random.chance(500) ? new Map(first) : new Map<string, string>()
    const flushed = (
      await Promise.all([firstTab, simulateTab('b', randomStream(round, 'b'), second)])
    ).flat()
    await turns(20)
    const storedNotes: string[] = []
    for (const run of await allRuns()) {
      const past = await pastOf(run)
      expect(past, `a part of ${run.id} is missing in round ${round}`).toBeDefined()
      storedNotes.push(...past!.inputs.flatMap(noteOf))
    }
    expect(storedNotes, `round ${round}`).toEqual(expect.arrayContaining(flushed))
    for (const [run, pageIds] of writers) {
      expect(new Set(pageIds).size, `${run} in round ${round}`).toBe(pageIds.length)
    }
    notes += flushed.length
    await clear(createStore('kubarium', 'runs'))
  }
  expect(notes).toBeGreaterThan(ROUNDS)
})
