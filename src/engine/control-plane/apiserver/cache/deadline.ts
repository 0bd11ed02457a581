import type { Clock } from '../../../sim/process'
import { Future, type Task, wait } from '../../../sim/task'
import type { Micros } from '../../../sim/time'

/** Waits for a future, with a timeout. Returns false if the timeout expires first. */
export function* waitAtMost<T>(clock: Clock, future: Future<T>, timeout: Micros): Task<boolean> {
  if (future.done) return true
  const result = new Future<boolean>()
  const timer = clock.after(timeout, () => result.resolve(false), 'apiserver.deadline')
  future.onDone(() => {
    timer.cancel()
    result.resolve(true)
  })
  return yield* wait(result)
}
