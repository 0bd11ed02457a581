import { panic } from '../invariant'
import type { RaftLogger } from '../logger'
import { NO_ENTRIES } from '../message'
import type { EntrySize, RaftLogEntry, RaftStorage, Snapshot, StorageError } from '../types'
import { limitSize } from './entry-size'
import { Unstable } from './unstable'

interface RaftLogOptions {
  readonly storage: RaftStorage
  readonly logger: RaftLogger | undefined
  readonly sizeOf: EntrySize
  /**
   * The size limit for committed entries that have been handed to the application and are not yet
   * applied.
   */
  readonly maxApplyingSize: number
}

/**
 * The stable storage and the unstable tail, combined into one log: etcd-io/raft's `raftLog`.
 * `applied` never exceeds `applying` or `committed` (R9).
 */
export class RaftLog {
  readonly storage: RaftStorage
  readonly unstable: Unstable
  readonly maxApplyingSize: number
  readonly #logger: RaftLogger | undefined
  readonly #sizeOf: EntrySize
  committed: number
  /** The highest index that has been handed to the application to apply. */
  applying: number
  applied: number
  #applyingSize = 0
  #applyingPaused = false

  constructor(options: RaftLogOptions) {
    this.storage = options.storage
    this.#logger = options.logger
    this.#sizeOf = options.sizeOf
    this.maxApplyingSize = options.maxApplyingSize
    this.unstable = new Unstable(options.storage.lastIndex() + 1, options.logger)
    this.committed = options.storage.firstIndex() - 1
    this.applying = this.committed
    this.applied = this.committed
  }

  describe(): string {
    const { offset, offsetInProgress, length } = this.unstable
    return `committed=${this.committed}, applied=${this.applied}, applying=${this.applying}, unstable.offset=${offset}, unstable.offsetInProgress=${offsetInProgress}, len(unstable.Entries)=${length}`
  }

  /**
   * Appends a leader's entries and returns the index of the last one. Undefined if the log doesn't
   * match at `prevIndex` (R3).
   */
  maybeAppend(
    prevIndex: number,
    prevTerm: number,
    entries: readonly RaftLogEntry[],
    leaderCommit: number,
  ): number | undefined {
    if (!this.matchTerm(prevIndex, prevTerm)) return undefined
    const last = prevIndex + entries.length
    const conflict = this.#findConflict(entries)
    if (conflict !== 0) {
      if (conflict <= this.committed) {
        panic(`entry ${conflict} conflict with committed entry [committed(${this.committed})]`)
      }
      const skip = conflict - (prevIndex + 1)
      this.append(skip === 0 ? entries : entries.slice(skip))
    }
    this.commitTo(Math.min(leaderCommit, last))
    return last
  }

  append(entries: readonly RaftLogEntry[]): number {
    const first = entries[0]
    if (first === undefined) return this.lastIndex()
    if (first.index - 1 < this.committed) {
      panic(`after(${first.index - 1}) is out of range [committed(${this.committed})]`)
    }
    this.unstable.append(entries)
    return this.lastIndex()
  }

  /**
   * Returns the index of the first of `entries` that is missing from this log or has a different
   * term in it, or 0 if all are present.
   */
  #findConflict(entries: readonly RaftLogEntry[]): number {
    const first = entries[0]
    if (first === undefined || first.index === this.lastIndex() + 1) return first?.index ?? 0
    for (const { index, term } of entries) {
      if (this.matchTerm(index, term)) continue
      if (index <= this.lastIndex()) {
        this.#logger?.info(
          `found conflict at index ${index} [existing term: ${this.termOrZero(index)}, conflicting term: ${term}]`,
        )
      }
      return index
    }
    return 0
  }

  /**
   * Finds the last entry at or before `index` whose term is at most `term` or is unknown. An
   * unknown term is returned as 0.
   */
  findConflictByTerm(index: number, term: number): { index: number; term: number } {
    for (let i = index; i > 0; i--) {
      const ours = this.term(i)
      if (typeof ours !== 'number') return { index: i, term: 0 }
      if (ours <= term) return { index: i, term: ours }
    }
    return { index: 0, term: 0 }
  }

  hasNextCommitted(allowUnstable: boolean): boolean {
    if (this.#applyingPaused || this.unstable.snapshot !== undefined) return false
    return this.applying < this.#maxAppliable(allowUnstable)
  }

  /**
   * Returns the committed entries to apply next. They are limited to durable entries unless
   * `allowUnstable` is set.
   */
  nextCommitted(allowUnstable: boolean): readonly RaftLogEntry[] {
    if (!this.hasNextCommitted(allowUnstable)) return NO_ENTRIES
    const available = this.maxApplyingSize - this.#applyingSize
    if (available <= 0) {
      panic(
        `applying entry size (${this.maxApplyingSize}-${this.#applyingSize})=${available} not positive`,
      )
    }
    const entries = this.slice(this.applying + 1, this.#maxAppliable(allowUnstable) + 1, available)
    if (typeof entries === 'string') {
      return panic(`unexpected error when getting unapplied entries (${entries})`)
    }
    return entries
  }

  #maxAppliable(allowUnstable: boolean): number {
    return allowUnstable ? this.committed : Math.min(this.committed, this.unstable.offset - 1)
  }

  snapshot(): Snapshot | undefined {
    return this.unstable.snapshot ?? this.storage.snapshot()
  }

  firstIndex(): number {
    return this.unstable.firstIndex() ?? this.storage.firstIndex()
  }

  lastIndex(): number {
    return this.unstable.lastIndex() ?? this.storage.lastIndex()
  }

  lastTerm(): number {
    const term = this.term(this.lastIndex())
    return typeof term === 'number'
      ? term
      : panic(`unexpected error when getting the last term (${term})`)
  }

  /**
   * Advances the commit index, which never decreases. An index beyond the end of the log means that
   * the log is corrupt.
   */
  commitTo(index: number): void {
    if (this.committed >= index) return
    if (this.lastIndex() < index) {
      panic(
        `tocommit(${index}) is out of range [lastIndex(${this.lastIndex()})]. Was the raft log corrupted, truncated, or lost?`,
      )
    }
    this.committed = index
  }

  appliedTo(index: number, size: number): void {
    if (this.committed < index || index < this.applied) {
      panic(
        `applied(${index}) is out of range [prevApplied(${this.applied}), committed(${this.committed})]`,
      )
    }
    this.applied = index
    this.applying = Math.max(this.applying, index)
    this.#applyingSize = Math.max(0, this.#applyingSize - size)
    this.#applyingPaused = this.#applyingSize >= this.maxApplyingSize
  }

  acceptApplying(index: number, size: number, allowUnstable: boolean): void {
    if (this.committed < index) {
      panic(
        `applying(${index}) is out of range [prevApplying(${this.applying}), committed(${this.committed})]`,
      )
    }
    this.applying = index
    this.#applyingSize += size
    this.#applyingPaused =
      this.#applyingSize >= this.maxApplyingSize || index < this.#maxAppliable(allowUnstable)
  }

  term(i: number): number | StorageError {
    const unstable = this.unstable.term(i)
    if (unstable !== undefined) return unstable
    if (i + 1 < this.firstIndex()) return 'compacted'
    if (i > this.lastIndex()) return 'unavailable'
    return this.storage.term(i)
  }

  /** Returns the term of entry `i`, or 0 if the entry is compacted or unavailable. */
  termOrZero(i: number): number {
    const term = this.term(i)
    return typeof term === 'number' ? term : 0
  }

  matchTerm(index: number, term: number): boolean {
    return this.term(index) === term
  }

  /**
   * Whether a log that ends at (`index`, `term`) is at least as up to date as this one (Raft
   * 5.4.1).
   */
  isUpToDate(index: number, term: number): boolean {
    const ours = this.lastTerm()
    return term > ours || (term === ours && index >= this.lastIndex())
  }

  /**
   * Commits `index` only if its entry is from `term`. Entries from older terms are committed only
   * indirectly (R12).
   */
  maybeCommit(index: number, term: number): boolean {
    if (index <= this.committed || term === 0 || this.term(index) !== term) return false
    this.commitTo(index)
    return true
  }

  restore(snapshot: Snapshot): void {
    const { index, term } = snapshot.metadata
    this.#logger?.info(
      `log [${this.describe()}] starts to restore snapshot [index: ${index}, term: ${term}]`,
    )
    this.committed = index
    this.unstable.restore(snapshot)
  }

  entries(from: number, maxSize: number): readonly RaftLogEntry[] | StorageError {
    const last = this.lastIndex()
    return from > last ? NO_ENTRIES : this.slice(from, last + 1, maxSize)
  }

  /**
   * Returns a copy of the entries in [lo, hi), limited to `maxSize`. A non-empty range always
   * yields at least one entry.
   */
  slice(lo: number, hi: number, maxSize: number): readonly RaftLogEntry[] | StorageError {
    if (lo > hi) panic(`invalid slice ${lo} > ${hi}`)
    if (lo < this.firstIndex()) return 'compacted'
    if (hi > this.lastIndex() + 1) {
      panic(`slice[${lo},${hi}) out of bound [${this.firstIndex()},${this.lastIndex()}]`)
    }
    if (lo === hi) return NO_ENTRIES
    const { offset } = this.unstable
    if (lo >= offset) return this.#limit(this.unstable.slice(lo, hi), maxSize)
    const cut = Math.min(hi, offset)
    const stored = this.storage.entries(lo, cut, maxSize)
    if (stored === 'unavailable') panic(`entries[${lo}:${cut}) is unavailable from storage`)
    if (typeof stored === 'string') return stored
    if (stored.length < cut - lo || hi <= offset) return stored
    return this.#limit([...stored, ...this.unstable.slice(offset, hi)], maxSize)
  }

  #limit(entries: RaftLogEntry[], maxSize: number): RaftLogEntry[] {
    const count = limitSize(entries, 0, entries.length, maxSize, this.#sizeOf)
    return count === entries.length ? entries : entries.slice(0, count)
  }
}
