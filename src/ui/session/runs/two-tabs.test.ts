// @vitest-environment jsdom
import 'fake-indexeddb/auto'
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks'
import { clear, createStore } from 'idb-keyval'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import type { Input } from '../../../lab/run'
import { defaultSpec } from '../../../lab/spec'
import { type Random, randomStream } from '../../../sim/random'
import type { Session } from '../session'
import { LocksFixture } from './locks-fixture'
import type { Beginning } from './own-run'
import { allRuns, pastOf } from './storage'

const ROUNDS = 100
const DEEDS = 14

/** One page load, with its own view of the browser's globals. */
interface Page {
  readonly memory: Map<string, string>
  readonly id: object
  /** Fires the page's interval timer. */
  tick(): void
}

const pages = new AsyncLocalStorage<Page>()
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
    const known = writers.get(String(key)) ?? []
    const isRun = !String(key).includes('/') && pages.getStore() !== undefined
    if (isRun && known.at(-1) !== page().id) writers.set(String(key), [...known, page().id])
    return put.call(this, value, key)
  })
})

afterAll(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

const noteOf = (input: Input) =>
  'request' in input ? [(input.request.body as { metadata: { name: string } }).metadata.name] : []

/** A fake cluster that only records its inputs. */
class Cluster {
  readonly inputs: Input[]
  readonly #end = new AbortController()
  readonly session: Session

  constructor({ past }: Beginning) {
    this.inputs = [...(past?.inputs ?? [])]
    const run = async (from: number) => {
      await turns(1)
      // A closed tab never receives the response.
      if (this.#end.signal.aborted) await new Promise(() => {})
      return { inputs: this.inputs.slice(from), time: this.inputs.length }
    }
    const lab = { get: () => ({ activity: 'playing' }), subscribe: () => () => {} }
    const engine = { lab: { run } }
    const session = { spec: defaultSpec, lab, engine, ended: this.#end.signal }
    this.session = session as unknown as Session
  }

  note(name: string): void {
    const request = { method: 'POST', path: '/', body: { metadata: { name } } } as const
    this.inputs.push({ at: this.inputs.length, request })
  }

  end(): void {
    this.#end.abort()
  }
}

/** Serializes page loads, because each one resets the module registry. */
let loading: Promise<unknown> = Promise.resolve()
function loadPage() {
  const loaded = loading.then(async () => {
    vi.resetModules()
    return { ...(await import('./own-run')), ...(await import('./keep-run')) }
  })
  loading = loaded
  return loaded
}

/**
 * Simulates a tab's random actions and reloads. Returns the notes that were flushed, and so must be
 * stored.
 */
async function live(name: string, random: Random, memory: Map<string, string>): Promise<string[]> {
  const old: string[] = []
  let fresh: string[] = []
  for (let load = 0, deeds = 0; deeds < DEEDS; load++) {
    await pages.run({ memory, id: {}, tick: () => {} }, async () => {
      const code = await loadPage()
      let begun = await code.beginning()
      let cluster = new Cluster(begun)
      let stop = code.keepRun(cluster.session, begun.id)
      fresh = []
      for (let n = 0; deeds < DEEDS; n++, deeds++) {
        await turns(random.below(6))
        const deed = random.below(8)
        // The tab crashes and is reloaded.
        if (deed === 0) break
        if (deed === 1) {
          await code.keepNow()
          old.push(...fresh.splice(0))
        } else if (deed === 2) {
          const played = await code.playedRuns()
          const run = (await allRuns()).find(({ id }) => !played.has(id))
          const next = run && (await code.takeRun(run.id))
          if (!next) continue
          await code.keepNow()
          old.push(...fresh.splice(0))
          cluster.end()
          stop()
          begun = next
          cluster = new Cluster(begun)
          stop = code.keepRun(cluster.session, begun.id)
        } else if (deed < 5) page().tick()
        else {
          const note = `${name}-${load}-${n}`
          cluster.note(note)
          fresh.push(note)
        }
      }
      cluster.end()
      stop()
      code.playOnly('')
    })
  }
  return old
}

it('loses no flushed input and never interleaves the writers of a run, whatever two tabs do', async () => {
  vi.stubGlobal('navigator', { locks: new LocksFixture() })
  let notes = 0
  for (let round = 1; round <= ROUNDS; round++) {
    writers.clear()
    const first = new Map<string, string>()
    const random = randomStream(round, 'tabs')
    const began = live('a', randomStream(round, 'a'), first)
    await turns(random.below(200))
    // Half of the time, the second tab is a duplicate of the first and has the same
    // `sessionStorage`.
    const second = random.chance(500) ? new Map(first) : new Map<string, string>()
    const old = (await Promise.all([began, live('b', randomStream(round, 'b'), second)])).flat()
    await turns(20)
    const kept: string[] = []
    for (const run of await allRuns()) {
      const past = await pastOf(run)
      expect(past, `a part of ${run.id} is missing in round ${round}`).toBeDefined()
      kept.push(...past!.inputs.flatMap(noteOf))
    }
    expect(kept, `round ${round}`).toEqual(expect.arrayContaining(old))
    for (const [run, known] of writers) {
      expect(new Set(known).size, `${run} in round ${round}`).toBe(known.length)
    }
    notes += old.length
    await clear(createStore('kubarium', 'runs'))
  }
  expect(notes).toBeGreaterThan(ROUNDS)
})
