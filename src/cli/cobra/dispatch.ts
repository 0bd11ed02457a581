// Finds a subcommand, or suggests one, like cobra's `Find` and `SuggestionsFor`.

import type { Flag } from '../../std/pflag/flags'
import { CliFailure } from '../cobra/failure'

interface CommandTree<C> {
  readonly name: string
  readonly aliases?: readonly string[]
  readonly flags?: readonly Flag[]
  readonly commands?: readonly C[]
}

interface FoundCommand<C> {
  readonly command: C
  readonly path: string
  readonly remainingArgs: readonly string[]
}

/**
 * Finds the command that `args` names. Flags may precede the command name, as in `kubectl -n web
 * get pods`.
 */
export function findSubcommand<C extends CommandTree<C>>(
  root: C,
  globalFlags: readonly Flag[],
  args: readonly string[],
): FoundCommand<C> {
  let command = root
  let path = root.name
  const remainingArgs = [...args]
  for (let index = 0; index < remainingArgs.length; index++) {
    const arg = remainingArgs[index] as string
    if (arg === '--') break
    if (arg.startsWith('-')) {
      if (takesValue([...(command.flags ?? []), ...globalFlags], arg)) index++
      continue
    }
    const next = command.commands?.find(
      ({ name, aliases = [] }) => name === arg || aliases.includes(arg),
    )
    if (!next) break
    command = next
    path += ` ${next.name}`
    remainingArgs.splice(index--, 1)
  }
  return { command, path, remainingArgs }
}

function takesValue(flags: readonly Flag[], arg: string): boolean {
  if (arg.includes('=')) return false
  const flag = arg.startsWith('--')
    ? flags.find(({ name }) => `--${name}` === arg)
    : flags.find(({ short }) => short === arg[1] && arg.length === 2)
  return flag !== undefined && flag.kind !== 'bool' && flag.bare === undefined
}

/** Creates the failure for a name that is none of `root`'s commands. It lists similar names. */
export function unknownCommand<C extends CommandTree<C>>(root: C, typedName: string): CliFailure {
  const similar = (root.commands ?? []).filter(
    ({ name }) => name.startsWith(typedName) || isSimilar(name, typedName),
  )
  const suggestions = similar.map(({ name }) => `\t${name}\n`).join('')
  const hint = suggestions ? `\n\nDid you mean this?\n${suggestions}` : ''
  return new CliFailure(`unknown command "${typedName}" for "${root.name}"${hint}`)
}

/**
 * Whether the Levenshtein distance between two strings is at most 2, cobra's threshold for
 * suggestions.
 */
function isSimilar(a: string, b: string): boolean {
  let row = Array.from({ length: b.length + 1 }, (_, at) => at)
  for (let i = 1; i <= a.length; i++) {
    const next = [i]
    for (let j = 1; j <= b.length; j++) {
      const substitution = (row[j - 1] as number) + (a[i - 1] === b[j - 1] ? 0 : 1)
      next.push(Math.min(substitution, (row[j] as number) + 1, (next[j - 1] as number) + 1))
    }
    row = next
  }
  return (row.at(-1) as number) <= 2
}
