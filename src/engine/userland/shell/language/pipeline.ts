import type { CommandNode, Coproc, PipeOperator, Statement } from 'unbash'
import { type Task, wait } from '../../../sim/task'
import type { UnixProcess } from '../running-process'
import { noInput } from '../streams'
import { Interrupted } from './control'
import { pipeStreams, Stream } from './descriptors'
import { fork, inForeground } from './fork'
import { withRedirects } from './redirect'
import type { Shell } from './shell'

interface Stages {
  readonly nodes: readonly Statement['command'][]
  readonly operators: readonly PipeOperator[]
  readonly isBackground: boolean
}

/** Runs the commands of a pipeline concurrently, each reading the output of the previous one. */
export function* runPipeline(
  shell: Shell,
  nodes: readonly CommandNode[],
  operators: readonly PipeOperator[],
): Task<number> {
  const processes = startStages(shell, { nodes, operators, isBackground: false })
  const last = processes.at(-1) as UnixProcess
  yield* inForeground(shell, last.group, function* () {
    for (const process of processes) yield* wait(process.exited)
    return 0
  })
  const codes = processes.map((process) => process.exited.value ?? 0)
  shell.pipeStatus = codes.map(String)
  yield* reportSignalExit(shell, last, '')
  const failed = codes.findLast((code) => code !== 0)
  return shell.options.has('pipefail') ? (failed ?? 0) : (codes.at(-1) ?? 0)
}

/** Starts `command &` as a background job. */
export function* startBackground(shell: Shell, statement: Statement): Task<number> {
  const { command } = statement
  const isPiped = command.type === 'Pipeline' && command.prefixes.length === 0
  const nodes = isPiped ? command.commands : [command]
  const operators = isPiped ? command.operators : []
  const processes = startStages(shell, { nodes, operators, isBackground: true })
  const text = shell.source.text.slice(statement.pos, command.end)
  const job = shell.jobs.add(processes, text)
  shell.lastBackground = processes.at(-1)?.pid
  if (shell.isInteractive && !shell.onPrompt && shell.dialect === 'bash')
    yield* shell.printError(`[${job.number}] ${shell.lastBackground}\n`)
  return 0
}

/**
 * Bash's `coproc`: starts a background command with one pipe to its input and one from its output.
 */
export function startCoprocess(shell: Shell, node: Coproc): number {
  const name = node.name?.value ?? 'COPROC'
  const [fromChild, childOutput] = pipeStreams()
  const [childInput, toChild] = pipeStreams()
  const process = fork(shell, (child) => child.runNode(node.body), {
    streams: [
      [0, childInput],
      [1, childOutput],
    ],
  })
  shell.descriptors.set(63, fromChild)
  shell.descriptors.set(60, toChild)
  shell.variables.getOrCreate(name).value = new Map([
    ['0', '63'],
    ['1', '60'],
  ])
  shell.variables.getOrCreate(`${name}_PID`).value = String(process.pid)
  shell.jobs.add([process], shell.source.text.slice(node.pos, node.end))
  shell.lastBackground = process.pid
  return 0
}

function startStages(shell: Shell, { nodes, operators, isBackground }: Stages): UnixProcess[] {
  const processes: UnixProcess[] = []
  let previous: Stream | undefined
  let group: number | 'own' | undefined = shell.options.has('monitor') ? 'own' : undefined
  if (isBackground && !shell.options.has('monitor'))
    previous = new Stream({ input: noInput }).retain()
  try {
    for (const [position, node] of nodes.entries()) {
      const isLast = position === nodes.length - 1
      const [from, to] = isLast ? [] : pipeStreams()
      from?.retain()
      const streams: [number, Stream][] = []
      if (previous) streams.push([0, previous])
      if (to) streams.push([1, to])
      if (to && operators[position] === '|&') streams.push([2, to])
      const body = (child: Shell) => runStage(child, node)
      const process = fork(shell, body, { streams, group })
      processes.push(process)
      if (group === 'own') group = process.group
      previous?.release()
      previous = from
    }
  } finally {
    previous?.release()
  }
  return processes
}

function runStage(shell: Shell, node: Statement['command']): Task<number> {
  if (node.type === 'Subshell') return shell.run(node.body.commands)
  // The forked shell is the subshell, so that `$!` names the process that runs its commands.
  if (node.type === 'Redirected' && node.command.type === 'Subshell') {
    return withRedirects(shell, node.redirects, () => runStage(shell, node.command), true)
  }
  // A simple command can replace the subshell instead of running in a child of it.
  shell.isLast = node.type === 'Command'
  return shell.runNode(node)
}

const signalMessages: { readonly [signal: string]: string } = {
  HUP: 'Hangup',
  QUIT: 'Quit',
  ILL: 'Illegal instruction',
  ABRT: 'Aborted',
  BUS: 'Bus error',
  FPE: 'Floating point exception',
  KILL: 'Killed',
  USR1: 'User defined signal 1',
  SEGV: 'Segmentation fault',
  USR2: 'User defined signal 2',
  ALRM: 'Alarm clock',
  TERM: 'Terminated',
}

/** Prints the shell's message, such as `Killed`, for a command that a signal has terminated. */
export function* reportSignalExit(shell: Shell, process: UnixProcess, text: string): Task<void> {
  const { terminatedBy, pid } = process
  if (terminatedBy === 'INT' && shell.isInteractive) throw new Interrupted()
  const message = terminatedBy && signalMessages[terminatedBy]
  if (!message) return
  const isShort = shell.dialect !== 'bash' || shell.isInteractive || terminatedBy === 'TERM'
  if (isShort) yield* shell.printError(`${message}\n`)
  else yield* shell.reportError(`${String(pid).padStart(5)} ${message.padEnd(23)} ${text}`)
}
