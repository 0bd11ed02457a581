// `chmod`, in the variants of busybox and GNU coreutils.
import { type Task, wait } from '../../../../sim/task'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { failed } from './faults'
import { parseMode } from './mode'
import { rightsText } from './node-facts'
import { joined } from './paths'

const rules: OptionRules = {
  short: 'Rcvfrwxst',
  gnu: {
    long: { recursive: 'R', changes: 'c', verbose: 'v', silent: 'f', quiet: 'f', reference: ':' },
  },
  usage: '[-Rcvf] MODE[,MODE]... FILE...',
}

export function* chmod(process: Process): Task<number> {
  // A mode can look like an option, as in `chmod -x FILE`, so it is removed before the options are
  // parsed.
  const args = process.args.slice(1)
  const at = args.findIndex((word) => /^-[rwxXst]+(,|$)/.test(word))
  const early = at >= 0 ? args.splice(at, 1) : []
  const options = yield* parseOptions(process, rules, args)
  if (typeof options === 'number') return options
  const operands = [...early, ...options.operands]
  const isGnu = process.style === 'gnu'
  const reference = options.value('reference')
  const like = reference === undefined ? undefined : process.files.stat(reference)
  const text = like?.ok ? like.value.mode.toString(8) : operands.shift()
  if (text === undefined) return yield* reportUsageError(process, rules, 'missing operand')
  if (operands.length === 0)
    return yield* reportUsageError(process, rules, `missing operand after '${text}'`)
  const change = parseMode(text)
  if (!change) {
    if (isGnu) return yield* reportUsageError(process, rules, `invalid mode: '${text}'`)
    yield* process.reportError(`invalid mode '${text}'`)
    return 1
  }
  let code = 0
  const apply = function* (path: string): Task<void> {
    const rest = process.busy()
    if (rest) yield* wait(rest)
    const { files } = process
    const found = files.stat(path)
    if (!found.ok) {
      code = 1
      if (isGnu && files.stat(path, false).ok) {
        yield* process.reportError(`cannot operate on dangling symlink '${path}'`)
      } else if (!options.has('f')) yield* failed(process, 'cannot access', path, found.error)
      return
    }
    const old = found.value.mode
    const isFolder = found.value.type === 'folder'
    const mode = change(old, isFolder)
    const changed = files.changeMode(path, mode)
    if (!changed.ok) code = yield* failed(process, 'changing permissions of', path, changed.error)
    else if (options.has('v') || (options.has('c') && old !== mode)) {
      yield* process.print(`mode of '${path}' ${told(isGnu, old, mode)}\n`)
    }
    if (!isFolder || !options.has('R')) return
    const names = files.list(path)
    for (const name of names.ok ? names.value : []) {
      const child = joined(path, name)
      const node = files.stat(child, false)
      if (node.ok && node.value.type !== 'link') yield* apply(child)
    }
  }
  for (const path of operands) yield* apply(path)
  return code
}

function told(isGnu: boolean, old: number, mode: number): string {
  const full = (one: number) => `${one.toString(8).padStart(4, '0')} (${rightsText(one)})`
  if (!isGnu) return `changed to ${full(mode)}`
  return old === mode ? `retained as ${full(mode)}` : `changed from ${full(old)} to ${full(mode)}`
}
