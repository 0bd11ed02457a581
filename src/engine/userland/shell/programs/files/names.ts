// `basename`, `dirname`, `readlink` and `realpath`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import { errorText, type FileResult } from '../../../files/errno'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { baseName, dirName, joinPath, relativePath } from './paths'

const basenameRules: OptionRules = {
  short: '+as:',
  gnu: { short: 'z', long: { multiple: 'a', suffix: 's', zero: 'z' } },
  usage: 'FILE [SUFFIX] | -a FILE... | -s SUFFIX FILE...',
}

export function* basename(process: Process): Task<number> {
  const options = yield* parseOptions(process, basenameRules)
  if (typeof options === 'number') return options
  const { operands } = options
  const isMultiple = options.has('a') || options.has('s')
  if (operands.length === 0)
    return yield* reportUsageError(process, basenameRules, 'missing operand')
  if (!isMultiple && operands.length > 2) {
    return yield* reportUsageError(process, basenameRules, `extra operand '${operands[2]}'`)
  }
  const suffix = options.value('s') ?? (isMultiple ? '' : (operands[1] ?? ''))
  const names = (isMultiple ? operands : operands.slice(0, 1)).map((path) => {
    const name = baseName(path)
    const hasSuffix = suffix !== '' && name !== suffix && name.endsWith(suffix)
    return hasSuffix ? name.slice(0, -suffix.length) : name
  })
  const end = options.has('z') ? '\0' : '\n'
  yield* process.print(names.map((name) => name + end).join(''))
  return 0
}

const dirnameRules: OptionRules = {
  short: '',
  gnu: { short: 'z', long: { zero: 'z' } },
  usage: 'FILENAME',
}

export function* dirname(process: Process): Task<number> {
  const isGnu = process.style === 'gnu'
  // Busybox's `dirname` checks the number of arguments before it parses options.
  if (!isGnu && process.args.length > 2) return yield* reportUsageError(process, dirnameRules)
  const options = yield* parseOptions(process, dirnameRules)
  if (typeof options === 'number') return options
  const { operands } = options
  if (operands.length === 0)
    return yield* reportUsageError(process, dirnameRules, 'missing operand')
  const end = options.has('z') ? '\0' : '\n'
  yield* process.print(operands.map((path) => dirName(path) + end).join(''))
  return 0
}

const readlinkRules: OptionRules = {
  short: 'fnv',
  gnu: {
    short: 'emqsz',
    long: {
      canonicalize: 'f',
      'canonicalize-existing': 'e',
      'canonicalize-missing': 'm',
      'no-newline': 'n',
      verbose: 'v',
    },
  },
  ignored: 'z',
  redundant: 'q s',
  usage: '[-fnv] FILE',
}

export function* readlink(process: Process): Task<number> {
  const options = yield* parseOptions(process, readlinkRules)
  if (typeof options === 'number') return options
  const { operands } = options
  if (operands.length === 0)
    return yield* reportUsageError(process, readlinkRules, 'missing operand')
  let code = 0
  for (const path of operands) {
    const canonicalMode = options.last('f', 'e', 'm')
    const found = process.files.stat(path, false)
    let target: FileResult<string> = { ok: false, error: found.ok ? 'EINVAL' : found.error }
    if (canonicalMode) target = realPathOf(process, path, canonicalMode)
    else if (found.ok && found.value.type === 'link')
      target = { ok: true, value: found.value.target }
    if (target.ok) yield* process.print(target.value + (options.has('n') ? '' : '\n'))
    else {
      if (options.has('v')) yield* process.reportError(`${path}: ${errorText(target.error)}`)
      code = 1
    }
  }
  return code
}

const realpathRules: OptionRules = {
  short: '',
  gnu: {
    short: 'emsqLPz',
    long: {
      'canonicalize-existing': 'e',
      'canonicalize-missing': 'm',
      'no-symlinks': 's',
      quiet: 'q',
      'relative-to': ':',
    },
  },
  ignored: 's L z',
  redundant: 'P',
  usage: 'FILE...',
}

export function* realpath(process: Process): Task<number> {
  const options = yield* parseOptions(process, realpathRules)
  if (typeof options === 'number') return options
  const { operands } = options
  if (operands.length === 0)
    return yield* reportUsageError(process, realpathRules, 'missing operand')
  let code = 0
  for (const path of operands) {
    const real = realPathOf(process, path, options.last('e', 'm') ?? 'f')
    const base = options.value('relative-to')
    if (real.ok) {
      const text = base === undefined ? real.value : relativePath(process.files, base, real.value)
      yield* process.print(`${text}\n`)
    } else {
      if (!options.has('q')) yield* process.reportError(`${path}: ${errorText(real.error)}`)
      code = 1
    }
  }
  return code
}

/**
 * Resolves a path to its canonical form. `mode` is the `readlink` option: with `f` the last
 * component may be missing, with `e` none may, and with `m` any may.
 */
function realPathOf({ files }: Process, path: string, mode: string): FileResult<string> {
  const found = files.find(path)
  if (mode === 'm' && !found.ok) {
    const parent = realPathOf({ files } as Process, dirName(path), mode)
    return parent.ok ? { ok: true, value: joinPath(parent.value, baseName(path)) } : parent
  }
  if (!found.ok) return found
  if (mode === 'e' && !found.value.node) return { ok: false, error: 'ENOENT' }
  return { ok: true, value: found.value.path || '/' }
}
