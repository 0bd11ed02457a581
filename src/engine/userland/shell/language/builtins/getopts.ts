import type { Builtin } from './builtin'

export const getopts: { readonly [name: string]: Builtin } = {
  /** The `getopts` builtin: parses one option per call, and keeps the position in OPTIND. */
  *getopts(shell, process) {
    const [, optstring = '', name, ...args] = process.args
    if (name === undefined) {
      yield* shell.printError('Usage: getopts optstring var [arg]\n')
      return 2
    }
    const words = args.length > 0 ? args : shell.parameters
    const isQuiet = optstring.startsWith(':')
    let index = Number(shell.variables.text('OPTIND') ?? 1)
    if (index !== shell.optionIndex) shell.optionOffset = 0
    const finish = (letter: string, argument: string | undefined, code: number) => {
      shell.optionIndex = index
      shell.assign('OPTIND', undefined, String(index))
      shell.assign(name, undefined, letter)
      if (argument === undefined) shell.variables.remove('OPTARG')
      else shell.assign('OPTARG', undefined, argument)
      return code
    }
    const word = words[index - 1]
    if (shell.optionOffset === 0) {
      if (word === undefined || !/^-./.test(word)) return finish('?', undefined, 1)
      if (word === '--') {
        index++
        return finish('?', undefined, 1)
      }
      shell.optionOffset = 1
    }
    const letter = (word as string)[shell.optionOffset++] as string
    const rest = (word as string).slice(shell.optionOffset)
    const specIndex = letter === ':' ? -1 : optstring.indexOf(letter)
    const takesArgument = specIndex >= 0 && optstring[specIndex + 1] === ':'
    if (rest === '' || takesArgument) {
      index++
      shell.optionOffset = 0
    }
    const isBash = shell.dialect === 'bash'
    if (specIndex < 0) {
      if (isQuiet) return finish('?', letter, 0)
      const text = isBash
        ? `${shell.name}: illegal option -- ${letter}`
        : `Illegal option -${letter}`
      yield* shell.printError(`${text}\n`)
      return finish('?', undefined, 0)
    }
    if (!takesArgument) return finish(letter, isBash ? undefined : '', 0)
    const argument = rest !== '' ? rest : words[index++ - 1]
    if (argument !== undefined) return finish(letter, argument, 0)
    index--
    if (isQuiet) return finish(':', letter, 0)
    const text = isBash
      ? `${shell.name}: option requires an argument -- ${letter}`
      : `No arg for -${letter} option`
    yield* shell.printError(`${text}\n`)
    return finish('?', undefined, 0)
  },
}
