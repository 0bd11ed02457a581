import { emptyHistory } from '../history'
import { type Builtin, failWith } from './builtin'

/** Bash's `history [N]` and `history -c`. */
export const history: Builtin = function* (shell, process) {
  const [, word] = process.args
  if (word === '-c') {
    shell.history = emptyHistory
    return 0
  }
  if (word?.startsWith('-')) {
    yield* shell.reportError(`${word} is not simulated: use "history [N]" or -c`, 'history')
    return 2
  }
  if (word !== undefined && !/^\d+$/.test(word))
    return yield* failWith(shell, process, ['badNumber', word, 1])
  const { commands, firstNumber } = shell.history
  const lines = commands.map(
    (command, index) => `${String(firstNumber + index).padStart(5)}  ${command}\n`,
  )
  const skipped = word === undefined ? 0 : Math.max(0, lines.length - Number(word))
  yield* process.print(lines.slice(skipped).join(''))
  return 0
}
