// `mkdir` and `rmdir`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import type { UserFiles } from '../../../files/file-system'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { parseMode } from './mode'
import { dirName } from './paths'
import { reportCannot } from './report-errors'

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
  const modeSpec = options.value('m')
  const mode = modeSpec === undefined ? undefined : parseMode(modeSpec, 0)
  if (modeSpec !== undefined && !mode) {
    yield* process.reportError(`invalid mode '${modeSpec}'`)
    return 1
  }
  const isGnu = process.style === 'gnu'
  let code = 0
  for (const path of options.operands) {
    const directories = options.has('p') ? missingDirectories(process.files, path) : [path]
    for (const directory of directories) {
      const isLast = directory === path
      const created = process.files.makeDirectory(
        directory,
        isLast ? mode?.(0o777, true) : undefined,
      )
      const displayPath = isLast || isGnu ? directory : `${directory}/`
      if (!created.ok) {
        const error = isLast || created.error !== 'EEXIST' ? created.error : 'ENOTDIR'
        code = yield* reportCannot(process, 'create directory', displayPath, error)
        break
      }
      const message = isGnu ? 'mkdir: created directory' : 'created directory:'
      if (options.has('v')) yield* process.print(`${message} '${displayPath}'\n`)
    }
  }
  return code
}

/**
 * Returns the directories that `mkdir -p` must create, outermost first. A component that exists but
 * is not a directory is included, so that creating it fails with an error.
 */
function missingDirectories(files: UserFiles, path: string): readonly string[] {
  const found = files.stat(path)
  if (found.ok) return found.value.type === 'folder' ? [] : [path]
  const parent = dirName(path)
  return parent === '.' || parent === '/' ? [path] : [...missingDirectories(files, parent), path]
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
    for (let path = operand; ; path = dirName(path)) {
      if (options.has('v')) yield* process.print(`rmdir: removing directory, '${path}'\n`)
      const found = files.stat(path, false)
      const isNonDirectory = found.ok && found.value.type !== 'folder'
      const removed = isNonDirectory
        ? { ok: false as const, error: 'ENOTDIR' as const }
        : files.remove(path)
      if (!removed.ok) {
        if (removed.error === 'ENOTEMPTY' && options.has('ignore-fail-on-non-empty')) break
        const prefix = style === 'gnu' ? 'failed to remove ' : ''
        yield* process.reportError(`${prefix}'${path}': ${errorText(removed.error)}`)
        code = 1
        break
      }
      if (!options.has('p') || ['.', '/'].includes(dirName(path))) break
    }
  }
  return code
}
