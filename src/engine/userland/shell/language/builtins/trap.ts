import { reportUnsimulated } from '../../options'
import { type Signal, signalNamed, signalNumbers } from '../../signals'
import { quoteForShell } from '../quoting'
import type { Shell } from '../shell'
import type { Builtin } from './builtin'

function conditionNamed(shell: Shell, text: string): string | undefined {
  const name = text.toUpperCase()
  if (name === '0' || name === 'EXIT') return 'EXIT'
  if (name === 'ERR' && shell.dialect !== 'dash') return 'ERR'
  if (/^(DEBUG|RETURN)$/.test(name) && shell.dialect === 'bash') return name
  if (name.startsWith('SIG') && shell.dialect === 'dash') return undefined
  return signalNamed(name)
}

export const trap: { readonly [name: string]: Builtin } = {
  *trap(shell, process) {
    const words = process.args.slice(1)
    if (words[0] === '--') words.shift()
    if (words.length === 0 || words[0] === '-p') {
      for (const [name, action] of shell.traps.all) {
        const isSignal = name in signalNumbers && shell.dialect === 'bash'
        const quoted = quoteForShell(shell.dialect, action, true)
        yield* process.print(`trap -- ${quoted} ${isSignal ? 'SIG' : ''}${name}\n`)
      }
      return 0
    }
    if (words[0] === '-l') {
      const names = Object.keys(signalNumbers) as Signal[]
      yield* process.print(
        `${names.map((name) => `${signalNumbers[name]}) SIG${name}`).join('\t')}\n`,
      )
      return 0
    }
    // If the first operand is a number or the only operand, `trap` resets the listed conditions.
    const [first = '', ...others] = words
    const isReset = first === '-' || others.length === 0 || /^\d+$/.test(first)
    const conditions = first === '-' || !isReset ? others : words
    let code = 0
    for (const word of conditions) {
      const name = conditionNamed(shell, word)
      if (!isReset && (name === 'DEBUG' || name === 'RETURN'))
        yield* reportUnsimulated(process, [name], 'trap')
      if (name) shell.traps.set(name, isReset ? undefined : first)
      else {
        if (shell.dialect === 'dash') yield* shell.printError(`trap: ${word}: bad trap\n`)
        else yield* shell.reportError(`${word}: invalid signal specification`, 'trap')
        code = 1
      }
    }
    return code
  },
}
