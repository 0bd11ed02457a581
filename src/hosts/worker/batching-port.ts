import type { FromEngine } from './protocol'
import { type BatchOptions, WatchBatches } from './watch-batches'

/**
 * The minimum interval between two batches of watch events, because each message adds a task to the
 * page's event loop.
 */
const flushEveryMs = 100

/** Posts messages to a page: watch events in batches, and all others at once. */
export class BatchingPort {
  readonly #post: (message: FromEngine) => void
  readonly #batches: WatchBatches
  #flushTimer: ReturnType<typeof setTimeout> | undefined
  #flushedMs = 0

  constructor(post: (message: FromEngine) => void, options?: BatchOptions) {
    this.#batches = new WatchBatches(options)
    this.#post = post
  }

  post(message: FromEngine): void {
    if (message.type === 'events') {
      for (const { id, events } of message.batches) {
        for (const event of events) this.#batches.add(id, event)
      }
      const waitMs = this.#flushedMs + flushEveryMs - performance.now()
      this.#flushTimer ??= setTimeout(() => this.#flush(), Math.max(0, waitMs))
      return
    }
    const lastBatch = message.type === 'closed' && this.#batches.take(message.id)
    if (lastBatch) this.#post({ type: 'events', batches: [lastBatch] })
    this.#post(message)
  }

  /** Discards the unsent events of a watch that the page has closed. */
  drop(id: number): void {
    this.#batches.take(id)
  }

  close(): void {
    clearTimeout(this.#flushTimer)
  }

  #flush(): void {
    this.#flushTimer = undefined
    this.#flushedMs = performance.now()
    if (!this.#batches.empty) this.#post({ type: 'events', batches: this.#batches.flush() })
  }
}
