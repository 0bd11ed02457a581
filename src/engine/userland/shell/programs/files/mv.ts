// `mv`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import { type Errno, errorText } from '../../../files/errno'
import type { Options } from '../../getopt'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { confirm } from './confirm'
import { FileCopier } from './copy'
import { removeAll } from './remove'
import { resolveTargets } from './targets'

const rules: OptionRules = {
  short: 'finTt:vu',
  long: {
    force: 'f',
    interactive: 'i',
    'no-clobber': 'n',
    verbose: 'v',
    update: 'u',
    'target-directory': 't',
    'no-target-directory': 'T',
  },
  usage: '[-finT] SOURCE DEST',
}

export function* mv(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const targets = yield* resolveTargets(process, options)
  if (typeof targets === 'string') return yield* reportUsageError(process, rules, targets)
  if (typeof targets === 'number') return targets
  let code = 0
  for (const { from, to } of targets) if (!(yield* move(process, options, from, to))) code = 1
  return code
}

function* move(process: Process, options: Options, from: string, to: string): Task<boolean> {
  const { files, style } = process
  const isGnu = style === 'gnu'
  const source = files.stat(from, false)
  const target = files.stat(to, false)
  if (!source.ok) {
    const action = isGnu ? 'cannot stat' : "can't rename"
    yield* process.reportError(`${action} '${from}': ${errorText(source.error)}`)
    return false
  }
  if (target.ok) {
    const overwriteOption = options.last('n', 'i', 'f')
    if (overwriteOption === 'n') return true
    if (options.has('u') && target.value.modified >= source.value.modified) return true
    if (overwriteOption === 'i' && !(yield* confirm(process, `overwrite '${to}'?`))) {
      return true
    }
    if (isGnu && target.value === source.value) {
      yield* process.reportError(`'${from}' and '${to}' are the same file`)
      return false
    }
    if (isGnu && source.value.type === 'folder' && target.value.type !== 'folder') {
      yield* process.reportError(`cannot overwrite non-directory '${to}' with directory '${from}'`)
      return false
    }
  }
  const moved = files.rename(from, to)
  if (!moved.ok && moved.error !== 'EXDEV') {
    yield* process.reportError(describeRenameError(isGnu, from, to, moved.error))
    return false
  }
  if (!moved.ok) {
    const copier = new FileCopier(process, {
      isRecursive: true,
      preservesSymlinks: true,
      preservesAttributes: true,
    })
    if (!(yield* copier.copy(from, to))) return false
    if (!(yield* removeAll(process, from, { isRecursive: true, isForced: true }))) return false
  }
  if (options.has('v')) yield* process.print(`${isGnu ? 'renamed ' : ''}'${from}' -> '${to}'\n`)
  return true
}

function describeRenameError(isGnu: boolean, from: string, to: string, error: Errno): string {
  if (!isGnu) return `can't rename '${from}': ${errorText(error)}`
  if (error === 'EINVAL') return `cannot move '${from}' to a subdirectory of itself, '${to}'`
  return `cannot move '${from}' to '${to}': ${errorText(error)}`
}
