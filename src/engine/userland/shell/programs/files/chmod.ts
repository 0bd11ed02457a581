// `chmod`, in the variants of busybox and GNU coreutils.
import { type Task, wait } from '../../../../sim/task'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { formatPermissions } from './file-attributes'
import { parseMode } from './mode'
import { joinPath } from './paths'
import { reportPathError } from './report-errors'

const rules: OptionRules = {
  short: 'Rcvf',
  gnu: {
    long: { recursive: 'R', changes: 'c', verbose: 'v', silent: 'f', quiet: 'f', reference: ':' },
  },
  usage: '[-Rcvf] MODE[,MODE]... FILE...',
}

export function* chmod(process: Process): Task<number> {
  // A mode can look like an option, as in `chmod -x FILE`, so it is removed before the options are
  // parsed.
  const args = process.args.slice(1)
  const dashModeIndex = args.findIndex((arg) => /^-[rwxXst]+(,|$)/.test(arg))
  const dashMode = dashModeIndex >= 0 ? args.splice(dashModeIndex, 1) : []
  const options = yield* parseOptions(process, rules, args)
  if (typeof options === 'number') return options
  const operands = [...dashMode, ...options.operands]
  const isGnu = process.style === 'gnu'
  const reference = options.value('reference')
  const referenceFile = reference === undefined ? undefined : process.files.stat(reference)
  const modeSpec = referenceFile?.ok ? referenceFile.value.mode.toString(8) : operands.shift()
  if (modeSpec === undefined) return yield* reportUsageError(process, rules, 'missing operand')
  if (operands.length === 0)
    return yield* reportUsageError(process, rules, `missing operand after '${modeSpec}'`)
  const changeMode = parseMode(modeSpec)
  if (!changeMode) {
    if (isGnu) return yield* reportUsageError(process, rules, `invalid mode: '${modeSpec}'`)
    yield* process.reportError(`invalid mode '${modeSpec}'`)
    return 1
  }
  let code = 0
  const apply = function* (path: string): Task<void> {
    const pause = process.busy()
    if (pause) yield* wait(pause)
    const { files } = process
    const found = files.stat(path)
    if (!found.ok) {
      code = 1
      if (isGnu && files.stat(path, false).ok) {
        yield* process.reportError(`cannot operate on dangling symlink '${path}'`)
      } else if (!options.has('f'))
        yield* reportPathError(process, 'cannot access', path, found.error)
      return
    }
    const oldMode = found.value.mode
    const isDirectory = found.value.type === 'folder'
    const mode = changeMode(oldMode, isDirectory)
    const changed = files.changeMode(path, mode)
    if (!changed.ok)
      code = yield* reportPathError(process, 'changing permissions of', path, changed.error)
    else if (options.has('v') || (options.has('c') && oldMode !== mode)) {
      yield* process.print(`mode of '${path}' ${describeChange(isGnu, oldMode, mode)}\n`)
    }
    if (!isDirectory || !options.has('R')) return
    const names = files.list(path)
    for (const name of names.ok ? names.value : []) {
      const child = joinPath(path, name)
      const node = files.stat(child, false)
      if (node.ok && node.value.type !== 'link') yield* apply(child)
    }
  }
  for (const path of operands) yield* apply(path)
  return code
}

function describeChange(isGnu: boolean, oldMode: number, mode: number): string {
  const formatMode = (one: number) =>
    `${one.toString(8).padStart(4, '0')} (${formatPermissions(one)})`
  if (!isGnu) return `changed to ${formatMode(mode)}`
  return oldMode === mode
    ? `retained as ${formatMode(mode)}`
    : `changed from ${formatMode(oldMode)} to ${formatMode(mode)}`
}
