import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { VirtualDisk } from '../../sim/disk'
import { randomStream } from '../../sim/random'
import type { Runnable } from '../../sim/runnable'
import { EMPTY_CONF_STATE, type HardState, type RaftLogEntry, type Snapshot } from '../raft'
import { Wal } from './wal'

const initial = { metadata: { confState: EMPTY_CONF_STATE, index: 1, term: 1 }, data: 'empty' }

type Write =
  | { readonly entry: RaftLogEntry }
  | { readonly state: HardState }
  | { readonly snapshot: Snapshot; readonly received: boolean }

interface WalState {
  snapshot: number
  hardState: HardState
  entries: readonly RaftLogEntry[]
}

function applyWrite(previous: WalState, write: Write): WalState {
  const { snapshot: base, entries } = previous
  if ('entry' in write) {
    return {
      ...previous,
      entries: [...entries.slice(0, write.entry.index - base - 1), write.entry],
    }
  }
  if ('state' in write) return { ...previous, hardState: write.state }
  const { index, term } = write.snapshot.metadata
  const rest = write.received ? [] : entries.slice(index - base)
  const state = previous.hardState
  const hardState =
    state.term < term
      ? { term, vote: 0, commit: index }
      : { ...state, commit: Math.max(state.commit, index) }
  return { snapshot: index, hardState, entries: rest }
}

/**
 * A WAL on a virtual disk, together with a model of its current state and of the states that a
 * crash may recover.
 */
class WalFixture {
  disk: VirtualDisk
  wal: Wal
  current: WalState
  /** The states that a power cut may leave: the last durable state and all later ones. */
  possibleStates: WalState[]
  readonly #pending: Runnable[] = []

  constructor(seed: number) {
    this.disk = new VirtualDisk({
      random: randomStream(seed, 'disk'),
      now: () => 0,
      after: (_, action) => void this.#pending.push(action),
    })
    new Wal(this.disk, 'd', 8).create(initial)
    this.wal = new Wal(this.disk, 'd', 8)
    const { snapshot, hardState, entries } = this.wal.open()
    this.current = { snapshot: snapshot.metadata.index, hardState, entries }
    this.possibleStates = [this.current]
    this.sync()
  }

  recordWrite(write: Write) {
    this.current = applyWrite(this.current, write)
    this.possibleStates.push(this.current)
  }

  sync() {
    this.wal.sync()
    for (const action of this.#pending.splice(0)) action.run()
    this.possibleStates = [this.current]
  }

  crash(): WalState {
    this.#pending.length = 0
    this.disk.losePower()
    this.wal = new Wal(this.disk, 'd', 8)
    const { snapshot, hardState, entries } = this.wal.open()
    this.current = { snapshot: snapshot.metadata.index, hardState, entries }
    return this.current
  }

  get last() {
    return this.current.snapshot + this.current.entries.length
  }

  append(back: number, count: number, newTerm: boolean, commit: number) {
    const { hardState, snapshot } = this.current
    const term = hardState.term + Number(newTerm)
    const first = Math.max(hardState.commit + 1, snapshot + 1, this.last + 1 - back)
    const entries = Array.from({ length: count }, (_, i) => {
      return { term, index: first + i, type: 'normal' as const, data: `${term}/${first + i}` }
    })
    for (const entry of entries) this.recordWrite({ entry })
    const state = { term, vote: newTerm ? 1 : hardState.vote, commit: hardState.commit }
    state.commit = Math.max(state.commit, Math.min(this.last, state.commit + commit))
    this.recordWrite({ state })
    this.wal.save(entries, state)
  }

  snapshot(ahead: number) {
    const { commit, term } = this.current.hardState
    const received = ahead > 0
    const index = commit + ahead
    const logTerm = this.current.entries[index - this.current.snapshot - 1]?.term
    if (index <= this.current.snapshot || (received && logTerm === term)) return
    const metadata = { confState: EMPTY_CONF_STATE, index, term: received ? term : (logTerm ?? 0) }
    const snapshot: Snapshot = { data: `at ${index}`, metadata }
    this.recordWrite({ snapshot, received })
    this.wal.saveSnapshot(snapshot, received)
  }
}

const step = fc.oneof(
  fc.record({
    back: fc.nat({ max: 4 }),
    count: fc.nat({ max: 5 }),
    newTerm: fc.boolean(),
    commit: fc.nat({ max: 4 }),
  }),
  fc.record({ ahead: fc.nat({ max: 9 }) }),
  fc.constant('sync' as const),
  fc.constant('crash' as const),
)

describe('the write-ahead log', () => {
  it('D2 D3 D4 D5 a power cut leaves the state after some write since the last sync', () => {
    fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), fc.nat(), (steps, seed) => {
        const fixture = new WalFixture(seed)
        for (const s of steps) {
          if (s === 'sync') fixture.sync()
          else if (s === 'crash') {
            const found = fixture.crash()
            expect(fixture.possibleStates).toContainEqual(found)
            fixture.possibleStates = [found]
          } else if ('ahead' in s) fixture.snapshot(s.ahead)
          else fixture.append(s.back, s.count, s.newTerm, s.commit)
        }
      }),
      { numRuns: 500 },
    )
  })

  it('D4 D5 removes the segments before a snapshot and preserves the term and vote', () => {
    const fixture = new WalFixture(1)
    for (let i = 0; i < 40; i++) fixture.append(0, 3, i === 0, 3)
    const before = fixture.disk.list('d/wal/').length
    fixture.snapshot(0)
    fixture.append(0, 1, false, 0)
    fixture.sync()
    expect(before).toBeGreaterThan(10)
    expect(fixture.disk.list('d/wal/').length).toBeLessThanOrEqual(2)
    expect(fixture.disk.list('d/snap/').length).toBe(1)
    expect(fixture.crash()).toMatchObject({
      snapshot: 121,
      hardState: { term: 2, vote: 1, commit: 121 },
    })
  })
})
