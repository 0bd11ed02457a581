import type { Task } from '../../sim/task'
import { CliFailure, reword } from '../cobra/failure'
import { ServerFailure } from '../kubectl/failure'
import { HelmError } from './chart/error'

/** Returns a failure's text as Helm prints it. Rethrows any other exception, which is a bug. */
export function messageOf(error: unknown): string {
  if (!(error instanceof CliFailure)) throw error
  return error instanceof ServerFailure ? (error.status.message ?? '') : error.message
}

/** Runs a task, and puts `context: ` before its failure, like Go's `fmt.Errorf("…: %w")`. */
export function* inContext<T>(context: string, task: Task<T>): Task<T> {
  try {
    return yield* task
  } catch (error) {
    throw new HelmError(reword([error], `${context}: ${messageOf(error)}`))
  }
}

/** Runs a task, and returns the message of its failure. Undefined if it succeeded. */
export function* failureOf(task: Task<unknown>): Task<string | undefined> {
  try {
    yield* task
    return undefined
  } catch (error) {
    return messageOf(error) || 'unknown error'
  }
}

/** Runs `action` for all items, and then throws their failures as one, like Go's `errors.Join`. */
export function* forEachJoined<T>(
  items: readonly T[],
  separator: string,
  action: (item: T) => Task<void>,
): Task<void> {
  const errors: string[] = []
  for (const item of items) {
    const error = yield* failureOf(action(item))
    if (error) errors.push(error)
  }
  if (errors.length > 0) throw new HelmError(errors.join(separator))
}
