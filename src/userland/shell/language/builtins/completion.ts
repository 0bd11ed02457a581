import { quoteForShell } from '../quoting'
import type { Builtin } from './builtin'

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
