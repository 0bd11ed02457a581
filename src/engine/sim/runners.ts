// Runs tasks and future callbacks, for both the main event loop and the one for read-only requests
// (the read-only loop).

import type { CauseRecord, EventCause } from './causes'
import type { Runnable } from './runnable'
import type { Owner } from './simulation'
import { Future, type Task, type Waiter } from './task'

/** A task or continuation in the ready queue, whose future has resolved. */
export interface Resumable {
  resume(): void
}

/** What the tasks and continuations of one event loop share. */
export interface RunQueue {
  readonly ready: Resumable[]
  readonly causes: CauseRecord
}

/** Passes an exception to the owner of the code that threw it, or rethrows it if the owner has no handler. */
export function handleUncaught(owner: Owner, error: unknown): void {
  if (!owner.onUncaught) throw error
  owner.onUncaught(error)
}

export function runAction(owner: Owner, action: Runnable): void {
  try {
    action.run()
  } catch (error) {
    handleUncaught(owner, error)
  }
}

/** A callback that runs when a future resolves, unless its owner has died. */
export class Continuation<T> implements Waiter<T>, Resumable {
  readonly #queue: RunQueue
  readonly #cause: EventCause
  readonly #owner: Owner
  readonly #action: (value: T) => void
  #value: T | undefined

  constructor(queue: RunQueue, owner: Owner, action: (value: T) => void) {
    this.#queue = queue
    this.#cause = queue.causes.current
    this.#owner = owner
    this.#action = action
  }

  get isDead(): boolean {
    return !this.#owner.alive
  }

  settle(value: T): void {
    this.#value = value
    this.#queue.ready.push(this)
  }

  resume(): void {
    if (!this.#owner.alive) return
    this.#queue.causes.current = this.#cause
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
  readonly #queue: RunQueue
  readonly #owner: Owner
  readonly #task: Task<T>
  /** The task's own cause, which it keeps across waits. */
  #cause: EventCause
  #value: unknown = undefined

  constructor(queue: RunQueue, owner: Owner, task: Task<T>) {
    this.#queue = queue
    this.#cause = queue.causes.current
    this.#owner = owner
    this.#task = task
  }

  get isDead(): boolean {
    return !this.#owner.alive
  }

  settle(value: unknown): void {
    this.#value = value
    this.#queue.ready.push(this)
  }

  resume(): void {
    if (!this.#owner.alive) return
    const { causes } = this.#queue
    const outer = causes.current
    causes.current = this.#cause
    try {
      this.#advance()
    } catch (error) {
      handleUncaught(this.#owner, error)
    }
    this.#cause = causes.current
    causes.current = outer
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
