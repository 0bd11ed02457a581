/**
 * The length of a time slice: how long listeners run before the notifier yields, so that the
 * browser can paint and handle input.
 */
const SLICE_MS = 8
/**
 * The number of listeners to call before letting React render, so that rendering counts toward the
 * time slice.
 */
const BATCH_SIZE = 12

type Listener = () => void

/**
 * Calls change listeners in order, once each. Under load they would block the page for longer than
 * a frame, so the calls are spread over time slices.
 */
export class BatchedNotifier {
  readonly #pending = new Set<Listener>()
  readonly #schedule: (action: () => void, milliseconds: number) => () => void
  #cancel: (() => void) | undefined
  #isBusy = false

  constructor(schedule: (action: () => void, milliseconds: number) => () => void) {
    this.#schedule = schedule
  }

  notify(listeners: Iterable<Listener>): void {
    for (const listener of listeners) this.#pending.add(listener)
    if (!this.#isBusy) this.#startSlice()
  }

  close(): void {
    this.#cancel?.()
    this.#pending.clear()
  }

  #startSlice(): void {
    this.#cancel = undefined
    this.#isBusy = true
    this.#notifyBatch(performance.now() + SLICE_MS)
  }

  #notifyBatch(deadline: number): void {
    let remaining = BATCH_SIZE
    try {
      for (const listener of this.#pending) {
        this.#pending.delete(listener)
        listener()
        remaining -= 1
        if (remaining === 0 || performance.now() >= deadline) break
      }
    } finally {
      // Resume even if a listener threw, or no listener would ever be called again. The microtask
      // runs after React's own, so React renders first.
      queueMicrotask(() => this.#resume(deadline))
    }
  }

  #resume(deadline: number): void {
    if (this.#pending.size === 0) this.#isBusy = false
    else if (performance.now() < deadline) this.#notifyBatch(deadline)
    else this.#cancel = this.#schedule(() => this.#startSlice(), 0)
  }
}
