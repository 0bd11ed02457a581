import type { Task } from '../../../sim/task'
import type { Process, ProcessImage } from '../process'
import type { ProcessStartOptions } from '../process-table'
import type { UnixProcess } from '../running-process'
import type { Descriptors, Stream } from './descriptors'
import { handleThrown } from './errors'
import type { Shell } from './shell'

export type SubshellBody = (shell: Shell) => Task<number>

interface ForkOptions {
  /** The file descriptors that the child gets instead of the shell's. */
  readonly streams?: readonly (readonly [number, Stream])[]
  /** The child's process group, or `own` for a new one. Defaults to the shell's group. */
  readonly group?: number | 'own' | undefined
}

/** Forks a subshell: a process that runs `body` with a copy of the shell's state. */
export function fork(
  shell: Shell,
  body: SubshellBody,
  { streams = [], group }: ForkOptions = {},
): UnixProcess {
  const child = shell.copy()
  for (const [number, stream] of streams) child.descriptors.set(number, stream)
  const { args, variables, style } = shell.process
  const program = (process: Process) => runToExit(child, process, body)
  const childGroup = group ?? groupOf(shell)
  return spawnChild(shell, child.descriptors, {
    program,
    args,
    variables,
    style,
    isFork: true,
    ...(childGroup === 'own' ? {} : { group: childGroup }),
  })
}

/** Starts a program with the shell's file descriptors and exported variables. */
export function startProgram(
  shell: Shell,
  image: Pick<ProcessImage, 'program' | 'args' | 'style'>,
): UnixProcess {
  const isJob = shell.options.has('monitor')
  return spawnChild(shell, shell.descriptors.copy(), {
    ...image,
    variables: shell.variables.exported(),
    ...(isJob ? {} : { group: groupOf(shell) }),
  })
}

function groupOf({ process }: Shell): number | undefined {
  return process.computer.processes.find(process.pid)?.group
}

type Image = Pick<
  ProcessStartOptions,
  'program' | 'args' | 'variables' | 'style' | 'group' | 'isFork'
>

function spawnChild(shell: Shell, descriptors: Descriptors, image: Image): UnixProcess {
  const { computer, pid, files, terminal } = shell.process
  const { processes } = computer
  const { group } = image
  const isBlocked = !shell.isInteractive && group !== undefined && processes.isForkBlocked(group)
  const child: ProcessStartOptions = {
    ...image,
    ...descriptors.standard(),
    files: files.copy(),
    parent: pid,
    ignored: processes.find(pid)?.ignored,
    terminal,
  }
  const started = isBlocked ? undefined : processes.start(child)
  if (!started) {
    descriptors.releaseAll()
    throw shell.newError('noFork', '', 2)
  }
  started.exited.onDone(() => descriptors.releaseAll())
  return started
}

/** Makes a process group the terminal's foreground group while the task runs, like `tcsetpgrp`. */
export function* inForeground(
  { process: { terminal }, options }: Shell,
  group: number,
  task: () => Task<number>,
): Task<number> {
  if (!terminal || !options.has('monitor')) return yield* task()
  const before = terminal.foreground
  terminal.foreground = group
  try {
    return yield* task()
  } finally {
    terminal.foreground = before
  }
}

/**
 * Runs `body` as the main task of a shell, then the EXIT trap, however the body ends. Returns the
 * shell's exit code.
 */
export function* runToExit(shell: Shell, process: Process, body: SubshellBody): Task<number> {
  shell.process = process
  let code: number
  try {
    code = yield* body(shell)
  } catch (thrown) {
    code = yield* handleThrown(shell, thrown)
  }
  try {
    return yield* shell.traps.runExitTrap(code)
  } catch (thrown) {
    return yield* handleThrown(shell, thrown)
  }
}
