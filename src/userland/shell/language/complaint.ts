import type { Task } from '../../../sim/task'
import { Fault, Interrupted, Leave, LeaveFunction, LeaveLoop } from './control'
import type { Shell } from './shell'
import type { Source } from './source'
import { type SyntaxFault, syntaxWords } from './syntax'

/**
 * The prefix of a shell's error messages, such as `sh: `, `sh: 1: cd: ` or `bash: line 1: cd: `.
 */
export function prefixOf(shell: Shell, builtin?: string): string {
  const { dialect, name, isInteractive, mode, running } = shell
  const speaker = builtin ?? (dialect === 'bash' ? undefined : running)
  const own = speaker === undefined ? '' : `${speaker}: `
  if (dialect === 'dash') return `${name}: ${shell.line}: ${own}`
  if (dialect === 'bash') {
    const line = isInteractive ? '' : `line ${shell.line}: `
    return `${shell.source.path ?? name}: ${line}${own}`
  }
  const isCounted = !isInteractive && (mode === 'file' || speaker !== undefined)
  const line = mode === 'text' && running === undefined ? shell.line - 1 : shell.line
  return `${name}: ${own}${isCounted ? `line ${line}: ` : ''}`
}

/**
 * Returns the exit code for an exception that ended a command, and prints its message if it is a
 * `ShellError`. Rethrows exceptions that are not the shell's own.
 */
export function* codeOf(shell: Shell, thrown: unknown): Task<number> {
  if (thrown instanceof Fault) {
    const speaker = thrown.speaker ?? prefixOf(shell, thrown.builtin)
    yield* shell.printError(`${speaker}${thrown.text}\n`)
    return thrown.code
  }
  if (thrown instanceof Leave || thrown instanceof LeaveFunction) return thrown.code
  if (thrown instanceof LeaveLoop) return 0
  if (thrown instanceof Interrupted) return 130
  throw thrown
}

export function* complainOfSyntax(shell: Shell, source: Source, fault: SyntaxFault): Task<void> {
  const { dialect, isInteractive, mode, running } = shell
  const { token, quote } = fault
  const isBash = dialect === 'bash'
  const isAtEnd = token === undefined && (quote === undefined || !isBash)
  const isLater = isAtEnd || (token === 'newline' && !isBash)
  const isHere = quote === '(' || quote === '}'
  shell.position = isLater && !isHere ? source.text.length : fault.position
  const text = syntaxWords(dialect, fault)
  if (!isBash) {
    yield* shell.complain(text)
    return
  }
  const isText = mode === 'text' && running === undefined
  const isCutOff = isText && token === undefined && quote === undefined
  const where = running ? `${running}: ` : isText ? '-c: ' : ''
  const line = isInteractive ? '' : `${where}line ${shell.line + (isCutOff ? 1 : 0)}: `
  const start = `${source.path ?? shell.name}: ${line}`
  yield* shell.printError(`${start}${text}\n`)
  if (token === undefined || isInteractive) return
  const begin = source.text.lastIndexOf('\n', shell.position - 1) + 1
  yield* shell.printError(`${start}\`${source.text.slice(begin).split('\n')[0]}'\n`)
}
