import { type Task, wait } from '../../../sim/task'
import { findExecutable } from '../execute'
import type { Program, Style } from '../process'
import { Fault } from './control'
import { inForeground, start } from './fork'
import { pathOf } from './lookup'
import { reportEnd } from './pipeline'
import type { Shell } from './shell'

/**
 * An external program with its arguments, resolved from a command that is not a function or
 * builtin.
 */
interface Image {
  readonly program: Program
  readonly args: readonly string[]
  readonly style: Style
}

export interface HowToRun {
  /** Whether this is the shell's last command, so that the program can replace the shell. */
  readonly isLast?: boolean
  /** The command as it was written, for the message about a fatal signal. */
  readonly text?: string
}

/**
 * Resolves a command to an external program, or returns the error that explains why it cannot run.
 */
export function imageOf(shell: Shell, words: readonly string[]): Image | Fault {
  const [name = ''] = words
  const variables = new Map<string, string>()
  // If PATH is unset, no command is found by its bare name.
  variables.set('PATH', shell.variables.text('PATH') ?? '/dev/null')
  const found = findExecutable(shell.process.computer, shell.files, variables, words)
  if (found.ok) return found.value
  if (found.why === 'Exec format error') {
    const script = pathOf(shell, name)
    const content = script === undefined ? undefined : shell.files.read(script)
    // A text file without `#!` runs as a shell script.
    const program = shell.process.computer.program(shell.dialect === 'bash' ? 'bash' : 'sh')
    if (program && script && content?.ok && !content.value.slice(0, 80).includes('\0')) {
      const { style } = shell.process
      return { program, args: [shell.name, script, ...words.slice(1)], style }
    }
    return new Fault(`${name}: ${found.why}`, 126)
  }
  if (found.why === 'Is a directory') return shell.fault('isFolder', name, 126)
  if (found.code === 126) return new Fault(`${name}: ${found.why}`, 126)
  return shell.fault(name.includes('/') ? 'noSuchProgram' : 'notFound', name, 127)
}

export function* runProgram(shell: Shell, words: readonly string[], how: HowToRun): Task<number> {
  const image = imageOf(shell, words)
  if (image instanceof Fault) {
    yield* shell.complain(image.text)
    return image.code
  }
  if (how.isLast) return yield* become(shell, image)
  const process = start(shell, image)
  yield* inForeground(shell, process.group, () => wait(process.exited))
  yield* reportEnd(shell, process, how.text ?? words.join(' '))
  return process.exited.value ?? 0
}

/** Replaces the shell with a program, as `exec` does. */
export function become(shell: Shell, image: Image): Task<number> {
  const { process } = shell
  // The program inherits the shell's file descriptors, which stay open until it exits.
  const held = shell.descriptors.copy()
  process.computer.processes.find(process.pid)?.exited.onDone(() => held.releaseAll())
  return process.become({
    ...image,
    variables: shell.variables.exported(),
    files: shell.files,
    ...held.standard(),
  })
}
