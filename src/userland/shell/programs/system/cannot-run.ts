import type { Task } from '../../../../sim/task'
import type { SpawnError } from '../../child'
import type { Process } from '../../process'

/** Tells why a program did not begin; GNU's `nohup` and `timeout` say more. Gives the exit code. */
export function* cannotRun(
  process: Process,
  name: string,
  { code, why }: SpawnError,
  isLong = false,
): Task<number> {
  const gnu = isLong ? `failed to run command '${name}'` : `'${name}'`
  yield* process.reportError(`${process.style === 'gnu' ? gnu : `can't execute '${name}'`}: ${why}`)
  return code
}
