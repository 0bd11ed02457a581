// `kill`, `killall` and `pidof`.
import type { Task } from '../../../../sim/task'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { sendSignal, signalProcesses } from '../../send-signal'
import { type Signal, signalNamed, signalNumbers } from '../../signals'
import { hasProcessName, processesExcept } from './process-list'

const rules: OptionRules = { short: '', usage: '[-l] [-SIG] PID...' }

/**
 * Removes a leading signal option such as `-9`, `-TERM` or `-s TERM` from `args`, and returns the
 * signal. The default is TERM; undefined means signal 0 or an invalid name.
 */
function shiftSignalOption(args: string[]): { signal?: Signal; invalidName?: string } {
  const [first = ''] = args
  if (first === '--') args.shift()
  if (!/^-./.test(first) || first === '--') return { signal: 'TERM' }
  args.shift()
  const name = /^(-s|--signal)$/.test(first)
    ? (args.shift() ?? '')
    : first.replace(/^-(s(?=[A-Z]))?/, '')
  if (args[0] === '--') args.shift()
  if (name === '0') return {}
  const signal = signalNamed(name)
  return signal ? { signal } : { invalidName: name }
}

export function* kill(process: Process): Task<number> {
  const args = process.args.slice(1)
  const isGnu = process.style === 'gnu'
  if (args[0] === '-l' || args[0] === '-L') return yield* listSignals(process, args[1])
  const { signal, invalidName } = shiftSignalOption(args)
  if (invalidName !== undefined) {
    yield* process.reportError(
      isGnu ? `unknown signal ${invalidName}` : `bad signal name '${invalidName}'`,
    )
    return 1
  }
  if (args.length === 0) {
    if (isGnu)
      return yield* reportUsageError(process, { short: '', usage: '[options] <pid> [...]' })
    yield* process.reportError('you need to specify whom to kill')
    return 1
  }
  let code = 0
  for (const arg of args) {
    if (!/^-?\d+$/.test(arg)) {
      const text = isGnu ? `failed to parse argument: '${arg}'` : `invalid number '${arg}'`
      yield* process.reportError(text)
      return 1
    }
    const pid = Number(arg)
    const reason = yield* sendSignal(process, pid, signal)
    if (reason) {
      yield* process.reportError(isGnu ? `(${pid}): ${reason}` : `can't kill pid ${pid}: ${reason}`)
      code = 1
    }
  }
  return code
}

function* listSignals(process: Process, operand: string | undefined): Task<number> {
  const names = Object.entries(signalNumbers)
  if (operand === undefined) {
    const isGnu = process.style === 'gnu'
    const lines = isGnu
      ? `${names.map(([name]) => name).join(' ')}\n`
      : names.map(([name, number]) => `${String(number).padStart(2)}) ${name}\n`).join('')
    yield* process.print(lines)
    return 0
  }
  const signal = signalNamed(String(Number(operand) > 128 ? Number(operand) - 128 : operand))
  if (!signal) {
    yield* process.reportError(`unknown signal '${operand}'`)
    return 1
  }
  yield* process.print(`${/^\d/.test(operand) ? signal : signalNumbers[signal]}\n`)
  return 0
}

export function* killall(process: Process): Task<number> {
  const isGnu = process.style === 'gnu'
  const args = process.args.slice(1)
  const isQuiet = args[0] === '-q'
  if (isQuiet) args.shift()
  if (args[0] === '-l') return yield* listSignals(process, args[1])
  const { signal, invalidName } = shiftSignalOption(args)
  if (invalidName !== undefined) {
    yield* process.reportError(
      isGnu ? `${invalidName}: unknown signal` : `bad signal name '${invalidName}'`,
    )
    return 1
  }
  if (args.length === 0) {
    if (isGnu)
      return yield* reportUsageError(process, { ...rules, usage: '[OPTION]... [--] NAME...' })
    yield* process.reportError('you need to specify whom to kill')
    return 1
  }
  let code = 0
  for (const name of args) {
    const found = processesExcept(process.computer, process.pid).filter((process) =>
      hasProcessName(process, name),
    )
    if (yield* signalProcesses(process, found, signal)) continue
    code = 1
    if (isQuiet) continue
    for (const { pid } of found) {
      if (isGnu) yield* process.errors.write(`${name}(${pid}): Operation not permitted\n`)
      else yield* process.reportError(`can't kill pid ${pid}: Operation not permitted`)
    }
    if (isGnu) yield* process.errors.write(`${name}: no process found\n`)
    else if (found.length === 0) yield* process.reportError(`${name}: no process killed`)
  }
  return code
}

/** The `pidof` program. Its GNU-style variant stands for the `pidof` of sysvinit or procps. */
export function* pidof(process: Process): Task<number> {
  const options = yield* parseOptions(process, {
    short: 'so:x',
    redundant: 'x',
    usage: '[NAME]...',
  })
  if (typeof options === 'number') return options
  const found = processesExcept(process.computer, process.pid)
    .filter((process) => options.operands.some((name) => hasProcessName(process, name)))
    .map(({ pid }) => pid)
    .filter((pid) => !options.values('o').some((list) => list.split(',').includes(String(pid))))
    .reverse()
  const pids = options.has('s') ? found.slice(0, 1) : found
  if (pids.length > 0) yield* process.print(`${pids.join(' ')}\n`)
  return pids.length > 0 ? 0 : 1
}
