import type { Command } from 'unbash'
import type { Task } from '../../../sim/task'
import type { Shell } from './shell'
import { ShellSource } from './source'

/**
 * Returns a task that runs a command with its alias substituted for its name. Undefined if no alias
 * applies.
 */
export function expandAlias(shell: Shell, node: Command): Task<number> | undefined {
  const { name } = node
  const alias = findAlias(shell, node)
  if (!name || !alias) return undefined
  const { text } = shell.source
  // If an alias ends with a blank, the next word is checked for an alias too.
  const next = /\s$/.test(alias.text) ? node.args[0] : undefined
  const second = next?.type === 'Word' ? shell.aliases.get(next.text) : undefined
  const after =
    next && second
      ? text.slice(name.end, next.pos) + second.text + text.slice(next.end, node.end)
      : text.slice(name.end, node.end)
  const expanded = text.slice(node.pos, name.pos) + alias.text + after
  const source = new ShellSource(expanded, shell.line - 1)
  return (function* () {
    shell.expandingAliases.add(name.value)
    try {
      return yield* shell.withSource(source, () => shell.runText(source))
    } finally {
      shell.expandingAliases.delete(name.value)
    }
  })()
}

function findAlias(shell: Shell, { name }: Command) {
  if (!name || name.parts || name.text !== name.value || shell.aliases.size === 0) return undefined
  if (shell.dialect === 'bash' && !shell.isInteractive && !shell.options.has('expand_aliases')) {
    return undefined
  }
  const alias = shell.aliases.get(name.value)
  if (!alias || shell.expandingAliases.has(name.value)) return undefined
  if (alias.source === shell.source && alias.line >= shell.line) return undefined
  return alias
}

/**
 * Returns the name and arguments of a command whose alias is only literal words, as `k` is. They
 * need no parsing, so the command keeps its here-documents and its process. Otherwise undefined.
 */
export function expandLiteralAlias(shell: Shell, node: Command): Partial<Command> | undefined {
  const text = findAlias(shell, node)?.text ?? ''
  if (!/^(?!time\b)[\w./-]+( [\w./=-]+)*$/.test(text)) return undefined
  const { pos, end } = node
  const [name, ...args] = text
    .split(' ')
    .map((value) => ({ type: 'Word', text: value, value, pos, end }) as const)
  return name && !shell.aliases.has(name.value)
    ? { name, args: [...args, ...node.args] }
    : undefined
}
