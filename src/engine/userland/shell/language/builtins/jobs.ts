// The job control builtins: `wait`, `jobs`, `fg`, `bg` and `disown`.
import { type Future, firstOf, type Task, wait } from '../../../../sim/task'
import { signalNumbers } from '../../signals'
import { inForeground } from '../fork'
import { isDone, type Job, lastProcessOf } from '../jobs'
import type { Shell } from '../shell'
import type { Applet } from './applet'
import { type Builtin, failWith, parseBuiltinFlags } from './builtin'

/** Formats a job as `jobs` prints it, such as `[1]+  Running  sleep 10 &`. */
export function jobLine(shell: Shell, job: Job): string {
  const sign = job === shell.jobs.current ? '+' : job === shell.jobs.all.at(-2) ? '-' : ' '
  const code = lastProcessOf(job).exited.value
  const { terminatedBy } = lastProcessOf(job)
  const state = !isDone(job)
    ? 'Running'
    : terminatedBy
      ? (states[terminatedBy] ?? terminatedBy)
      : code === 0
        ? 'Done'
        : shell.dialect === 'bash'
          ? `Exit ${code}`
          : `Done(${code})`
  const number = shell.dialect === 'dash' ? `[${job.number}] ${sign} ` : `[${job.number}]${sign}  `
  const showsCommand = shell.dialect === 'bash' || shell.options.has('monitor')
  const text = showsCommand ? job.text : ''
  const end = shell.dialect === 'bash' && !isDone(job) ? ' &' : ''
  return `${number}${state.padEnd(shell.dialect === 'bash' ? 24 : 27)}${text}${end}\n`
}

const states: { readonly [signal: string]: string } = {
  TERM: 'Terminated',
  KILL: 'Killed',
  INT: 'Interrupt',
  HUP: 'Hangup',
  SEGV: 'Segmentation fault',
}

/**
 * Waits for `done` or for a trapped signal. Returns 128 plus the signal's number if the wait was
 * interrupted, otherwise undefined.
 */
function* waitFor(shell: Shell, done: Future<unknown>): Task<number | undefined> {
  if (done.done) return undefined
  const signal = shell.traps.nextSignal()
  if (!shell.traps.isPending) yield* wait(firstOf(done, signal))
  if (done.done) return undefined
  yield* shell.traps.runPending()
  return 128 + signalNumbers[signal.value ?? 'INT']
}

function* waitForJob(shell: Shell, job: Job): Task<number> {
  for (const process of job.processes) {
    const interrupted = yield* waitFor(shell, process.exited)
    if (interrupted !== undefined) return interrupted
  }
  shell.jobs.remove(job)
  const { terminatedBy } = lastProcessOf(job)
  if (terminatedBy && shell.dialect !== 'bash')
    yield* shell.printError(`${states[terminatedBy] ?? terminatedBy}\n`)
  return lastProcessOf(job).exited.value ?? 0
}

export const jobs: { readonly [name: string]: Builtin } = {
  *wait(shell, process) {
    const { letters, operands } = parseBuiltinFlags(process.args.slice(1))
    if (letters.size > 0 && shell.dialect === 'dash') {
      return yield* failWith(shell, process, ['badOption', `-${[...letters][0]}`, 2])
    }
    if (letters.has('n')) {
      const all = shell.jobs.all
      if (all.length === 0) return 127
      const exits = all.map((job) => lastProcessOf(job).exited)
      const interrupted = yield* waitFor(shell, firstOf(...exits))
      if (interrupted !== undefined) return interrupted
      const job = all.find((candidate) => lastProcessOf(candidate).exited.done) as Job
      return yield* waitForJob(shell, job)
    }
    let code = 0
    for (const operand of operands) {
      const job = shell.jobs.find(operand)
      const savedCode = shell.jobs.exitCodeOf(operand)
      if (job) code = yield* waitForJob(shell, job)
      else if (savedCode !== undefined) code = savedCode
      else if (operand.startsWith('%')) {
        code = yield* failWith(shell, process, [
          'noJob',
          operand,
          shell.dialect === 'bash' ? 127 : 2,
        ])
      } else {
        if (shell.dialect === 'bash') {
          yield* shell.reportError(`pid ${operand} is not a child of this shell`, 'wait')
        }
        code = 127
      }
    }
    for (const job of operands.length > 0 ? [] : shell.jobs.all) {
      for (const { exited } of job.processes) {
        const interrupted = yield* waitFor(shell, exited)
        if (interrupted !== undefined) return interrupted
      }
      shell.jobs.remove(job)
    }
    return code
  },

  *jobs(shell, process) {
    const { letters } = parseBuiltinFlags(process.args.slice(1))
    for (const job of shell.jobs.all) {
      if (letters.has('p')) yield* process.print(`${job.processes[0]?.pid}\n`)
      else if (letters.has('l')) {
        yield* process.print(
          jobLine(shell, job).replace(/^(\[\d+\]..?)/, `$1${lastProcessOf(job).pid} `),
        )
      } else yield* process.print(jobLine(shell, job))
      if (isDone(job)) shell.jobs.remove(job)
    }
    return 0
  },

  *fg(shell, process) {
    const job = yield* resolveJob(shell, process)
    if (typeof job === 'number') return job
    yield* process.print(`${job.text}\n`)
    for (const process of job.processes) process.signal('CONT')
    return yield* inForeground(shell, lastProcessOf(job).group, () => waitForJob(shell, job))
  },

  *bg(shell, process) {
    const job = yield* resolveJob(shell, process)
    if (typeof job === 'number') return job
    yield* process.print(`[${job.number}] ${job.text}\n`)
    for (const process of job.processes) process.signal('CONT')
    return 0
  },

  *disown(shell, process) {
    const [, name = '%+'] = process.args
    const job = shell.jobs.find(name)
    if (!job) {
      yield* shell.reportError(`${name === '%+' ? 'current' : name}: no such job`, 'disown')
      return 1
    }
    shell.jobs.remove(job)
    return 0
  },
}

function* resolveJob(shell: Shell, process: Applet): Task<Job | number> {
  const [command, name] = process.args
  if (shell.dialect === 'bash' && !shell.options.has('monitor')) {
    yield* shell.reportError('no job control', command)
    return 1
  }
  const job =
    name === undefined ? shell.jobs.current : shell.jobs.find(/^\d/.test(name) ? `%${name}` : name)
  if (job) return job
  const code = shell.dialect === 'bash' ? 1 : 2
  if (name === undefined) {
    const text = shell.dialect === 'bash' ? 'current: no such job' : 'No current job'
    yield* shell.reportError(text, command)
    return code
  }
  return yield* failWith(shell, process, ['noJob', name, code])
}
