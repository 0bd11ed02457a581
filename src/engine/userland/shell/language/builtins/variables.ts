// The builtins for variables: `export`, `readonly`, `declare`, `local`, `unset` and `let`.
import type { Task } from '../../../../sim/task'
import { evaluate } from '../arithmetic'
import { ShellError } from '../control'
import { quoteForShell } from '../quoting'
import type { Shell } from '../shell'
import { elementsOf, type Variable } from '../variables'
import type { Applet } from './applet'
import { type Builtin, failWith, parseBuiltinFlags } from './builtin'

const nameOnly = /^[A-Za-z_]\w*$/

/** Parses an operand of the form `name=value`, `name+=value` or `name`. */
function parseAssignment(word: string) {
  const [, name = word, sign, value] = /^([^=+]*)(\+?=)([\s\S]*)$/.exec(word) ?? []
  return { name, value: sign === undefined ? undefined : value, isAdded: sign === '+=' }
}

/** Reports an invalid variable name. In dash and ash, the error ends the script. */
function* reportInvalidName(shell: Shell, process: Applet, word: string): Task<number> {
  const command = process.args[0] as string
  if (shell.dialect === 'bash') return yield* failWith(shell, process, ['badName', word, 1])
  throw new ShellError(`${parseAssignment(word).name}: bad variable name`, 2, false, command)
}

function attributeBuiltin(attribute: 'isExported' | 'isReadOnly', letter: string): Builtin {
  return function* (shell, process) {
    const { letters, operands } = parseBuiltinFlags(process.args.slice(1))
    const illegalOption = shell.dialect === 'dash' && [...letters].find((letter) => letter !== 'p')
    if (illegalOption)
      throw new ShellError(`Illegal option -${illegalOption}`, 2, false, process.args[0])
    if (operands.length === 0 && !letters.has('f')) {
      const command = shell.dialect === 'bash' ? `declare -${letter}` : (process.args[0] as string)
      for (const name of shell.variables.names()) {
        const variable = shell.variables.find(name) as Variable
        if (variable[attribute])
          yield* process.print(`${command} ${formatAssignment(shell, name, variable)}\n`)
      }
      return 0
    }
    let code = 0
    for (const word of operands) {
      const { name, value, isAdded: isAppend } = parseAssignment(word)
      if (letters.has('f')) {
        const text = shell.functions.get(word)?.text
        if (text === undefined || attribute !== 'isExported') continue
        const exported = { value: `() ${text}`, isExported: !letters.has('n') }
        Object.assign(shell.variables.getOrCreate(`BASH_FUNC_${word}%%`), exported)
      } else if (!nameOnly.test(name)) code = yield* reportInvalidName(shell, process, word)
      else {
        if (value !== undefined) shell.assign(name, undefined, value, isAppend)
        shell.variables.getOrCreate(name)[attribute] = !letters.has('n')
      }
    }
    return code
  }
}

/** Formats a variable as the assignment that would recreate it. */
function formatAssignment(shell: Shell, name: string, variable: Variable): string {
  const { value } = variable
  const quoted = (text: string) =>
    shell.dialect === 'bash' ? doubleQuoted(text) : quoteForShell(shell.dialect, text, true)
  if (value === undefined) return name
  if (typeof value === 'string') return `${name}=${quoted(value)}`
  const elements = elementsOf(variable).map(([key, cell]) => `[${key}]=${quoted(cell)}`)
  return `${name}=(${elements.join(' ')}${variable.isAssociative ? ' ' : ''})`
}

function doubleQuoted(text: string): string {
  const quoted = quoteForShell('bash', text, true)
  return quoted.startsWith('$') ? quoted : `"${text.replace(/["\\$`]/g, '\\$&')}"`
}

const attributes: readonly (readonly [letter: string, has: (variable: Variable) => unknown])[] = [
  ['a', ({ value, isAssociative }) => value instanceof Map && !isAssociative],
  ['A', ({ isAssociative }) => isAssociative],
  ['i', ({ isInteger }) => isInteger],
  ['l', ({ letterCase }) => letterCase === 'lower'],
  ['r', ({ isReadOnly }) => isReadOnly],
  ['u', ({ letterCase }) => letterCase === 'upper'],
  ['x', ({ isExported }) => isExported],
]

function* print(shell: Shell, process: Applet, names: readonly string[]): Task<number> {
  let code = 0
  for (const name of names) {
    const variable = shell.variables.find(name)
    if (!variable) {
      yield* shell.reportError(`${name}: not found`, process.args[0])
      code = 1
      continue
    }
    const flags = attributes.filter(([, has]) => has(variable)).map(([letter]) => letter)
    const assignment = formatAssignment(shell, name, variable)
    yield* process.print(`declare -${flags.join('') || '-'} ${assignment}\n`)
  }
  return code
}

/** The implementation of `declare`, `typeset` and `local`. */
function* declare(...[shell, process]: Parameters<Builtin>): Task<number> {
  const words = process.args.slice(1)
  const isUnset = words[0]?.startsWith('+') ?? false
  const { letters, operands } = parseBuiltinFlags(
    isUnset ? [`-${words[0]?.slice(1)}`, ...words.slice(1)] : words,
  )
  const { variables } = shell
  if (letters.has('f') || letters.has('F')) {
    for (const name of operands.length > 0 ? operands : [...shell.functions.keys()].sort()) {
      const definition = shell.functions.get(name)
      if (!definition) return 1
      const text = letters.has('F') ? `declare -f ${name}` : `${name} () \n${definition.text}`
      yield* process.print(`${text}\n`)
    }
    return 0
  }
  if (letters.has('p') || operands.length === 0) {
    return yield* print(shell, process, operands.length > 0 ? operands : variables.names())
  }
  let code = 0
  for (const word of operands) {
    const { name, value, isAdded: isAppend } = parseAssignment(word)
    if (!nameOnly.test(name)) {
      code = yield* reportInvalidName(shell, process, word)
      continue
    }
    if (variables.isInFunction && !letters.has('g')) {
      // In dash, a local variable starts with the value of the variable that it shadows.
      variables.declareLocal(name, shell.dialect === 'dash')
    }
    const variable = variables.getOrCreate(name)
    if (letters.has('A')) variable.isAssociative = true
    if ((letters.has('A') || letters.has('a')) && !(variable.value instanceof Map)) {
      variable.value = new Map(variable.value === undefined ? [] : [['0', variable.value]])
    }
    if (letters.has('i')) variable.isInteger = !isUnset
    if (letters.has('l')) variable.letterCase = 'lower'
    if (letters.has('u')) variable.letterCase = 'upper'
    if (value !== undefined) shell.assign(name, undefined, value, isAppend)
    if (letters.has('x')) variable.isExported = !isUnset
    if (letters.has('r')) variable.isReadOnly = true
  }
  return code
}

export const variables: { readonly [name: string]: Builtin } = {
  export: attributeBuiltin('isExported', 'x'),
  readonly: attributeBuiltin('isReadOnly', 'r'),
  declare,
  typeset: declare,

  *local(shell, process) {
    if (shell.variables.isInFunction) return yield* declare(shell, process)
    const error = shell.newError('notInFunction', '', 2)
    if (shell.dialect !== 'bash') throw new ShellError(error.text, 2, false, 'local')
    yield* shell.reportError(error.text, 'local')
    return 1
  },

  *unset(shell, process) {
    const { letters, operands } = parseBuiltinFlags(process.args.slice(1))
    let code = 0
    for (const word of operands) {
      const [, array, key] = /^([A-Za-z_]\w*)\[(.+)\]$/.exec(word) ?? []
      const name = shell.dialect === 'bash' ? (array ?? word) : word
      if (letters.has('f')) {
        shell.functions.delete(name)
        continue
      }
      if (!nameOnly.test(name) && shell.dialect !== 'bash') {
        code = yield* reportInvalidName(shell, process, word)
        continue
      }
      const variable = shell.variables.find(name)
      if (variable?.isReadOnly) {
        const text =
          shell.dialect === 'bash'
            ? `${name}: cannot unset: readonly variable`
            : `${name}: is read only`
        if (shell.dialect !== 'bash') throw new ShellError(text, 2, false, 'unset')
        yield* shell.reportError(text, 'unset')
        code = 1
      } else if (key !== undefined && variable?.value instanceof Map) {
        variable.value.delete(variable.isAssociative ? key : String(evaluate(shell, key)))
      } else if (!variable && shell.dialect === 'bash' && !letters.has('v'))
        shell.functions.delete(name)
      else shell.variables.remove(name)
    }
    return code
  },

  *let(shell, process) {
    const words = process.args.slice(1)
    if (words.length === 0) {
      yield* shell.reportError('expression expected', 'let')
      return shell.dialect === 'bash' ? 1 : 2
    }
    let value = 0n
    for (const word of words) value = yield* shell.calculate(word)
    return value === 0n ? 1 : 0
  },
}
