/** How long listeners are called without a break. Then the browser can paint and handle input. */
const SLICE_MS = 8
/**
 * After this many listeners, React gets to render, so that rendering counts toward the time slice.
 */
const AT_ONCE = 12

type Listener = () => void

/**
 * Calls change listeners in order, once each. Under load they would block the page for longer than
 * a frame, so the calls are spread over time slices.
 */
export class BatchedNotifier {
  readonly #due = new Set<Listener>()
  readonly #later: (action: () => void, milliseconds: number) => () => void
  #cancel: (() => void) | undefined
  #isBusy = false

  constructor(later: (action: () => void, milliseconds: number) => () => void) {
    this.#later = later
  }

  tell(listeners: Iterable<Listener>): void {
    for (const listener of listeners) this.#due.add(listener)
    if (!this.#isBusy) this.#work()
  }

  close(): void {
    this.#cancel?.()
    this.#due.clear()
  }

  #work(): void {
    this.#cancel = undefined
    this.#isBusy = true
    this.#tellSome(performance.now() + SLICE_MS)
  }

  #tellSome(end: number): void {
    let left = AT_ONCE
    try {
      for (const listener of this.#due) {
        this.#due.delete(listener)
        listener()
        left -= 1
        if (left === 0 || performance.now() >= end) break
      }
    } finally {
      // Continue after an error too, or no listener would ever be called again. React renders
      // first, in its own microtask.
      queueMicrotask(() => this.#goOn(end))
    }
  }

  #goOn(end: number): void {
    if (this.#due.size === 0) this.#isBusy = false
    else if (performance.now() < end) this.#tellSome(end)
    else this.#cancel = this.#later(() => this.#work(), 0)
  }
}
