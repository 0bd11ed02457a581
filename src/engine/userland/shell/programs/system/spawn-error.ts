import type { Task } from '../../../../sim/task'
import type { SpawnError } from '../../child'
import type { Process } from '../../process'

/**
 * Prints why a command could not be started, and returns the exit code. `isLong` selects the longer
 * GNU wording that `chroot`, `nohup` and `timeout` use.
 */
export function* reportSpawnError(
  process: Process,
  name: string,
  { code, why }: SpawnError,
  isLong = false,
): Task<number> {
  const gnuMessage = isLong ? `failed to run command '${name}'` : `'${name}'`
  yield* process.reportError(
    `${process.style === 'gnu' ? gnuMessage : `can't execute '${name}'`}: ${why}`,
  )
  return code
}
