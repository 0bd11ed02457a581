// The builtins that resolve or define command names: `type`, `command`, `builtin`, `hash`, `alias`
// and `unalias`.
import type { Task } from '../../../../sim/task'
import { findCommandPath, keywords } from '../lookup'
import { quoteForShell } from '../quoting'
import type { Shell } from '../shell'
import type { Applet } from './applet'
import { type Builtin, parseBuiltinFlags } from './builtin'

/**
 * Resolves a command name to its first match: an alias, keyword, function, builtin or file.
 * Undefined if nothing matches.
 */
function resolveName(shell: Shell, name: string) {
  const alias = shell.aliases.get(name)
  if (alias) return { kind: 'alias', text: alias.text } as const
  if (keywords.has(name)) return { kind: 'keyword', text: name } as const
  if (shell.functions.has(name)) return { kind: 'function', text: name } as const
  if (shell.hasBuiltin(name)) return { kind: 'builtin', text: name } as const
  const path = findCommandPath(shell, name) ?? shell.process.computer.fallback?.guessPath(name)
  if (path === undefined) shell.process.computer.noteFailedLookup?.(name)
  return path === undefined ? undefined : ({ kind: 'file', text: path } as const)
}

function* describeName(shell: Shell, process: Applet, name: string): Task<boolean> {
  const found = resolveName(shell, name)
  const { dialect } = shell
  if (!found) {
    if (dialect === 'bash') yield* shell.reportError(`${name}: not found`, process.args[0])
    else yield* process.print(`${name}: not found\n`)
    return false
  }
  const { kind, text } = found
  if (kind === 'alias') {
    const description = dialect === 'bash' ? `is aliased to \`${text}'` : `is an alias for ${text}`
    yield* process.print(`${name} ${description}\n`)
  } else if (kind === 'function') {
    yield* process.print(`${name} is a ${dialect === 'dash' ? 'shell ' : ''}function\n`)
    if (dialect === 'bash') {
      yield* process.print(`${name} () \n${shell.functions.get(name)?.text}\n`)
    }
  } else if (kind === 'file') yield* process.print(`${name} is ${text}\n`)
  else yield* process.print(`${name} is a shell ${kind}\n`)
  return true
}

export const names: { readonly [name: string]: Builtin } = {
  *type(shell, process) {
    const isDash = shell.dialect === 'dash'
    const { letters, operands } = parseBuiltinFlags(process.args.slice(1))
    let code = 0
    for (const name of isDash ? process.args.slice(1) : operands) {
      const found = resolveName(shell, name)
      if (!isDash && (letters.has('t') || letters.has('p') || letters.has('P'))) {
        if (!found) code = 1
        else if (shell.dialect === 'ash') yield* process.print(`${found.text}\n`)
        else if (letters.has('t')) yield* process.print(`${found.kind}\n`)
        else if (found.kind === 'file') yield* process.print(`${found.text}\n`)
      } else if (!(yield* describeName(shell, process, name)))
        code = shell.dialect === 'bash' ? 1 : 127
    }
    return code
  },

  *command(shell, process) {
    const { letters, operands } = optionsOf(process.args.slice(1))
    const [first] = operands
    if (first === undefined) return 0
    if (!letters.has('v') && !letters.has('V')) return yield* shell.runWords(operands)
    // `command -v` succeeds if at least one name is found.
    let code = shell.dialect === 'bash' ? 1 : 127
    for (const name of shell.dialect === 'bash' ? operands : [first]) {
      const found = resolveName(shell, name)
      if (found) code = 0
      if (letters.has('V')) {
        yield* describeName(shell, process, name)
      } else if (!found) continue
      else if (found.kind === 'alias') {
        yield* process.print(`alias ${name}=${quoteForShell(shell.dialect, found.text, true)}\n`)
      } else yield* process.print(`${found.kind === 'file' ? found.text : name}\n`)
    }
    return code
  },

  *builtin(shell, process) {
    const [, name = ''] = process.args
    if (name === '') return 0
    if (shell.hasBuiltin(name)) return yield* shell.runWords(process.args.slice(1))
    yield* shell.reportError(`${name}: not a shell builtin`, 'builtin')
    return 1
  },

  *hash(shell, process) {
    const { operands } = parseBuiltinFlags(process.args.slice(1))
    let code = 0
    if (operands.length === 0 && shell.dialect === 'bash') {
      yield* process.print('hash: hash table empty\n')
    }
    for (const name of operands) {
      if (findCommandPath(shell, name) !== undefined || shell.hasBuiltin(name)) continue
      shell.process.computer.noteFailedLookup?.(name)
      yield* shell.reportError(`${name}: not found`, 'hash')
      code = 1
    }
    return code
  },

  *alias(shell, process) {
    const isBash = shell.dialect === 'bash'
    const words = process.args.slice(1)
    const show = (name: string, text: string) =>
      process.print(
        `${isBash ? 'alias ' : ''}${name}=${quoteForShell(shell.dialect, text, true)}\n`,
      )
    if (words.length === 0) {
      for (const [name, { text }] of [...shell.aliases].sort()) yield* show(name, text)
    }
    let code = 0
    for (const word of words) {
      const [, name, text] = /^([^=]+)=([\s\S]*)$/.exec(word) ?? []
      if (name !== undefined && text !== undefined) {
        shell.aliases.set(name, { text, source: shell.source, line: shell.line })
        continue
      }
      const existing = shell.aliases.get(word)
      if (existing) yield* show(word, existing.text)
      else code = yield* reportNotFound(shell, 'alias', word)
    }
    return code
  },

  *unalias(shell, process) {
    let code = 0
    for (const name of process.args.slice(1)) {
      if (name === '-a') shell.aliases.clear()
      else if (!shell.aliases.delete(name)) code = yield* reportNotFound(shell, 'unalias', name)
    }
    return code
  },
}

function* reportNotFound(shell: Shell, command: string, name: string): Task<number> {
  if (shell.dialect === 'bash') yield* shell.reportError(`${name}: not found`, command)
  else yield* shell.printError(`${command}: ${name} not found\n`)
  return 1
}

/**
 * Parses only the options of `command` itself. Everything from the first operand on belongs to the
 * command that it runs.
 */
function optionsOf(words: readonly string[]) {
  const letters = new Set<string>()
  let index = 0
  while (/^-[pvV]+$/.test(words[index] ?? '')) {
    for (const letter of (words[index++] as string).slice(1)) letters.add(letter)
  }
  if (words[index] === '--') index++
  return { letters, operands: words.slice(index) }
}
