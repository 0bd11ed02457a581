import type { ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import { mountRetryMax, mountRetryMin } from '../volumes/managed-volumes'

/** Returns the delay after some failed volume operations. Kubernetes' `exponentialbackoff`. */
export function retryDelay(failures: number): Micros {
  return Math.min(mountRetryMin * 2 ** (failures - 1), mountRetryMax)
}

/** Repeats an operation with backoff until it returns no error. Errors go to the kubelet's log. */
export function* retryUntilSuccess(
  env: ProcessEnv,
  operation: () => Task<string | undefined>,
): Task<void> {
  for (let failures = 1; ; failures++) {
    const error = yield* operation()
    if (error === undefined) return
    env.note(
      'program.output',
      `E nestedpendingoperations.go:348] Operation failed. Error: ${error}`,
    )
    yield* wait(env.clock.sleep(retryDelay(failures), 'kubelet.volumes'))
  }
}
