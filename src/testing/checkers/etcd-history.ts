import type { EtcdEvent, KeyValue } from '#engine/control-plane/etcd/client'
import { isEqual } from './equal'
import type { InvariantReporter } from './reporter'

export type RevisionListener = (revision: number, events: readonly EtcdEvent[]) => void

/**
 * A watch of all keys on one etcd member. `next` is the revision that the watch must deliver next.
 */
export interface HistoryStream {
  readonly member: string
  next: number
}

/**
 * The single history that all etcd members must report: every revision once, in order and complete.
 * M1, M2, M8, M9 and R13 are checked as events arrive. Listeners are notified of a revision when
 * the first member reports it.
 */
export class EtcdHistory {
  readonly #reporter: InvariantReporter
  readonly #revisions: (readonly EtcdEvent[])[] = []
  readonly #state = new Map<string, KeyValue>()
  readonly #listeners: RevisionListener[] = []
  /**
   * For each prefix passed to the constructor, the revisions that changed a key under it, in order.
   */
  readonly #revisionsByPrefix = new Map<string, number[]>()

  /** The revision of the first write. An empty etcd store is at revision 1. */
  static readonly firstRevision = 2

  constructor(reporter: InvariantReporter, prefixes: readonly string[]) {
    this.#reporter = reporter
    for (const prefix of prefixes) this.#revisionsByPrefix.set(prefix, [])
  }

  get revision(): number {
    return EtcdHistory.firstRevision + this.#revisions.length - 1
  }

  /** The keys that exist at the latest known revision. */
  get state(): ReadonlyMap<string, KeyValue> {
    return this.#state
  }

  onRevision(listener: RevisionListener): void {
    this.#listeners.push(listener)
  }

  at(revision: number): readonly EtcdEvent[] {
    return this.#revisions[revision - EtcdHistory.firstRevision] ?? []
  }

  /**
   * Returns the first revision after `revision` that changed a key under the prefix. Undefined if
   * none is known yet.
   */
  nextChangeUnder(prefix: string, revision: number): number | undefined {
    const revisions = this.#revisionsByPrefix.get(prefix) as number[]
    let low = 0
    let high = revisions.length
    while (low < high) {
      const middle = (low + high) >> 1
      if ((revisions[middle] as number) <= revision) low = middle + 1
      else high = middle
    }
    return revisions[low]
  }

  /**
   * Returns the modRevision of each key that existed under a prefix at an already recorded
   * revision.
   */
  liveKeysAt(prefix: string, revision: number): ReadonlyMap<string, number> {
    const liveKeys = new Map<string, number>()
    for (const at of this.#revisionsByPrefix.get(prefix) as number[]) {
      if (at > revision) break
      for (const { type, kv } of this.at(at)) {
        if (!kv.key.startsWith(prefix)) continue
        if (type === 'put') liveKeys.set(kv.key, kv.modRevision)
        else liveKeys.delete(kv.key)
      }
    }
    return liveKeys
  }

  /**
   * Checks and records a batch of watch events from one member. The batch must consist of complete
   * revisions, up to and including `upTo`.
   */
  addBatch(stream: HistoryStream, events: readonly EtcdEvent[], upTo: number): void {
    let from = 0
    while (from < events.length) {
      const revision = (events[from] as EtcdEvent).kv.modRevision
      let to = from
      while (to < events.length && events[to]?.kv.modRevision === revision) to++
      this.#addRevision(stream, revision, events.slice(from, to))
      from = to
    }
    const message = () =>
      `${stream.member} reports revision ${upTo}, but sent events up to ${stream.next - 1}`
    this.#reporter.assert(upTo === stream.next - 1, 'M8', message)
  }

  /**
   * Checks that a progress notification is not ahead of the events that the watch has delivered.
   */
  checkProgress(stream: HistoryStream, revision: number): void {
    const message = () =>
      `${stream.member} reported progress to ${revision} before sending ${stream.next}`
    this.#reporter.assert(revision < stream.next, 'M9', message)
  }

  #addRevision(stream: HistoryStream, revision: number, events: readonly EtcdEvent[]): void {
    const { member, next } = stream
    const message = () => `${member} sent revision ${revision} instead of ${next}`
    this.#reporter.assert(revision === next, 'M8', message)
    stream.next++
    if (revision > this.revision) this.#append(revision, events)
    else this.#compare(member, revision, events)
  }

  #compare(member: string, revision: number, events: readonly EtcdEvent[]): void {
    const recorded = this.at(revision)
    const same =
      recorded.length === events.length && recorded.every((e, i) => sameEvent(e, events[i]))
    this.#reporter.assert(same, 'R13', () => `${member} has a different history at ${revision}`)
  }

  #append(revision: number, events: readonly EtcdEvent[]): void {
    const message = () => `no member sent revisions ${this.revision + 1} to ${revision - 1}`
    this.#reporter.assert(revision === this.revision + 1, 'M8', message)
    for (const event of events) this.#applyEvent(event)
    this.#revisions.push(events)
    for (const [prefix, revisions] of this.#revisionsByPrefix) {
      if (events.some(({ kv }) => kv.key.startsWith(prefix))) revisions.push(revision)
    }
    for (const listener of this.#listeners) listener(revision, events)
  }

  #applyEvent({ type, kv, prevKv }: EtcdEvent): void {
    const { key, modRevision } = kv
    const before = this.#state.get(key)
    const reportedPrevious = prevKv?.modRevision ?? 0
    const expectedPrevious = before?.modRevision ?? 0
    const check = (holds: boolean, rule: string, message: string) =>
      this.#reporter.assert(holds, rule, () => `${key} at ${modRevision}: ${message}`)
    check(
      reportedPrevious === expectedPrevious,
      'M8',
      `previous version ${reportedPrevious} instead of ${expectedPrevious}`,
    )
    check(
      before === undefined || expectedPrevious < modRevision,
      'M1',
      'written twice at one revision',
    )
    if (type === 'delete') {
      check(before !== undefined, 'M2', 'deleted, but did not exist')
      this.#state.delete(key)
      return
    }
    const created = before?.createRevision ?? modRevision
    check(kv.createRevision === created, 'M2', `created at ${kv.createRevision}, not ${created}`)
    const version = (before?.version ?? 0) + 1
    check(kv.version === version, 'M2', `version ${kv.version}, not ${version}`)
    this.#state.set(key, kv)
  }
}

function sameEvent(a: EtcdEvent, b: EtcdEvent | undefined): boolean {
  if (!b || a.type !== b.type || a.kv.key !== b.kv.key) return false
  const sameVersion = a.kv.version === b.kv.version && a.kv.createRevision === b.kv.createRevision
  return sameVersion && a.kv.lease === b.kv.lease && isEqual(a.kv.value, b.kv.value)
}
