import type { EtcdEvent } from '../rpc'

const chunkRevisions = 1_024

type Chunk = readonly (readonly EtcdEvent[])[]

/**
 * A snapshot of the events from revision `first` on. It is plain data, and shares full chunks with
 * the live history.
 */
export interface HistorySnapshot {
  readonly first: number
  readonly chunks: readonly Chunk[]
}

/** The events of each revision, from the oldest retained revision to the current one. */
export class EventHistory {
  #chunks: (readonly EtcdEvent[])[][] = []
  /** The revision whose events are stored at `#chunks[0][0]`. */
  #base: number
  /** The oldest revision that can still be read. */
  #first: number
  #next: number

  /** Creates an empty history. The first call to `append` adds revision `next`. */
  constructor(next: number) {
    this.#base = next
    this.#first = next
    this.#next = next
  }

  get first(): number {
    return this.#first
  }

  append(events: readonly EtcdEvent[]): void {
    let chunk = this.#chunks.at(-1)
    if (!chunk || chunk.length === chunkRevisions) {
      chunk = []
      this.#chunks.push(chunk)
    }
    chunk.push(events)
    this.#next++
  }

  /**
   * Returns the events of one revision, in operation order. `revision` must be at least `first`.
   */
  at(revision: number): readonly EtcdEvent[] {
    const slot = revision - this.#base
    const chunk = this.#chunks[Math.floor(slot / chunkRevisions)]
    return chunk?.[slot % chunkRevisions] ?? []
  }

  /** Discards the events of all revisions before `revision`. */
  dropBefore(revision: number): void {
    this.#first = Math.max(this.#first, Math.min(revision, this.#next))
    const chunks = Math.floor((this.#first - this.#base) / chunkRevisions)
    if (chunks === 0) return
    this.#chunks.splice(0, chunks)
    this.#base += chunks * chunkRevisions
  }

  snapshot(): HistorySnapshot {
    const chunks: Chunk[] = [...this.#chunks]
    const last = this.#chunks.at(-1)
    if (last && last.length < chunkRevisions) chunks[chunks.length - 1] = [...last]
    const skipped = this.#first - this.#base
    if (skipped > 0 && chunks[0]) chunks[0] = [...emptySlots(skipped), ...chunks[0].slice(skipped)]
    return { first: this.#first, chunks }
  }

  static fromSnapshot(snapshot: HistorySnapshot, next: number): EventHistory {
    const history = new EventHistory(next)
    const chunks = snapshot.chunks.map((chunk) => [...chunk])
    const slots = chunks.reduce((sum, chunk) => sum + chunk.length, 0)
    history.#chunks = chunks
    history.#base = next - slots
    history.#first = snapshot.first
    return history
  }
}

const noEvents: readonly EtcdEvent[] = []

function emptySlots(count: number): (readonly EtcdEvent[])[] {
  return new Array<readonly EtcdEvent[]>(count).fill(noEvents)
}
