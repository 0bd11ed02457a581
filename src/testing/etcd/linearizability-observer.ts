import type { EtcdClient, EtcdEvent, KeyValue } from '#engine/control-plane/etcd/client'
import { Channel, type Task, wait } from '#engine/sim/task'
import { millis } from '#engine/sim/time'
import type { EtcdCluster, EtcdTestMember } from './cluster'

interface Observation {
  readonly kind: 'write' | 'read'
  readonly key: string
  readonly revision: number
  /** The highest revision that any client had received when the request started. */
  readonly floor: number
  /** The value that was written or read. Undefined for a delete or a missing key. */
  readonly value: unknown
}

/**
 * Records the responses and watch events that etcd clients receive, and checks them. Revisions
 * order all operations, so linearizability is checked against a single history.
 */
export class ClientObserver {
  readonly #cluster: EtcdCluster
  readonly #observations: Observation[] = []
  readonly #history = new Map<number, readonly EtcdEvent[]>()
  readonly #leaders = new Map<number, number>()
  readonly #states = new Map<number, string>()
  readonly #votesByTerm = new Map<string, number>()
  readonly #floors = new Map<string, number>()
  #highestRevision = 1
  /**
   * The highest compaction revision that cancelled a watch. Earlier revisions may be missing from
   * the history.
   */
  #compacted = 0
  unknownOutcomes = 0
  leaderChanges = 0
  compactedWatches = 0

  constructor(cluster: EtcdCluster) {
    this.#cluster = cluster
  }

  get acknowledged(): number {
    return this.#observations.length
  }

  /**
   * Performs one operation and records its result: a read if `roll` is below 3, a delete if it is
   * 3, and otherwise a put.
   */
  *operate(client: EtcdClient, key: string, value: string, roll: number): Task<void> {
    const floor = this.#highestRevision
    if (roll < 3) {
      const result = yield* client.range({ key })
      if (!result.ok) return
      this.#record({
        kind: 'read',
        key,
        revision: result.value.header.revision,
        floor,
        value: result.value.kvs[0]?.value,
      })
    } else if (roll < 4) {
      const result = yield* client.deleteRange({ key })
      if (!result.ok) this.unknownOutcomes++
      else if (result.value.deleted > 0) {
        this.#record({
          kind: 'write',
          key,
          revision: result.value.header.revision,
          floor,
          value: undefined,
        })
      }
    } else {
      const result = yield* client.put({ key, value })
      if (!result.ok) this.unknownOutcomes++
      else {
        this.#record({ kind: 'write', key, revision: result.value.header.revision, floor, value })
      }
    }
  }

  /** Watches all test keys on one member forever, resuming each time from `progress.next`. */
  *watch(member: EtcdTestMember, progress: { next: number }): Task<void> {
    for (;;) {
      const closed = new Channel<number | undefined>()
      member.client.watch(
        { key: 'k', rangeEnd: 'l', startRevision: progress.next, prevKv: true },
        {
          onEvents: (events, revision) => {
            this.#checkEvents(events, progress.next)
            progress.next = revision + 1
          },
          onProgress: () => undefined,
          onClosed: (reason) =>
            closed.send(reason.reason === 'compacted' ? reason.compactRevision : undefined),
        },
      )
      const compacted = yield* wait(closed.receive())
      if (compacted !== undefined) {
        this.compactedWatches++
        this.#compacted = Math.max(this.#compacted, compacted)
        progress.next = compacted
      }
      yield* wait(member.env.clock.sleep(millis(100)))
    }
  }

  /** Checks the invariants that must hold at all times on every running member. */
  checkMembers(): void {
    for (const member of this.#cluster.members) {
      const inspection = member.inspect()
      if (!inspection) continue
      const { term, appliedIndex, commitIndex, revision, compactRevision } = inspection
      if (inspection.role === 'leader') {
        const recorded = this.#leaders.get(term)
        if (recorded === undefined) this.leaderChanges++
        this.#assert(
          recorded === undefined || recorded === member.id,
          `two leaders in term ${term}`,
        )
        this.#leaders.set(term, member.id)
      }
      this.#assert(appliedIndex <= commitIndex, 'applied more than is committed')
      this.#assert(
        inspection.snapshotIndex <= appliedIndex,
        'the snapshot is beyond the applied index',
      )
      const { digest, keys, leases } = inspection
      const state = `${revision} ${compactRevision} ${digest} ${keys} ${leases}`
      const recorded = this.#states.get(appliedIndex)
      this.#assert(recorded === undefined || recorded === state, `${recorded} became ${state}`)
      this.#states.set(appliedIndex, state)
      this.#checkMonotonic(`${member.id} term`, inspection.durable.term)
      this.#checkVote(member.id, inspection.durable)
    }
  }

  /**
   * Checks that no acknowledged write was lost and that every read was linearizable. Call it after
   * the faults have ended and the cluster has converged.
   */
  checkAtEnd(): void {
    const states = this.#statesByRevision()
    const last = Math.max(...states.keys())
    for (const observation of this.#observations) {
      const { kind, key, revision, floor } = observation
      const label = `${kind} of ${key} at revision ${revision}`
      if (kind === 'write') {
        this.#assert(revision > floor, `${label} is not after ${floor}`)
        const events = this.#history.get(revision)
        if (!events && revision < this.#compacted) continue
        const event = events?.find(({ kv }) => kv.key === key)
        this.#assert(event !== undefined, `${label} was lost`)
        this.#assert(event?.kv.value === observation.value, `${label} became another`)
      } else {
        this.#assert(revision >= floor, `${label} is older than ${floor}`)
        const state = states.get(Math.min(revision, last))
        if (!state || (!state.complete && !state.values.has(key))) continue
        const expected = state.values.get(key)
        this.#assert(
          expected === observation.value,
          `${label}: ${observation.value} instead of ${expected}`,
        )
      }
    }
  }

  /**
   * Returns the store's state at each revision. States are marked incomplete after a revision that
   * was compacted before any watch received it.
   */
  #statesByRevision(): Map<number, { values: ReadonlyMap<string, unknown>; complete: boolean }> {
    const states = new Map()
    let values = new Map<string, unknown>()
    let complete = true
    for (let revision = 2; revision <= Math.max(...this.#history.keys()); revision++) {
      const events = this.#history.get(revision)
      this.#assert(events !== undefined || revision < this.#compacted, `no revision ${revision}`)
      if (!events) {
        values = new Map()
        complete = false
        continue
      }
      for (const { type, kv } of events) values.set(kv.key, type === 'put' ? kv.value : undefined)
      states.set(revision, { values: new Map(values), complete })
    }
    return states
  }

  /** Checks that a member votes once per term, even across restarts. */
  #checkVote(member: number, durable: { readonly term: number; readonly vote: number }): void {
    const ballot = `${member} in ${durable.term}`
    const recorded = this.#votesByTerm.get(ballot) ?? 0
    this.#assert(
      recorded === 0 || recorded === durable.vote,
      `${ballot} voted ${recorded}, then another`,
    )
    this.#votesByTerm.set(ballot, durable.vote)
  }

  /** Checks and records a batch of events from a watch that expects revision `next`. */
  #checkEvents(events: readonly EtcdEvent[], next: number): void {
    let previous: KeyValue | undefined
    const byRevision = new Map<number, EtcdEvent[]>()
    for (const event of events) {
      const { kv } = event
      this.#assert(kv.modRevision >= next, `event of ${kv.modRevision} after ${next - 1}`)
      this.#assert(!previous || previous.modRevision <= kv.modRevision, 'events out of order')
      previous = kv
      const same = byRevision.get(kv.modRevision) ?? []
      same.push(event)
      byRevision.set(kv.modRevision, same)
    }
    for (const [revision, batch] of byRevision) {
      const recorded = this.#history.get(revision)
      if (!recorded) this.#history.set(revision, batch)
      else {
        const same =
          recorded.length === batch.length && recorded.every((e, i) => sameEvent(e, batch[i]))
        this.#assert(same, `two histories at revision ${revision}`)
      }
    }
    for (let r = Math.max(next, 2); r <= (events.at(-1)?.kv.modRevision ?? 0); r++) {
      this.#assert(byRevision.has(r), `revision ${r} was skipped`)
    }
  }

  #record(observation: Observation): void {
    this.#observations.push(observation)
    this.#highestRevision = Math.max(this.#highestRevision, observation.revision)
  }

  #checkMonotonic(label: string, value: number): void {
    this.#assert(value >= (this.#floors.get(label) ?? 0), `${label} went back to ${value}`)
    this.#floors.set(label, value)
  }

  #assert(holds: boolean, message: string): void {
    if (holds) return
    const { seed, now } = this.#cluster.sim
    throw new Error(`${message} (seed ${seed}, t=${now} µs)`)
  }
}

function sameEvent(a: EtcdEvent, b: EtcdEvent | undefined): boolean {
  if (a.type !== b?.type) return false
  return (
    a.kv.key === b.kv.key &&
    a.kv.value === b.kv.value &&
    a.kv.version === b.kv.version &&
    a.kv.createRevision === b.kv.createRevision &&
    a.prevKv?.modRevision === b.prevKv?.modRevision
  )
}
