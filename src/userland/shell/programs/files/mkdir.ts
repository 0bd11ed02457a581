// `mkdir` and `rmdir`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import type { UserFiles } from '../../../files/file-system'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { cannot } from './faults'
import { parseMode } from './mode'
import { folderName } from './paths'

const rules: OptionRules = {
  short: 'm:pv',
  long: { mode: 'm', parents: 'p', verbose: 'v' },
  usage: '[-m MODE] [-p] DIRECTORY...',
}

export function* mkdir(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  if (options.operands.length === 0)
    return yield* reportUsageError(process, rules, 'missing operand')
  const text = options.value('m')
  const mode = text === undefined ? undefined : parseMode(text, 0)
  if (text !== undefined && !mode) {
    yield* process.reportError(`invalid mode '${text}'`)
    return 1
  }
  const isGnu = process.style === 'gnu'
  let code = 0
  for (const path of options.operands) {
    const makes = options.has('p') ? withParents(process.files, path) : [path]
    for (const folder of makes) {
      const isLast = folder === path
      const made = process.files.makeDirectory(folder, isLast ? mode?.(0o777, true) : undefined)
      const shown = isLast || isGnu ? folder : `${folder}/`
      if (!made.ok) {
        const error = isLast || made.error !== 'EEXIST' ? made.error : 'ENOTDIR'
        code = yield* cannot(process, 'create directory', shown, error)
        break
      }
      const told = isGnu ? 'mkdir: created directory' : 'created directory:'
      if (options.has('v')) yield* process.print(`${told} '${shown}'\n`)
    }
  }
  return code
}

/**
 * Returns the directories that `mkdir -p` must create, outermost first. A component that exists but
 * is not a directory is included, so that creating it fails with an error.
 */
function withParents(files: UserFiles, path: string): readonly string[] {
  const found = files.stat(path)
  if (found.ok) return found.value.type === 'folder' ? [] : [path]
  const parent = folderName(path)
  return parent === '.' || parent === '/' ? [path] : [...withParents(files, parent), path]
}

const rmdirRules: OptionRules = {
  short: 'pv',
  long: { parents: 'p', verbose: 'v', 'ignore-fail-on-non-empty': '' },
  usage: '[-p] DIRECTORY...',
}

export function* rmdir(process: Process): Task<number> {
  const options = yield* parseOptions(process, rmdirRules)
  if (typeof options === 'number') return options
  if (options.operands.length === 0)
    return yield* reportUsageError(process, rmdirRules, 'missing operand')
  const { files, style } = process
  let code = 0
  for (const operand of options.operands) {
    for (let path = operand; ; path = folderName(path)) {
      if (options.has('v')) yield* process.print(`rmdir: removing directory, '${path}'\n`)
      const found = files.stat(path, false)
      const isOther = found.ok && found.value.type !== 'folder'
      const removed = isOther
        ? { ok: false as const, error: 'ENOTDIR' as const }
        : files.remove(path)
      if (!removed.ok) {
        if (removed.error === 'ENOTEMPTY' && options.has('ignore-fail-on-non-empty')) break
        const what = style === 'gnu' ? 'failed to remove ' : ''
        yield* process.reportError(`${what}'${path}': ${errorText(removed.error)}`)
        code = 1
        break
      }
      if (!options.has('p') || ['.', '/'].includes(folderName(path))) break
    }
  }
  return code
}
