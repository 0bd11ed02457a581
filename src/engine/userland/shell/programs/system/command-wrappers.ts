// Programs that run another command: `nohup`, `nice`, `setsid`, `timeout`, `watch` and `time`.
import { type Future, firstOf, type Task, wait } from '../../../../sim/task'
import { type Micros, seconds } from '../../../../sim/time'
import { execProgram, startChild } from '../../child'
import { formatDate } from '../../dates'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { signalNamed } from '../../signals'
import { fileStream } from '../../streams'
import { parseDuration } from './sleep'
import { reportSpawnError } from './spawn-error'

const nohupRules: OptionRules = {
  short: '+',
  usage: 'PROG ARGS',
  usageExitCodes: { busybox: 127, gnu: 125 },
}

/**
 * The `nohup` program, which runs a command with SIGHUP ignored. If there is a terminal, the output
 * goes to `nohup.out` instead.
 */
export function* nohup(process: Process): Task<number> {
  const options = yield* parseOptions(process, nohupRules)
  if (typeof options === 'number') return options
  const [name] = options.operands
  if (name === undefined) return yield* reportUsageError(process, nohupRules, 'missing operand')
  let { output, errors } = process
  if (process.terminal) {
    const opened = process.files.open('nohup.out', 'append', 0o600)
    if (!opened.ok) {
      yield* process.reportError("can't open 'nohup.out': Permission denied")
      return process.style === 'gnu' ? 125 : 127
    }
    const isGnu = process.style === 'gnu'
    yield* process.reportError(
      `${isGnu ? 'ignoring input and ' : ''}appending output to ${isGnu ? "'nohup.out'" : 'nohup.out'}`,
    )
    output = fileStream(opened.value, (bytes) => process.busy(bytes >> 6))
    errors = output
  }
  process.handle('HUP', 'ignore')
  const result = yield* execProgram(process, options.operands, { output, errors })
  return typeof result === 'number' ? result : yield* reportSpawnError(process, name, result, true)
}

const niceRules: OptionRules = {
  short: '+n:',
  gnu: { long: { adjustment: 'n' } },
  usage: '[-n ADJUST] [PROG ARGS]',
  usageExitCodes: { gnu: 125 },
}

/**
 * The `nice` program. Priorities are not simulated, so it only validates the adjustment and runs
 * the command.
 */
export function* nice(process: Process): Task<number> {
  const args = process.args.slice(1)
  if (/^-\d+$/.test(args[0] ?? '')) args.splice(0, 1, '-n', (args[0] as string).slice(1))
  const options = yield* parseOptions(process, niceRules, args)
  if (typeof options === 'number') return options
  const adjustment = options.value('n')
  const isGnu = process.style === 'gnu'
  if (adjustment !== undefined && !/^[-+]?\d+$/.test(adjustment)) {
    const text = isGnu ? `invalid adjustment '${adjustment}'` : `invalid number '${adjustment}'`
    yield* process.reportError(text)
    return isGnu ? 125 : 1
  }
  const [name] = options.operands
  if (name === undefined) {
    if (adjustment === undefined) {
      yield* process.print('0\n')
      return 0
    }
    return yield* reportUsageError(process, niceRules, 'a command must be given with an adjustment')
  }
  const result = yield* execProgram(process, options.operands)
  return typeof result === 'number' ? result : yield* reportSpawnError(process, name, result)
}

/** The `setsid` program, which runs a command as the leader of a new process group. */
export function* setsid(process: Process): Task<number> {
  const rules: OptionRules = {
    short: '+cfw',
    ignored: 'c',
    redundant: 'f',
    usage: '[-c] PROG ARGS',
  }
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const [name] = options.operands
  if (name === undefined) return yield* reportUsageError(process, rules, 'no command specified')
  const child = startChild(process, options.operands, { hasOwnGroup: true })
  if (!('exited' in child)) return yield* reportSpawnError(process, name, child)
  return options.has('w') ? yield* wait(child.exited) : 0
}

const timeoutRules: OptionRules = {
  short: '+s:k:',
  gnu: {
    short: 'v',
    long: { signal: 's', 'kill-after': 'k', 'preserve-status': '', foreground: '', verbose: 'v' },
  },
  ignored: 'v',
  redundant: 'foreground',
  usage: '[-s SIG] [-k KILL_SECS] SECS PROG ARGS',
  usageExitCodes: { gnu: 125 },
}

export function* timeout(process: Process): Task<number> {
  const options = yield* parseOptions(process, timeoutRules)
  if (typeof options === 'number') return options
  const [limit = '', ...command] = options.operands
  const isGnu = process.style === 'gnu'
  if (command.length === 0) return yield* reportUsageError(process, timeoutRules)
  const duration = parseDuration(limit)
  const killAfter = parseDuration(options.value('k') ?? '0')
  if (duration === undefined || killAfter === undefined) {
    const text = duration === undefined ? limit : options.value('k')
    if (isGnu)
      return yield* reportUsageError(process, timeoutRules, `invalid time interval '${text}'`)
    yield* process.reportError(`invalid number '${text}'`)
    return 1
  }
  const name = options.value('s') ?? 'TERM'
  const signal = signalNamed(name)
  if (!signal) {
    if (isGnu) return yield* reportUsageError(process, timeoutRules, `'${name}': invalid signal`)
    yield* process.reportError(`unknown signal '${name}'`)
    return 1
  }
  const child = startChild(process, command)
  if (!('exited' in child))
    return yield* reportSpawnError(process, command[0] as string, child, true)
  for (const forwarded of ['TERM', 'INT', 'HUP', 'QUIT'] as const) {
    process.handle(forwarded, () => child.signal(forwarded))
  }
  const endsInTime = yield* waitWithTimeout(process, child.exited, duration)
  if (endsInTime) return yield* wait(child.exited)
  child.signal(signal)
  if (options.has('k') && !(yield* waitWithTimeout(process, child.exited, killAfter))) child.kill()
  const code = yield* wait(child.exited)
  const reportsTimeout = isGnu && !options.has('preserve-status') && code !== 137
  return reportsTimeout ? 124 : code
}

/**
 * Waits for `event` for at most `limit`, and returns false on timeout. A limit of zero means no
 * timeout.
 */
function* waitWithTimeout(process: Process, event: Future<number>, limit: Micros): Task<boolean> {
  if (limit === 0 || limit === Number.POSITIVE_INFINITY) {
    yield* wait(event)
    return true
  }
  return (yield* wait(firstOf(event, process.computer.sleep(limit)))) === 0
}

const watchRules: OptionRules = {
  short: '+n:t',
  gnu: {
    short: 'dgex',
    long: {
      interval: 'n',
      'no-title': 't',
      differences: '::',
      chgexit: 'g',
      errexit: 'e',
      exec: 'x',
    },
  },
  ignored: 'd g differences',
  usage: '[-n SEC] [-t] PROG ARGS',
}

/** The `watch` program, which runs a command at an interval until it is interrupted. */
export function* watch(process: Process): Task<number> {
  const options = yield* parseOptions(process, watchRules)
  if (typeof options === 'number') return options
  if (options.operands.length === 0) return yield* reportUsageError(process, watchRules)
  const { computer, terminal, style } = process
  const isGnu = style === 'gnu'
  const interval = Math.max(0.1, Number(options.value('n') ?? 2) || 2)
  const command = options.operands.join(' ')
  for (;;) {
    const date = formatDate(computer.now(), isGnu ? '%a %b %e %H:%M:%S %Y' : '%F %T')
    const left = `Every ${interval.toFixed(1)}s: ${command}`
    const right = isGnu ? `${computer.hostname}: ${date}` : date
    const gap = Math.max(1, (terminal?.columns ?? 80) - left.length - right.length)
    const title = options.has('t') ? '' : `${left}${' '.repeat(gap)}${right}\n\n`
    yield* process.print(`\x1b[H\x1b[J${title}`)
    const child = startChild(process, options.has('x') ? options.operands : ['sh', '-c', command])
    if (!('exited' in child)) return yield* reportSpawnError(process, 'sh', child)
    const code = yield* wait(child.exited)
    if (code !== 0 && options.has('e')) return code
    yield* wait(computer.sleep(seconds(interval)))
  }
}

/** The `time` program, which runs a command and prints its elapsed time and CPU time. */
export function* time(process: Process): Task<number> {
  const rules: OptionRules = {
    short: '+vpao:f:',
    ignored: 'v a o f',
    usage: '[-vpa] [-o FILE] PROG ARGS',
  }
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const [name] = options.operands
  if (name === undefined) return yield* reportUsageError(process, rules)
  const startTime = process.computer.now()
  const child = startChild(process, options.operands)
  if (!('exited' in child)) return yield* reportSpawnError(process, name, child)
  const code = yield* wait(child.exited)
  const elapsed = process.computer.now() - startTime
  const formatTime = options.has('p')
    ? (micros: Micros) => (micros / seconds(1)).toFixed(2)
    : (micros: Micros) => {
        const minutes = Math.floor(micros / seconds(60))
        return `${minutes}m ${((micros - seconds(60) * minutes) / seconds(1)).toFixed(2)}s`
      }
  const gap = options.has('p') ? ' ' : '\t'
  yield* process.errors.write(
    `real${gap}${formatTime(elapsed)}\nuser${gap}${formatTime(child.cpuTime)}\nsys${gap}${formatTime(0)}\n`,
  )
  return code
}
