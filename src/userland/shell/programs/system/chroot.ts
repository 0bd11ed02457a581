import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import { execProgram } from '../../child'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { cannotRun } from './cannot-run'

const rules: OptionRules = {
  short: '+',
  usage: 'NEWROOT [PROG ARGS]',
  usageExitCodes: { gnu: 125 },
}

/**
 * The `chroot` program, which runs a command or a shell with a directory as its root, as in `chroot
 * /host`.
 */
export function* chroot(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const [folder, ...given] = options.operands
  if (folder === undefined) return yield* reportUsageError(process, rules, 'missing operand')
  const isGnu = process.style === 'gnu'
  const { files, variables, computer } = process
  const found = files.find(folder)
  const isThere = found.ok && found.value.node !== undefined
  if (!found.ok || !isThere || files.user.uid !== 0) {
    const why = found.ok ? (isThere ? 'EPERM' : 'ENOENT') : found.error
    const what = isGnu ? 'cannot' : "can't"
    yield* process.reportError(`${what} change root directory to '${folder}': ${errorText(why)}`)
    return isGnu ? 125 : 1
  }
  const command = given.length > 0 ? given : [variables.get('SHELL') ?? '/bin/sh', '-i']
  const inside = computer.files.chroot(found.value).for(files.user)
  const ended = yield* execProgram(process, command, { files: inside })
  if (typeof ended === 'number') return ended
  return yield* cannotRun(process, command[0] as string, ended, true)
}
