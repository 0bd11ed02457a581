import type { Task } from '../../../../sim/task'
import { type Errno, errorText } from '../../../files/errno'
import type { Process } from '../../process'

/**
 * Prints an error such as `can't stat 'x': No such file or directory`, with `cannot` in the GNU
 * variant. Returns exit code 1.
 */
export function* cannot(process: Process, what: string, path: string, error: Errno): Task<number> {
  const verb = process.style === 'gnu' ? 'cannot' : "can't"
  yield* process.reportError(`${verb} ${what} '${path}': ${errorText(error)}`)
  return 1
}

/**
 * Prints a file error and returns exit code 1. Busybox prints only the path and the reason; GNU
 * puts `action` before them.
 */
export function* failed(process: Process, what: string, path: string, error: Errno): Task<number> {
  const named = process.style === 'gnu' ? `${what} '${path}'` : path
  yield* process.reportError(`${named}: ${errorText(error)}`)
  return 1
}
