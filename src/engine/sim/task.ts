/** A coroutine that waits in virtual time. It yields futures and is resumed with their values. */
export type Task<T> = Generator<Future<unknown>, T, unknown>

/** Receives a future's value when the future resolves. */
export interface Waiter<T> {
  /** True once `settle` can have no effect, because the waiter's process has died. */
  readonly isDead?: boolean
  settle(value: T): void
}

/**
 * A value that is resolved once, at some later time. Its waiters are called synchronously, in the
 * order they were added.
 */
export class Future<T> {
  done = false
  value: T | undefined = undefined
  /** The first waiter. Most futures have only one, so this field saves allocating an array. */
  #first: Waiter<T> | undefined = undefined
  #others: Waiter<T>[] | undefined = undefined

  /** Returns a future that already has its value. */
  static resolved<T>(value: T): Future<T> {
    const future = new Future<T>()
    future.resolve(value)
    return future
  }

  /** Resolves the future and calls its waiters. Only the first call has an effect. */
  resolve(value: T): void {
    if (this.done) return
    this.done = true
    this.value = value
    const first = this.#first
    if (!first) return
    const others = this.#others
    this.#first = undefined
    this.#others = undefined
    first.settle(value)
    if (others) for (const waiter of others) waiter.settle(value)
  }

  /** Adds a waiter, which is called immediately if the future has already resolved. */
  addWaiter(waiter: Waiter<T>): void {
    if (this.done) waiter.settle(this.value as T)
    else if (!this.#first) this.#first = waiter
    else this.#addLaterWaiter(this.#first, waiter)
  }

  /** A future such as a disk's next change outlives many processes, and must not keep them in memory. */
  #addLaterWaiter(first: Waiter<T>, waiter: Waiter<T>): void {
    this.#others ??= []
    const count = this.#others.push(waiter)
    const isPowerOfTwo = (count & (count - 1)) === 0
    if (!first.isDead && (count === 1 || !isPowerOfTwo)) return
    this.#others = [first, ...this.#others].filter(({ isDead }) => !isDead)
    this.#first = this.#others.shift()
  }

  /** Calls `settle` synchronously when the future resolves, or immediately if it already has. */
  onDone(settle: (value: T) => void): void {
    this.addWaiter({ settle })
  }
}

/** Suspends the current task until the future resolves: `const value = yield* wait(future)`. */
export function* wait<T>(future: Future<T>): Task<T> {
  if (!future.done) yield future as Future<unknown>
  return future.value as T
}

/** Resolves with the index of the first of the futures to resolve. */
export function firstOf(...futures: readonly Future<unknown>[]): Future<number> {
  const first = new Future<number>()
  futures.forEach((future, position) => {
    future.onDone(() => first.resolve(position))
  })
  return first
}

/** An unbounded queue between the tasks of one process. */
export class Channel<T> {
  readonly #items: T[] = []
  readonly #readers: Future<T>[] = []

  get length(): number {
    return this.#items.length
  }

  send(item: T): void {
    const reader = this.#readers.shift()
    if (reader) reader.resolve(item)
    else this.#items.push(item)
  }

  receive(): Future<T> {
    const future = new Future<T>()
    if (this.#items.length > 0) future.resolve(this.#items.shift() as T)
    else this.#readers.push(future)
    return future
  }
}
