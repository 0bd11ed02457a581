import type { Task } from '../../../../sim/task'
import type { ShellMessage } from '../messages'
import type { Shell } from '../shell'
import type { Applet } from './applet'

/** A shell builtin command. Returns its exit code. */
export type Builtin = (shell: Shell, process: Applet) => Task<number>

/**
 * Prints one of the shell's standard error messages with the builtin's name, and returns the given
 * exit code.
 */
export function* failWith(
  shell: Shell,
  process: Applet,
  [message, subject, code]: readonly [message: ShellMessage, subject: string, code: number],
): Task<number> {
  yield* shell.reportError(shell.newError(message, subject, code).text, process.args[0])
  return code
}

/**
 * Splits a builtin's arguments into the option letters before the first operand, and the operands.
 */
export function parseBuiltinFlags(words: readonly string[]) {
  const letters = new Set<string>()
  let index = 0
  for (; index < words.length; index++) {
    const word = words[index] as string
    if (word === '--') {
      index++
      break
    }
    if (!/^-[A-Za-z]/.test(word)) break
    for (const letter of word.slice(1)) letters.add(letter)
  }
  return { letters, operands: words.slice(index) }
}
