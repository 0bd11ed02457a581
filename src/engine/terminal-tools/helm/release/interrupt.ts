import { Future, firstOf, type Task, wait } from '../../../sim/task'
import type { HelmCall } from '../call'
import { HelmError } from '../chart/error'

/**
 * Runs a task until it ends or Helm receives SIGINT or SIGTERM. A signal makes it fail, so that the
 * caller can record the failure. SIGKILL leaves the release pending.
 */
export function* untilInterrupted(call: HelmCall, name: string, task: Task<void>): Task<void> {
  const interrupted = new Future<void>()
  call.env.onInterrupt(() => interrupted.resolve())
  call.env.onTerminate?.(() => interrupted.resolve())
  try {
    for (const future of task) {
      yield* wait(firstOf(future, interrupted))
      if (!interrupted.done) continue
      yield* call.print(`Release ${name} has been cancelled.\n`)
      throw new HelmError('context canceled')
    }
  } finally {
    call.env.onInterrupt(undefined)
    call.env.onTerminate?.(undefined)
  }
}
