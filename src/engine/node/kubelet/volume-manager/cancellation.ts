import type { Clock } from '../../../sim/process'
import { Future } from '../../../sim/task'
import type { Micros } from '../../../sim/time'

/** Ends the waits of several tasks at once, like the cancellation of a Go context. */
export class Cancellation {
  isCancelled = false
  readonly #clock: Clock
  readonly #waits = new Set<Future<void>>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  cancel(): void {
    this.isCancelled = true
    for (const woken of [...this.#waits]) woken.resolve()
  }

  /** Resolves when `future` does, or on cancellation. */
  race(future: Future<void>): Future<void> {
    const woken = new Future<void>()
    this.#waits.add(woken)
    woken.onDone(() => this.#waits.delete(woken))
    future.onDone(() => woken.resolve())
    if (this.isCancelled) woken.resolve()
    return woken
  }

  /** Resolves after a delay, or on cancellation. */
  sleep(delay: Micros): Future<void> {
    const elapsed = new Future<void>()
    const timer = this.#clock.after(delay, () => elapsed.resolve(), 'kubelet.volumes')
    const woken = this.race(elapsed)
    woken.onDone(() => timer.cancel())
    return woken
  }
}
