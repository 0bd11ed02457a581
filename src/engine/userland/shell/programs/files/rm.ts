// `rm` and `unlink`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { baseName } from './paths'
import { removeAll } from './remove'

const rules: OptionRules = {
  short: 'irRfv',
  gnu: {
    short: 'dI',
    long: {
      recursive: 'r',
      force: 'f',
      verbose: 'v',
      dir: 'd',
      interactive: '::',
      'preserve-root': '::',
      'no-preserve-root': '',
    },
  },
  ignored: 'I interactive',
  redundant: 'preserve-root',
  usage: '[-irf] FILE...',
}

export function* rm(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const isForced = options.last('f', 'i') === 'f'
  if (options.operands.length === 0) {
    return isForced ? 0 : yield* reportUsageError(process, rules, 'missing operand')
  }
  const isGnu = process.style === 'gnu'
  const isRecursive = options.has('r') || options.has('R')
  let code = 0
  for (const path of options.operands) {
    const name = baseName(path)
    const isRoot = isRecursive && isGnu && name === '/' && !options.has('no-preserve-root')
    if (isRoot) {
      yield* process.reportError("it is dangerous to operate recursively on '/'")
      yield* process.reportError('use --no-preserve-root to override this failsafe')
      code = 1
    } else if ((name === '.' || name === '..') && (isRecursive || !isGnu)) {
      const text = isGnu
        ? `refusing to remove '.' or '..' directory: skipping '${path}'`
        : "can't remove '.' or '..'"
      yield* process.reportError(text)
      code = 1
    } else {
      const succeeded = yield* removeAll(process, path, {
        isRecursive,
        isForced,
        isInteractive: options.last('f', 'i') === 'i',
        isVerbose: options.has('v'),
        removesEmptyDirectories: options.has('d'),
      })
      if (!succeeded) code = 1
    }
  }
  return code
}

/** The `unlink` program, which removes a single file. */
export function* unlink(process: Process): Task<number> {
  const unlinkRules = { short: '', usage: 'FILE' }
  const options = yield* parseOptions(process, unlinkRules)
  if (typeof options === 'number') return options
  const [path, extra] = options.operands
  if (path === undefined) return yield* reportUsageError(process, unlinkRules, 'missing operand')
  if (extra) return yield* reportUsageError(process, unlinkRules, `extra operand '${extra}'`)
  return (yield* removeAll(process, path, {})) ? 0 : 1
}
