import type { Task } from '../../../../sim/task'
import { type Errno, errorText } from '../../../files/errno'
import type { Process } from '../../process'

/**
 * Prints an error such as `can't stat 'x': No such file or directory`, with `cannot` in the GNU
 * variant. Returns exit code 1.
 */
export function* reportCannot(
  process: Process,
  action: string,
  path: string,
  error: Errno,
): Task<number> {
  const verb = process.style === 'gnu' ? 'cannot' : "can't"
  yield* process.reportError(`${verb} ${action} '${path}': ${errorText(error)}`)
  return 1
}

/**
 * Prints a file error and returns exit code 1. Busybox prints only the path and the reason; GNU
 * puts `action` before them.
 */
export function* reportPathError(
  process: Process,
  action: string,
  path: string,
  error: Errno,
): Task<number> {
  const subject = process.style === 'gnu' ? `${action} '${path}'` : path
  yield* process.reportError(`${subject}: ${errorText(error)}`)
  return 1
}
