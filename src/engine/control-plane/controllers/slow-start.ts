import { withCause } from '../../client/decisions'
import type { ApiError } from '../../client/request'
import type { EventCause } from '../../sim/causes'
import type { ProcessEnv } from '../../sim/process'
import { type Task, wait } from '../../sim/task'

export interface BatchOutcome {
  readonly successes: number
  /**
   * The first error, after which no further batch was started. Undefined if all calls succeeded.
   */
  readonly error?: ApiError
}

/**
 * Runs `work` once with each of `causes`, in parallel batches of 1, 2, 4 and so on, and stops after
 * a batch with an error. This avoids sending 500 requests that the API server would all reject.
 * Upstream's `slowStartBatch`.
 */
export function* slowStartBatch(
  env: ProcessEnv,
  causes: readonly EventCause[],
  work: () => Task<ApiError | undefined>,
): Task<BatchOutcome> {
  let successes = 0
  let left = causes.length
  for (let batch = Math.min(1, left); batch > 0; batch = Math.min(batch * 2, left)) {
    const next = causes.slice(successes, successes + batch)
    const tasks = next.map((cause) => withCause(env.causes, cause, work()))
    const errors = yield* runInParallel(env, tasks)
    successes += batch - errors.length
    if (errors.length > 0) return { successes, error: errors[0] }
    left -= batch
  }
  return { successes }
}

/** Runs the tasks in parallel, and returns their errors in task order. */
export function* runInParallel(
  env: ProcessEnv,
  tasks: readonly Task<ApiError | undefined>[],
): Task<ApiError[]> {
  const running = tasks.map((task) => env.spawn(task))
  const errors: ApiError[] = []
  for (const future of running) {
    const error = yield* wait(future)
    if (error) errors.push(error)
  }
  return errors
}
