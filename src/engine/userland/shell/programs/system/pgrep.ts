// `pgrep` and `pkill`, in the variants of busybox and procps.

import type { Task } from '../../../../sim/task'
import { Expression } from '../../../../std/regex/expression'
import { Accounts } from '../../accounts'
import type { Options } from '../../getopt'
import type { ListedProcess } from '../../listed-process'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { commandOf } from '../../process-files'
import { signalProcesses } from '../../send-signal'
import { signalNamed } from '../../signals'
import { commandLine, processesExcept } from './process-list'

const rules: OptionRules = {
  short: 'flanovxs:P:u:U:t:g:ciA',
  long: {
    full: 'f',
    'list-name': 'l',
    'list-full': 'a',
    newest: 'n',
    oldest: 'o',
    inverse: 'v',

    exact: 'x',
    parent: 'P',
    euid: 'u',
    uid: 'U',
    count: 'c',
    'ignore-case': 'i',
    signal: ':',
  },
  ignored: 'A s g t',
  operandsMax: 1,
  usage: '[-flanovx] [-s SID|-P PPID|PATTERN]',
  usageExitCodes: { gnu: 2 },
}

export function* pgrep(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const found = yield* selectProcesses(process, options)
  if (typeof found === 'number') return found
  if (options.has('c')) yield* process.print(`${found.length}\n`)
  else {
    const lines = found.map((process) => {
      const name = options.has('a')
        ? ` ${commandLine(process)}`
        : options.has('l')
          ? ` ${commandOf(process)}`
          : ''
      return `${process.pid}${name}\n`
    })
    yield* process.print(lines.join(''))
  }
  return found.length > 0 ? 0 : 1
}

export function* pkill(process: Process): Task<number> {
  const args = process.args.slice(1)
  const signalIndex = args.findIndex((arg) => /^-(\d+|(SIG)?[A-Z][A-Z\d]+)$/.test(arg))
  const name = signalIndex < 0 ? 'TERM' : (args.splice(signalIndex, 1)[0] as string).slice(1)
  const options = yield* parseOptions(
    process,
    { ...rules, usage: '[-l|-SIGNAL] [-xfvnoe] [-s SID|-P PPID|PATTERN]' },
    args,
  )
  if (typeof options === 'number') return options
  const signal = signalNamed(options.value('signal') ?? name)
  if (!signal && name !== '0') {
    yield* process.reportError(`bad signal name '${name}'`)
    return 1
  }
  const found = yield* selectProcesses(process, options)
  if (typeof found === 'number') return found
  if (yield* signalProcesses(process, found, signal)) return 0
  for (const { pid } of found)
    yield* process.reportError(`killing pid ${pid} failed: Operation not permitted`)
  return 1
}

/**
 * Returns the processes that match the pattern and the options, or an exit code after printing an
 * error.
 */
function* selectProcesses(
  process: Process,
  options: Options,
): Task<readonly ListedProcess[] | number> {
  const [pattern] = options.operands
  const isGnu = process.style === 'gnu'
  const hasOtherCriteria = ['P', 'u', 'U', 's', 'g', 't'].some((name) => options.has(name))
  if (pattern === undefined && !hasOtherCriteria) {
    if (!isGnu) return yield* reportUsageError(process, rules)
    yield* process.reportError('no matching criteria specified')
    yield* process.errors.write(`Try \`${process.args[0]} --help' for more information.\n`)
    return 2
  }
  const source = pattern ?? ''
  const regex = Expression.compile(source, {
    kind: 'extended',
    ignoreCase: options.has('i'),
    whole: options.has('x') ? 'line' : undefined,
  })
  if (!(regex instanceof Expression)) {
    yield* process.reportError(`bad regex '${source}'`)
    return 2
  }
  const accounts = new Accounts(process.files)
  const users = (options.value('u') ?? options.value('U'))?.split(',')
  const uids = users?.map((name) => accounts.userNamed(name)?.uid ?? Number(name))
  const parents = options.value('P')?.split(',').map(Number)
  const found = processesExcept(process.computer, process.pid).filter((process) => {
    const text = options.has('f') ? commandLine(process) : commandOf(process)
    const isMatch =
      regex.exec(text) !== undefined &&
      (!uids || uids.includes(process.files.user.uid)) &&
      (!parents || parents.includes(process.parent))
    return isMatch !== options.has('v')
  })
  if (options.has('n')) return found.slice(-1)
  return options.has('o') ? found.slice(0, 1) : found
}
