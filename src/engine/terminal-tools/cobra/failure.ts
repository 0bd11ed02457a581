import type { Task } from '../../sim/task'
import { type Gap, type GapRecorder, ProgramError, recordError } from '../../std/gap'
import { errorText, type FileResult } from '../../userland/files/errno'

/**
 * Ends a command from any depth, like a fatal error in a real command-line tool. This is the only
 * place in the engine where an expected error is thrown. The program prints the message, and exits
 * with `code`.
 */
export class CliFailure extends ProgramError {
  readonly code: number

  constructor(reason: string | Gap, code = 1) {
    super(reason)
    this.code = code
  }
}

/** Runs a task, and returns its failure instead of throwing it. Any other exception is a bug. */
export function* attempt<T>(task: Task<T>): Task<T | CliFailure> {
  try {
    return yield* task
  } catch (error) {
    if (error instanceof CliFailure) return error
    throw error
  }
}

/** Runs a task, and puts `prefix: ` before its failure, like Go's `fmt.Errorf("…: %v")`. */
export function* withPrefix<T>(prefix: string, task: Task<T>): Task<T> {
  const result = yield* attempt(task)
  if (!(result instanceof CliFailure)) return result
  throw new CliFailure(reword([result], `${prefix}: ${result.message}`))
}

/** Returns the reason for a failure that replaces others: `notice`, with the first of their gaps. */
export function reword(failures: readonly unknown[], notice: string): string | Gap {
  const gap = failures.find((one): one is CliFailure => one instanceof CliFailure && !!one.gap)?.gap
  return gap ? { ...gap, notice } : notice
}

/** Returns a file operation's value, or throws like Go's `PathError`: `open x: is a directory`. */
export function unwrapFile<T>(result: FileResult<T>, operation: string): T {
  if (result.ok) return result.value
  throw new CliFailure(`${operation}: ${errorText(result.error).toLowerCase()}`)
}

/**
 * Runs a program and returns its exit code, which is 0 if it returns none. If the program fails,
 * `report` prints the failure, and its gap is recorded.
 */
export function* exitCodeOf(
  recorder: GapRecorder,
  program: Task<unknown>,
  report: (failure: CliFailure) => Task<unknown>,
): Task<number> {
  const result = yield* attempt(program)
  if (!(result instanceof CliFailure)) return typeof result === 'number' ? result : 0
  recordError(recorder, result)
  yield* report(result)
  return result.code
}
