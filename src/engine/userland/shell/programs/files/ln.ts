// `ln`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { baseName, dirName, joinPath, relativePath } from './paths'

const rules: OptionRules = {
  short: 'sfnbtvTS:',
  gnu: {
    short: 'ri',
    long: {
      symbolic: 's',
      force: 'f',
      'no-dereference': 'n',
      verbose: 'v',
      'no-target-directory': 'T',
      relative: 'r',
    },
  },
  ignored: 'b t S i',
  usage: '[-sfnbtv] [-S SUF] TARGET... LINK|DIR',
}

export function* ln(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const operands = [...options.operands]
  if (operands.length === 0) return yield* reportUsageError(process, rules, 'missing file operand')
  const { files, style } = process
  const isGnu = style === 'gnu'
  const to = operands.length > 1 ? (operands.pop() as string) : '.'
  const isNoDereference = options.has('n') || options.has('T')
  const destination = files.stat(to, !isNoDereference)
  const isDirectory = destination.ok && destination.value.type === 'folder' && !options.has('T')
  if (operands.length > 1 && !isDirectory) {
    const message = isGnu
      ? destination.ok
        ? 'Not a directory'
        : errorText(destination.error)
      : 'File exists'
    yield* process.reportError(isGnu ? `target '${to}': ${message}` : `${to}: ${message}`)
    return 1
  }
  let code = 0
  for (const target of operands) {
    const name = !isDirectory ? to : to === '.' ? baseName(target) : joinPath(to, baseName(target))
    const isSymbolic = options.has('s')
    const source = isSymbolic ? undefined : files.stat(target, false)
    let message: string | undefined
    if (source && !source.ok) {
      message = `${isGnu ? `failed to access '${target}'` : target}: ${errorText(source.error)}`
    } else if (isGnu && source?.ok && source.value.type === 'folder') {
      message = `${target}: hard link not allowed for directory`
    } else {
      if (options.has('f')) files.remove(name)
      const created = isSymbolic
        ? files.makeSymlink(
            options.has('r') ? relativePath(files, dirName(name), target) : target,
            name,
          )
        : files.makeHardLink(target, name)
      const kind = isSymbolic ? 'symbolic' : 'hard'
      const arrow = isSymbolic ? '' : ` => '${target}'`
      const subject = isGnu ? `failed to create ${kind} link '${name}'${arrow}` : name
      if (!created.ok) message = `${subject}: ${errorText(created.error)}`
    }
    if (message !== undefined) {
      yield* process.reportError(message)
      code = 1
    } else if (options.has('v')) {
      yield* process.print(`'${name}' ${isSymbolic || !isGnu ? '->' : '=>'} '${target}'\n`)
    }
  }
  return code
}
