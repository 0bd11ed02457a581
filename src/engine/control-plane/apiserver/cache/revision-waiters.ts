import type { Clock } from '../../../sim/process'
import { Future, type Task } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import { waitAtMost } from './deadline'

interface RevisionWaiter {
  readonly revision: number
  readonly reached: Future<unknown>
}

/**
 * The requests that are waiting for the watch cache to reach a revision, as in upstream's
 * `waitUntilFreshAndBlock`.
 */
export class RevisionWaiters {
  readonly #waiters: RevisionWaiter[] = []

  get size(): number {
    return this.#waiters.length
  }

  /** Waits until the cache reaches `revision`. Returns false on timeout. */
  *wait(clock: Clock, revision: number, timeout: Micros): Task<boolean> {
    const waiter = { revision, reached: new Future<unknown>() }
    this.#waiters.push(waiter)
    if (yield* waitAtMost(clock, waiter.reached, timeout)) return true
    const index = this.#waiters.indexOf(waiter)
    if (index >= 0) this.#waiters.splice(index, 1)
    return false
  }

  /** Wakes the requests that are waiting for `revision` or an earlier revision. */
  advance(revision: number): void {
    const waiters = this.#waiters
    if (waiters.length === 0) return
    let remaining = 0
    for (const waiter of waiters) {
      if (waiter.revision <= revision) waiter.reached.resolve(undefined)
      else waiters[remaining++] = waiter
    }
    waiters.length = remaining
  }
}
