import type { Task } from '../../../sim/task'
import { FunctionReturn, Interrupted, LoopControl, ShellError, ShellExit } from './control'
import type { Shell } from './shell'
import type { ShellSource } from './source'
import { formatSyntaxError, type ShellSyntaxError } from './syntax'

/**
 * The prefix of a shell's error messages, such as `sh: `, `sh: 1: cd: ` or `bash: line 1: cd: `.
 */
export function errorPrefix(shell: Shell, builtin?: string): string {
  const { dialect, name, isInteractive, mode, nestedName } = shell
  const command = builtin ?? (dialect === 'bash' ? undefined : nestedName)
  const commandPrefix = command === undefined ? '' : `${command}: `
  if (dialect === 'dash') return `${name}: ${shell.line}: ${commandPrefix}`
  if (dialect === 'bash') {
    const line = isInteractive ? '' : `line ${shell.line}: `
    return `${shell.source.path ?? name}: ${line}${commandPrefix}`
  }
  const showsLine = !isInteractive && (mode === 'file' || command !== undefined)
  const line = mode === 'text' && nestedName === undefined ? shell.line - 1 : shell.line
  return `${name}: ${commandPrefix}${showsLine ? `line ${line}: ` : ''}`
}

/**
 * Returns the exit code for an exception that ended a command, and prints its message if it is a
 * `ShellError`. Rethrows exceptions that are not the shell's own.
 */
export function* handleThrown(shell: Shell, thrown: unknown): Task<number> {
  if (thrown instanceof ShellError) {
    const prefix = thrown.prefix ?? errorPrefix(shell, thrown.builtin)
    yield* shell.printError(`${prefix}${thrown.text}\n`)
    return thrown.code
  }
  if (thrown instanceof ShellExit || thrown instanceof FunctionReturn) return thrown.code
  if (thrown instanceof LoopControl) return 0
  if (thrown instanceof Interrupted) return 130
  throw thrown
}

export function* reportSyntaxError(
  shell: Shell,
  source: ShellSource,
  error: ShellSyntaxError,
): Task<void> {
  const { dialect, isInteractive, mode, nestedName } = shell
  const { token, quote } = error
  const isBash = dialect === 'bash'
  const isAtEnd = token === undefined && (quote === undefined || !isBash)
  const isReportedAtEnd = isAtEnd || (token === 'newline' && !isBash)
  const isReportedInPlace = quote === '(' || quote === '}'
  shell.position = isReportedAtEnd && !isReportedInPlace ? source.text.length : error.position
  const text = formatSyntaxError(dialect, error)
  if (!isBash) {
    yield* shell.reportError(text)
    return
  }
  const isText = mode === 'text' && nestedName === undefined
  const isCutOff = isText && token === undefined && quote === undefined
  const where = nestedName ? `${nestedName}: ` : isText ? '-c: ' : ''
  const line = isInteractive ? '' : `${where}line ${shell.line + (isCutOff ? 1 : 0)}: `
  const start = `${source.path ?? shell.name}: ${line}`
  yield* shell.printError(`${start}${text}\n`)
  if (token === undefined || isInteractive) return
  const lineStart = source.text.lastIndexOf('\n', shell.position - 1) + 1
  yield* shell.printError(`${start}\`${source.text.slice(lineStart).split('\n')[0]}'\n`)
}
