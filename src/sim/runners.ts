// Runs tasks and future callbacks, for both the main event loop and the one for read-only requests
// (the mirror).
import type { Action } from './action'
import type { Owner } from './simulation'
import { Future, type Task, type Waiter } from './task'

/** A task or continuation in the ready queue, whose future has resolved. */
export interface Resumable {
  resume(): void
}

/** Passes an exception to the owner of the code that threw it, or rethrows it if the owner has no handler. */
export function handleUncaught(owner: Owner, error: unknown): void {
  if (!owner.onUncaught) throw error
  owner.onUncaught(error)
}

export function runAction(owner: Owner, action: Action): void {
  try {
    action.run()
  } catch (error) {
    handleUncaught(owner, error)
  }
}

/** A callback that runs when a future resolves, unless its owner has died. */
export class Continuation<T> implements Waiter<T>, Resumable {
  readonly #ready: Resumable[]
  readonly #owner: Owner
  readonly #action: (value: T) => void
  #value: T | undefined

  constructor(ready: Resumable[], owner: Owner, action: (value: T) => void) {
    this.#ready = ready
    this.#owner = owner
    this.#action = action
  }

  settle(value: T): void {
    this.#value = value
    this.#ready.push(this)
  }

  resume(): void {
    if (!this.#owner.alive) return
    try {
      this.#action(this.#value as T)
    } catch (error) {
      handleUncaught(this.#owner, error)
    }
  }
}

/**
 * Drives a task's generator on behalf of its owner. A task waits for one future at a time, so the
 * runner itself is the waiter.
 */
export class TaskRunner<T> implements Waiter<unknown>, Resumable {
  readonly result = new Future<T>()
  readonly #ready: Resumable[]
  readonly #owner: Owner
  readonly #task: Task<T>
  #value: unknown = undefined

  constructor(ready: Resumable[], owner: Owner, task: Task<T>) {
    this.#ready = ready
    this.#owner = owner
    this.#task = task
  }

  settle(value: unknown): void {
    this.#value = value
    this.#ready.push(this)
  }

  resume(): void {
    if (!this.#owner.alive) return
    try {
      this.#advance()
    } catch (error) {
      handleUncaught(this.#owner, error)
    }
  }

  #advance(): void {
    let sent = this.#value
    this.#value = undefined
    for (;;) {
      const { done, value: next } = this.#task.next(sent)
      if (done) {
        this.result.resolve(next)
        return
      }
      if (!next.done) {
        next.addWaiter(this)
        return
      }
      sent = next.value
    }
  }
}

/**
 * Resumes everything in the ready queue in FIFO order, including whatever becomes ready meanwhile.
 */
export function drain(ready: Resumable[]): void {
  // Fast path: the queue almost always has one item, and resuming it adds no others.
  while (ready.length === 1) (ready.pop() as Resumable).resume()
  for (let next = 0; next < ready.length; next++) (ready[next] as Resumable).resume()
  if (ready.length > 0) ready.length = 0
}
