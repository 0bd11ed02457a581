import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import { execProgram } from '../../child'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { reportSpawnError } from './spawn-error'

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
  const [directory, ...commandArgs] = options.operands
  if (directory === undefined) return yield* reportUsageError(process, rules, 'missing operand')
  const isGnu = process.style === 'gnu'
  const { files, variables, computer } = process
  const found = files.find(directory)
  const exists = found.ok && found.value.node !== undefined
  if (!found.ok || !exists || files.user.uid !== 0) {
    const errno = found.ok ? (exists ? 'EPERM' : 'ENOENT') : found.error
    const cannot = isGnu ? 'cannot' : "can't"
    yield* process.reportError(
      `${cannot} change root directory to '${directory}': ${errorText(errno)}`,
    )
    return isGnu ? 125 : 1
  }
  const command = commandArgs.length > 0 ? commandArgs : [variables.get('SHELL') ?? '/bin/sh', '-i']
  const chrootFiles = computer.files.chroot(found.value).for(files.user)
  const result = yield* execProgram(process, command, { files: chrootFiles })
  if (typeof result === 'number') return result
  return yield* reportSpawnError(process, command[0] as string, result, true)
}
