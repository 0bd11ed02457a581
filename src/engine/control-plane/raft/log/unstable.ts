import { panic } from '../invariant'
import type { RaftLogger } from '../logger'
import { NO_ENTRIES } from '../message'
import type { RaftLogEntry, Snapshot } from '../types'

/**
 * The log entries, and possibly a snapshot, that are not yet in storage: etcd-io/raft's `unstable`.
 * Entries stay here while they are being written, until `stableTo` confirms that storage has them.
 */
export class Unstable {
  snapshot: Snapshot | undefined
  snapshotInProgress = false
  /**
   * The log index of `#entries[0]`. If storage has entries at or after this index, they are
   * obsolete.
   */
  offset: number
  /** The first index that has not yet been handed to the application to write. */
  offsetInProgress: number
  #entries: RaftLogEntry[] = []
  readonly #logger: RaftLogger | undefined

  constructor(offset: number, logger: RaftLogger | undefined) {
    this.offset = offset
    this.offsetInProgress = offset
    this.#logger = logger
  }

  get length(): number {
    return this.#entries.length
  }

  firstIndex(): number | undefined {
    return this.snapshot === undefined ? undefined : this.snapshot.metadata.index + 1
  }

  lastIndex(): number | undefined {
    if (this.#entries.length > 0) return this.offset + this.#entries.length - 1
    return this.snapshot?.metadata.index
  }

  term(i: number): number | undefined {
    if (i >= this.offset) return this.#entries[i - this.offset]?.term
    const metadata = this.snapshot?.metadata
    return metadata?.index === i ? metadata.term : undefined
  }

  hasNextEntries(): boolean {
    return this.#entries.length > this.offsetInProgress - this.offset
  }

  /** Returns a copy of the entries that have not yet been handed to the application to write. */
  nextEntries(): readonly RaftLogEntry[] {
    if (!this.hasNextEntries()) return NO_ENTRIES
    return this.#entries.slice(this.offsetInProgress - this.offset)
  }

  nextSnapshot(): Snapshot | undefined {
    return this.snapshotInProgress ? undefined : this.snapshot
  }

  /** Marks all current entries, and the snapshot, as being written. */
  acceptInProgress(): void {
    if (this.#entries.length > 0) this.offsetInProgress = this.offset + this.#entries.length
    if (this.snapshot !== undefined) this.snapshotInProgress = true
  }

  /**
   * Marks the entries up to `index` as durable. Ignored unless the entry at `index` still has
   * `term`.
   */
  stableTo(index: number, term: number): void {
    const ours = this.term(index)
    if (ours === undefined) {
      this.#logger?.info(`entry at index ${index} missing from unstable log; ignoring`)
      return
    }
    if (index < this.offset) {
      this.#logger?.info(`entry at index ${index} matched unstable snapshot; ignoring`)
      return
    }
    if (ours !== term) {
      this.#logger?.info(
        `entry at (index,term)=(${index},${term}) mismatched with entry at (${index},${ours}) in unstable log; ignoring`,
      )
      return
    }
    const count = index + 1 - this.offset
    this.#entries = count === this.#entries.length ? [] : this.#entries.slice(count)
    this.offset = index + 1
    this.offsetInProgress = Math.max(this.offsetInProgress, this.offset)
  }

  stableSnapshotTo(index: number): void {
    if (this.snapshot?.metadata.index !== index) return
    this.snapshot = undefined
    this.snapshotInProgress = false
  }

  /** Replaces all unstable entries with a snapshot. */
  restore(snapshot: Snapshot): void {
    this.offset = snapshot.metadata.index + 1
    this.offsetInProgress = this.offset
    this.#entries = []
    this.snapshot = snapshot
    this.snapshotInProgress = false
  }

  append(entries: readonly RaftLogEntry[]): void {
    const from = entries[0]!.index
    if (from <= this.offset && this.#entries.length + this.offset !== from) {
      this.#logger?.info(`replace the unstable entries from index ${from}`)
      this.#entries = []
      this.offset = from
      this.offsetInProgress = from
    } else if (from < this.offset + this.#entries.length) {
      this.#logger?.info(`truncate the unstable entries before index ${from}`)
      this.#entries.length = from - this.offset
      this.offsetInProgress = Math.min(this.offsetInProgress, from)
    } else if (from > this.offset + this.#entries.length) {
      panic(`unstable entries end before ${from}`)
    }
    for (const entry of entries) this.#entries.push(entry)
  }

  /** Returns a copy of the entries in [lo, hi), all of which must be unstable. */
  slice(lo: number, hi: number): RaftLogEntry[] {
    const upper = this.offset + this.#entries.length
    if (lo > hi) panic(`invalid unstable.slice ${lo} > ${hi}`)
    if (lo < this.offset || hi > upper) {
      panic(`unstable.slice[${lo},${hi}) out of bound [${this.offset},${upper}]`)
    }
    return this.#entries.slice(lo - this.offset, hi - this.offset)
  }
}
