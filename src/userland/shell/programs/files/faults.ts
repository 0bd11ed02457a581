import type { Task } from '../../../../sim/task'
import { type Errno, errorText } from '../../../files/errno'
import type { Process } from '../../process'

/** `can't stat 'x': No such file or directory`; GNU says `cannot`. Gives the exit code. */
export function* cannot(process: Process, what: string, path: string, error: Errno): Task<number> {
  const verb = process.style === 'gnu' ? 'cannot' : "can't"
  yield* process.reportError(`${verb} ${what} '${path}': ${errorText(error)}`)
  return 1
}

/** Busybox tells just the name; GNU tells `what` it could not do. Gives the exit code. */
export function* failed(process: Process, what: string, path: string, error: Errno): Task<number> {
  const named = process.style === 'gnu' ? `${what} '${path}'` : path
  yield* process.reportError(`${named}: ${errorText(error)}`)
  return 1
}
