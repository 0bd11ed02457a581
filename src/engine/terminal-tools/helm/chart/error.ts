import { errorText, type FileResult } from '../../../userland/files/errno'
import { CliFailure, reword } from '../../cobra/failure'

/** An expected failure. Helm prints `Error: ` and the message, and exits with 1. */
export class HelmError extends CliFailure {}

/** Runs `action`, and puts `context: ` before its failure, like Go's `fmt.Errorf("…: %w")`. */
export function withContext<T>(context: string, action: () => T): T {
  try {
    return action()
  } catch (error) {
    throw error instanceof CliFailure
      ? new HelmError(reword([error], `${context}: ${error.message}`))
      : error
  }
}

/** Returns a file operation's value, or throws like Go's `PathError`: `open x: is a directory`. */
export function orPathError<T>(operation: string, result: FileResult<T>): T {
  if (result.ok) return result.value
  throw new HelmError(`${operation}: ${errorText(result.error).toLowerCase()}`)
}
