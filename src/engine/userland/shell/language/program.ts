import { type Task, wait } from '../../../sim/task'
import { recordError, refusedGap } from '../../../std/gap'
import { programIn } from '../../files/node'
import { findExecutable, findInstalled } from '../execute'
import type { Program, Style } from '../process'
import { ShellError } from './control'
import { inForeground, startProgram } from './fork'
import { findCommandPath } from './lookup'
import { reportSignalExit } from './pipeline'
import type { Shell } from './shell'

/**
 * An external program with its arguments, resolved from a command that is not a function or
 * builtin.
 */
interface ExternalCommand {
  readonly program: Program
  readonly args: readonly string[]
  readonly style: Style
}

export interface RunProgramOptions {
  /** Whether this is the shell's last command, so that the program can replace the shell. */
  readonly isLast?: boolean
  /** The command's source text, which the shell prints if a signal kills the program. */
  readonly text?: string
}

/** The builtins and keywords of bash that dash lacks. */
const bashWords: ReadonlySet<string> = new Set(
  `[[ ]] bind builtin caller compgen complete compopt coproc declare dirs disown enable function help
  history let logout mapfile popd pushd readarray select shopt source suspend time typeset`.split(
    /\s+/,
  ),
)

/** Whether a command was written for bash, so that it isn't guessed to be one of the image's. */
function isBashism({ dialect, isArithmetic, process }: Shell, name: string): boolean {
  if (dialect === 'bash' || !process.computer.fallback?.isShellKnown) return false
  return isArithmetic || bashWords.has(name)
}

/**
 * Resolves a command to an external program, or returns the error that explains why it cannot run.
 */
export function resolveExternal(
  shell: Shell,
  words: readonly string[],
): ExternalCommand | ShellError {
  const [name = ''] = words
  const variables = new Map<string, string>()
  // If PATH is unset, no command is found by its bare name.
  variables.set('PATH', shell.variables.text('PATH') ?? '/dev/null')
  const find = isBashism(shell, name) ? findInstalled : findExecutable
  const found = find(shell.process.computer, shell.files, variables, words)
  if (found.ok) return found.value
  if (found.why === 'Exec format error') {
    const script = findCommandPath(shell, name)
    const content = script === undefined ? undefined : shell.files.read(script)
    // A text file without `#!` runs as a shell script.
    const program = shell.process.computer.program(shell.dialect === 'bash' ? 'bash' : 'sh')
    if (program && script && content?.ok && !content.value.slice(0, 80).includes('\0')) {
      const { style } = shell.process
      return { program, args: [shell.name, script, ...words.slice(1)], style }
    }
    const isUnsimulated = content?.ok && programIn(content.value) !== undefined
    const why = isUnsimulated
      ? refusedGap('program', name, "Kubarium doesn't simulate this program")
      : found.why
    return new ShellError(`${name}: ${recordError(shell.process.computer, why)}`, 126)
  }
  if (found.why === 'Is a directory') return shell.newError('isFolder', name, 126)
  if (found.code === 126) return new ShellError(`${name}: ${found.why}`, 126)
  if (found.badScript && shell.dialect === 'bash')
    return new ShellError(`${found.badScript.path}: cannot execute: required file not found`, 127)
  if (shell.dialect === 'bash' && /^(bind|caller|compgen|compopt|enable|fc|suspend)$/.test(name))
    return new ShellError(shell.process.computer.recordGap(refusedGap('program', name)), 127)
  const advice = shell.process.computer.adviceForMissing?.(name)
  if (advice !== undefined) return new ShellError(advice, 127)
  return shell.newError(name.includes('/') ? 'noSuchProgram' : 'notFound', name, 127)
}

export function* runProgram(
  shell: Shell,
  words: readonly string[],
  options: RunProgramOptions,
): Task<number> {
  const image = resolveExternal(shell, words)
  if (image instanceof ShellError) {
    yield* shell.reportError(image.text)
    return image.code
  }
  if (options.isLast) return yield* replaceShell(shell, image)
  const process = startProgram(shell, image)
  yield* inForeground(shell, process.group, () => wait(process.exited))
  yield* reportSignalExit(shell, process, options.text ?? words.join(' '))
  return process.exited.value ?? 0
}

/** Replaces the shell with a program, as `exec` does. */
export function replaceShell(shell: Shell, image: ExternalCommand): Task<number> {
  const { process } = shell
  // The program inherits the shell's file descriptors, which stay open until it exits.
  const inherited = shell.descriptors.copy()
  process.computer.processes.find(process.pid)?.exited.onDone(() => inherited.releaseAll())
  return process.exec({
    ...image,
    variables: shell.variables.exported(),
    files: shell.files,
    ...inherited.standard(),
  })
}
