import { hash32 } from '../../../sim/random'
import type { EtcdError, EtcdEvent, KeyValue, RangeRequest } from '../rpc'
import { EventHistory, type HistorySnapshot } from './history'
import { type IndexSnapshot, isLive, KeyIndex, rangeBound, versionAt } from './key-index'
import { putEvent } from './shared-events'
import { hashValue } from './value'

/**
 * A snapshot of the store at one revision, with its history. It is plain data, and shares structure
 * with the live store.
 */
export interface StoreSnapshot {
  readonly revision: number
  readonly compactRevision: number
  readonly digest: number
  readonly live: IndexSnapshot
  readonly history: HistorySnapshot
}

export interface RangeResult {
  readonly kvs: readonly KeyValue[]
  readonly count: number
  readonly more: boolean
}

/**
 * The multi-version key-value store, which holds every version since the last compaction: etcd's
 * `mvcc.store`. Writes are visible immediately to reads at the current revision, and `commit` gives
 * all writes since the previous commit one revision.
 */
export class KvStore {
  readonly #index = new KeyIndex()
  #history = new EventHistory(2)
  #revision = 1
  #compactRevision = 0
  #digest = 0
  #changes: EtcdEvent[] = []

  /** The revision of the last change, or 1 if nothing has been written. */
  get revision(): number {
    return this.#revision
  }

  /** A running hash of all changes, in order. Stores with the same history have the same digest. */
  get digest(): number {
    return this.#digest
  }

  /** The value that `revision` would have if the open transaction committed now. */
  get pendingRevision(): number {
    return this.#changes.length > 0 ? this.#revision + 1 : this.#revision
  }

  /** The oldest revision that can be read, or 0 before the first compaction. */
  get compactRevision(): number {
    return this.#compactRevision
  }

  get liveKeys(): number {
    return this.#index.liveKeys
  }

  /** Returns the current version of a key. Undefined if the key doesn't exist or is deleted. */
  get(key: string): KeyValue | undefined {
    const latest = this.#index.get(key)?.latest
    return latest && isLive(latest) ? latest : undefined
  }

  /** Returns the error for a read at `revision`. Undefined if that revision can be read. */
  checkRevision(revision: number): EtcdError | undefined {
    if (revision > this.#revision) return 'future revision'
    return revision > 0 && revision < this.#compactRevision ? 'compacted' : undefined
  }

  /**
   * Reads a key or a range. The caller must have checked the request's revision with
   * `checkRevision`.
   */
  range(request: RangeRequest): RangeResult {
    const { key, limit = 0, revision = 0, countOnly = false, keysOnly = false } = request
    const bound = rangeBound(key, request.rangeEnd)
    if (request.rangeEnd === undefined) return this.#readKey(request)
    const isHistorical = revision > 0 && revision < this.#revision
    const kvs: KeyValue[] = []
    let count = 0
    if (countOnly && !isHistorical)
      return { kvs, count: this.#index.countLive(key, bound), more: false }
    this.#index.scan(key, bound, (record) => {
      const kv = isHistorical ? versionAt(record, revision) : record.latest
      if (!kv || !isLive(kv)) return true
      count++
      if (limit > 0 && count > limit) return isHistorical
      if (!countOnly) kvs.push(keysOnly ? withoutValue(kv) : kv)
      return true
    })
    if (!isHistorical && limit > 0 && count > limit) count = this.#index.countLive(key, bound)
    return { kvs, count, more: limit > 0 && count > limit && !countOnly }
  }

  /** Writes a key. Returns its previous version, or undefined if the key is new. */
  put(key: string, value: unknown, lease: number): KeyValue | undefined {
    const before = this.get(key)
    const event = putEvent({ key, value, lease, modRevision: this.#revision + 1 }, before)
    this.#index.put(event.kv)
    this.#changes.push(event)
    return before
  }

  /** Deletes a key. Returns its last version, or undefined if the key didn't exist. */
  delete(key: string): KeyValue | undefined {
    const before = this.get(key)
    if (!before) return undefined
    const kv: KeyValue = {
      key,
      value: undefined,
      createRevision: 0,
      modRevision: this.#revision + 1,
      version: 0,
      lease: 0,
    }
    this.#index.put(kv)
    this.#changes.push({ type: 'delete', kv, prevKv: before })
    return before
  }

  /** Deletes a range of keys, and returns their last versions in key order. */
  deleteRange(key: string, rangeEnd: string | undefined): readonly KeyValue[] {
    if (rangeEnd === undefined) {
      const before = this.delete(key)
      return before ? [before] : []
    }
    const found = this.range({ key, rangeEnd }).kvs
    for (const kv of found) this.delete(kv.key)
    return found
  }

  /**
   * Commits the open transaction as a new revision and returns its events. Undefined, with no new
   * revision, if nothing changed.
   */
  commit(): readonly EtcdEvent[] | undefined {
    if (this.#changes.length === 0) return undefined
    // Copy the array to drop its spare capacity, because the history retains it for a long time.
    const events = this.#changes.slice()
    this.#changes = []
    this.#revision++
    this.#digest = advanceDigest(this.#digest, events)
    this.#history.append(events)
    return events
  }

  /**
   * Discards the history before `revision`. Returns an error if that revision is already compacted
   * or in the future.
   */
  compact(revision: number): EtcdError | undefined {
    if (revision <= this.#compactRevision) return 'compacted'
    if (revision > this.#revision) return 'future revision'
    for (let r = this.#history.first; r <= revision; r++) {
      for (const event of this.#history.at(r)) this.#index.compact(event.kv.key, revision)
    }
    this.#compactRevision = revision
    this.#history.dropBefore(revision)
    return undefined
  }

  /**
   * Returns the events of one revision, which must be between `compactRevision` and the current
   * revision.
   */
  eventsAt(revision: number): readonly EtcdEvent[] {
    return this.#history.at(revision)
  }

  /**
   * Hashes all retained versions up to `revision`, including their values. The result is the same
   * on all members.
   */
  hash(revision: number): string {
    let a = hash32(`${this.#compactRevision}`)
    let b = hash32(`${revision}`, a)
    const fold = (kv: KeyValue) => {
      const { key, createRevision, modRevision, version, lease } = kv
      a = hash32(`${key} ${createRevision} ${modRevision} ${version} ${lease}`, a)
      b = hashValue(kv.value, a ^ b)
    }
    this.#index.scan('', undefined, (record) => {
      for (const kv of record.older ?? []) if (kv.modRevision <= revision) fold(kv)
      if (record.latest.modRevision <= revision) fold(record.latest)
      return true
    })
    return [a, b].map((word) => (word >>> 0).toString(16).padStart(8, '0')).join('')
  }

  /** Visits every retained version of every key, including tombstones. */
  forEachVersion(visit: (kv: KeyValue) => void): void {
    for (const { older, latest } of this.#index.records()) {
      if (older) for (const kv of older) visit(kv)
      visit(latest)
    }
  }

  /**
   * Returns the live keys attached to a lease, in order. It scans all keys instead of maintaining
   * an index, because most leases never end.
   */
  keysOfLease(lease: number): readonly string[] {
    const keys: string[] = []
    this.#index.scan('', undefined, ({ latest }) => {
      if (latest.lease === lease && isLive(latest)) keys.push(latest.key)
      return true
    })
    return keys
  }

  snapshot(): StoreSnapshot {
    return {
      revision: this.#revision,
      compactRevision: this.#compactRevision,
      digest: this.#digest,
      live: this.#index.snapshot(),
      history: this.#history.snapshot(),
    }
  }

  restore(snapshot: StoreSnapshot): void {
    this.#changes = []
    this.#revision = snapshot.revision
    this.#compactRevision = snapshot.compactRevision
    this.#digest = snapshot.digest
    this.#history = EventHistory.fromSnapshot(snapshot.history, snapshot.revision + 1)
    this.#index.restore(snapshot.live)
    this.#restoreVersions()
  }

  /**
   * Rebuilds each key's older versions from the `kv` and `prevKv` of its events since the last
   * compaction.
   */
  #restoreVersions(): void {
    const versions = new Map<string, KeyValue[]>()
    const from = Math.max(this.#history.first, this.#compactRevision + 1)
    for (let revision = from; revision <= this.#revision; revision++) {
      for (const { kv, prevKv } of this.#history.at(revision)) {
        const existing = versions.get(kv.key)
        if (existing) existing.push(kv)
        else versions.set(kv.key, prevKv ? [prevKv, kv] : [kv])
      }
    }
    for (const [key, kvs] of versions) {
      const latest = kvs.pop() as KeyValue
      if (!this.#index.get(key)) this.#index.put(latest)
      const record = this.#index.get(key)
      if (record && kvs.length > 0) record.older = kvs
    }
  }

  #readKey(request: RangeRequest): RangeResult {
    const { key, revision = 0 } = request
    const record = this.#index.get(key)
    const kv = record && (revision > 0 ? versionAt(record, revision) : record.latest)
    if (!kv || !isLive(kv)) return { kvs: [], count: 0, more: false }
    if (request.countOnly) return { kvs: [], count: 1, more: false }
    return { kvs: [request.keysOnly ? withoutValue(kv) : kv], count: 1, more: false }
  }
}

/** Returns the digest that a store has after `events`, if it had `digest` before them. */
export function advanceDigest(digest: number, events: readonly EtcdEvent[]): number {
  let result = digest
  for (const { type, kv } of events) {
    result = hash32(kv.key, result ^ (type === 'put' ? kv.modRevision : ~kv.modRevision))
  }
  return result
}

function withoutValue(kv: KeyValue): KeyValue {
  return { ...kv, value: undefined }
}
