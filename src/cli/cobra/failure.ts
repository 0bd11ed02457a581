import type { Task } from '../../sim/task'

/**
 * Ends a command from any depth, like a fatal error in a real command-line tool. This is the only
 * place in the engine where an expected error is thrown. The program prints the message, and exits
 * with `code`.
 */
export class CliFailure extends Error {
  readonly code: number

  constructor(text: string, code = 1) {
    super(text)
    this.code = code
  }
}

/**
 * Runs a program and returns its exit code, which is 0 if it returns none. If the program fails,
 * `report` prints the failure. Any other exception is a bug, and is not caught.
 */
export function* exitCodeOf(
  program: Task<unknown>,
  report: (failure: CliFailure) => Task<unknown>,
): Task<number> {
  try {
    const code = yield* program
    return typeof code === 'number' ? code : 0
  } catch (error) {
    if (!(error instanceof CliFailure)) throw error
    yield* report(error)
    return error.code
  }
}
