import type { Task } from '../../../../sim/task'
import { kill as killProgram } from '../../programs/system/kill'
import { sendSignal } from '../../send-signal'
import { type Signal, signalNamed, signalNumbers } from '../../signals'
import type { Shell } from '../shell'
import { Applet } from './applet'
import { type Builtin, failWith } from './builtin'

/**
 * Replaces job specs such as `%1` with the PIDs of the job's processes. Returns the job spec as a
 * string if there is no such job.
 */
function pidsOf(shell: Shell, words: readonly string[]): readonly string[] | string {
  const pids: string[] = []
  for (const word of words) {
    const job = word.startsWith('%') ? shell.jobs.find(word) : undefined
    if (job) pids.push(...job.processes.map(({ pid }) => String(pid)))
    else if (word.startsWith('%')) return word
    else pids.push(word)
  }
  return pids
}

export const kill: { readonly [name: string]: Builtin } = {
  *kill(shell, process) {
    const words = pidsOf(shell, process.args)
    if (typeof words === 'string') {
      return yield* failWith(shell, process, ['noJob', words, shell.dialect === 'bash' ? 1 : 2])
    }
    // In busybox, the `kill` builtin is the same code as the `kill` program.
    const code =
      shell.dialect === 'ash'
        ? yield* killProgram(new Applet(shell, words))
        : yield* killAs(shell, process, words.slice(1))
    yield* shell.checkSignals()
    return code
  },
}

function* killAs(shell: Shell, process: Applet, args: readonly string[]): Task<number> {
  const words = [...args]
  const [first = ''] = words
  if (first === '-l' || first === '-L') return yield* list(shell, process, words[1])
  let signal: Signal | '0' | undefined = 'TERM'
  if (/^-./.test(first) && first !== '--') {
    words.shift()
    const isNamed = first === '-s' || first === '-n'
    const name = isNamed ? (words.shift() ?? '') : first.slice(1)
    signal = name === '0' ? '0' : signalNamed(name)
    if (!signal) return yield* reportInvalidSignal(shell, name)
  }
  if (words[0] === '--') words.shift()
  if (words.length === 0) return yield* usage(shell)
  let code = 0
  for (const word of words) {
    const failed = yield* send(shell, process, word, signal)
    if (failed > 0) code = failed
  }
  return code
}

function* reportInvalidSignal(shell: Shell, name: string): Task<number> {
  const isBash = shell.dialect === 'bash'
  const text = isBash ? `${name}: invalid signal specification` : `Illegal option -${name[0]}`
  yield* shell.reportError(text, 'kill')
  return isBash ? 1 : 2
}

function* usage(shell: Shell): Task<number> {
  if (shell.dialect === 'bash') {
    const synopsis = '[-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]'
    yield* shell.printError(`kill: usage: kill ${synopsis}\n`)
  } else {
    const synopsis = 'Usage: kill [-s sigspec | -signum | -sigspec] [pid | job]... or'
    yield* shell.reportError(`${synopsis}\nkill -l [exitstatus]`, 'kill')
  }
  return 2
}

function* send(shell: Shell, process: Applet, word: string, signal: Signal | '0'): Task<number> {
  const isBash = shell.dialect === 'bash'
  if (!/^-?\d+$/.test(word)) {
    const text = isBash
      ? `${word}: arguments must be process or job IDs`
      : `Illegal number: ${word}`
    yield* shell.reportError(text, 'kill')
    return isBash ? 1 : 2
  }
  const why = yield* sendSignal(process, Number(word), signal === '0' ? undefined : signal)
  if (!why) return 0
  yield* shell.reportError(isBash ? `(${word}) - ${why}` : `${why}\n`, 'kill')
  return 1
}

function* list(shell: Shell, process: Applet, operand: string | undefined): Task<number> {
  if (operand !== undefined) {
    const signal = signalNamed(Number(operand) > 128 ? String(Number(operand) - 128) : operand)
    if (!signal) return yield* reportInvalidSignal(shell, operand)
    yield* process.print(`${/^\d/.test(operand) ? signal : signalNumbers[signal]}\n`)
    return 0
  }
  const all = Object.entries(signalNumbers)
  if (shell.dialect === 'dash') {
    yield* process.print(`0\n${all.map(([name]) => `${name}\n`).join('')}`)
    return 0
  }
  const cells = all.map(([name, number]) => `${String(number).padStart(2)}) SIG${name}`)
  for (let index = 0; index < cells.length; index += 5) {
    yield* process.print(`${cells.slice(index, index + 5).join('\t')}\n`)
  }
  return 0
}
