import type { Task } from '../../sim/task'
import { execProgram } from '../../userland/shell/child'
import type { Process } from '../../userland/shell/process'

/**
 * The program `k`. Unlike a shell alias, it also works in scripts and after `xargs` or `watch`. It
 * replaces itself with kubectl, so that a lesson's `ran('kubectl …')` finds the command.
 */
export function* kubectlAlias(
  process: Process,
  args: readonly string[] = process.args.slice(1),
): Task<number> {
  const result = yield* execProgram(process, ['kubectl', ...args])
  if (typeof result === 'number') return result
  yield* process.reportError(`kubectl: ${result.why}`)
  return result.code
}
