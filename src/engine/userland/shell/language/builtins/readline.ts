// The builtins of bash's line editing: completion and history.

import { refusedGap } from '../../../../std/gap'
import { reportGap } from '../../options'
import { emptyHistory } from '../history'
import { quoteForShell } from '../quoting'
import { type Builtin, failWith } from './builtin'

/** The options of `complete` that take the next argument as their value. */
const withValue = /^-[oAGWFCXPS]$/

/**
 * Bash's `complete` builtin, which here only stores and lists completion specifications, so that
 * completion scripts can be sourced. Tab completion itself is done by the code that reads the keys.
 */
export const completion: { readonly [name: string]: Builtin } = {
  *complete(shell, process) {
    const words = process.args.slice(1)
    const options: string[] = []
    while (/^-./.test(words[0] ?? '')) {
      const option = words.shift() as string
      if (option === '--') break
      options.push(option)
      const value = withValue.test(option) ? words.shift() : undefined
      if (value !== undefined) options.push(quoteForShell(shell.dialect, value, false))
    }
    const { completions } = shell
    if (options.includes('-r')) {
      if (words.length === 0) completions.clear()
      for (const name of words) completions.delete(name)
      return 0
    }
    if (options.length > 0 && !options.includes('-p')) {
      for (const name of words) completions.set(name, options.join(' '))
      return 0
    }
    let code = 0
    for (const name of words.length > 0 ? words : completions.keys()) {
      const spec = completions.get(name)
      if (spec !== undefined) yield* process.print(`complete ${spec} ${name}\n`)
      else {
        yield* shell.reportError(`${name}: no completion specification`, 'complete')
        code = 1
      }
    }
    return code
  },
}

/** Bash's `history [N]` and `history -c`. */
export const history: Builtin = function* (shell, process) {
  const [, word] = process.args
  if (word === '-c') {
    shell.history = emptyHistory
    return 0
  }
  if (word?.startsWith('-')) {
    yield* reportGap(
      process,
      refusedGap('option', word, `${word} is not simulated: use "history [N]" or -c`),
    )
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
