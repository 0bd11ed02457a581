// Finds the command of a command line and parses its flags: cobra's `Find` and `ParseFlags`.

import type { Task } from '../../sim/task'
import { bytesOf } from '../../std/bytes'
import { editDistance } from '../../std/edit-distance'
import { goQuote } from '../../std/go-text'
import { defineFlags, type Flag, type Flags, impliedValueOf } from '../../std/pflag/flags'
import { type FlagError, parseFlagSet } from '../../std/pflag/parse'
import type { Output } from '../../userland/shell/streams'
import type { Command } from './command'
import { CliFailure } from './failure'

/** A program that uses cobra. `C` is the type of its commands. */
export interface Cli<C> {
  readonly root: C
  /** The flags that every command accepts, besides `--help`. */
  readonly globalFlags: readonly Flag[]
  /**
   * Returns the error for a word that names none of a group's subcommands. If it returns undefined,
   * the word is an operand of the group.
   */
  describeUnknownCommand(word: string, group: FoundCommand<C>): string | undefined
  /** Replaces pflag's message: cobra's `SetFlagErrorFunc`. */
  describeFlagError?(error: FlagError, found: FoundCommand<C>): string
}

export interface FoundCommand<C> {
  readonly command: C
  /** The full name of the command, such as `kubectl rollout status`. */
  readonly path: string
  /** The global flags, and then the command's own. */
  readonly definitions: readonly Flag[]
  /** The arguments without the names of commands. */
  readonly remainingArgs: readonly string[]
  /** Undefined if no operand comes before `--`. */
  readonly firstOperand?: string
}

const suggestionDistanceMax = 2
const helpFlags = defineFlags({ bool: 'h|help' })

/**
 * Finds the command that `args` name, parses its flags, and warns of the deprecated ones. `help
 * COMMAND` means `COMMAND --help`. Throws a `CliFailure` for an unknown command or an invalid flag.
 */
export function* parseCommandLine<C extends Command<never>>(
  cli: Cli<C>,
  args: readonly string[],
  errors: Output,
): Task<FoundCommand<C> & { readonly flags: Flags }> {
  const found = findCommand(cli, args[0] === 'help' ? [...args.slice(1), '--help'] : args)
  const { command, definitions, remainingArgs, firstOperand } = found
  if (command.commands && firstOperand !== undefined) {
    const message = cli.describeUnknownCommand(firstOperand, found)
    if (message !== undefined) throw new CliFailure(message)
  }
  const { flags, error } = parseFlagSet(
    [...helpFlags, ...definitions],
    command.flagParsing === 'none' ? ['--', ...remainingArgs] : remainingArgs,
    { isInterspersed: command.flagParsing !== 'leading' },
  )
  if (error) throw new CliFailure(cli.describeFlagError?.(error, found) ?? error.message)
  for (const { name, deprecated } of definitions) {
    if (deprecated && flags.has(name)) {
      yield* errors.write(bytesOf(`Flag --${name} has been deprecated, ${deprecated}\n`))
    }
  }
  return { ...found, flags }
}

/**
 * Finds the command that `args` name. Flags may precede the command's name, as in `kubectl -n web
 * get pods`. As in cobra, a flag that isn't defined yet takes the next argument as its value, but
 * here not if that is a subcommand.
 */
export function findCommand<C extends Command<never>>(
  { root, globalFlags }: Cli<C>,
  args: readonly string[],
): FoundCommand<C> {
  let command = root
  let path = root.name
  const remainingArgs = [...args]
  const definitions = () => [...globalFlags, ...(command.flags ?? [])]
  const subcommand = (word = '') =>
    command.commands?.find(({ name, aliases = [] }) => name === word || aliases.includes(word))
  for (let index = 0; index < remainingArgs.length; index++) {
    const arg = remainingArgs[index] as string
    if (arg === '--') break
    if (arg.startsWith('-')) {
      if (!/^-(-[^=]+|[^-])$/.test(arg)) continue
      const flag = [...helpFlags, ...definitions()].findLast((each) => isSpellingOf(each, arg))
      if (flag ? impliedValueOf(flag) === undefined : !subcommand(remainingArgs[index + 1])) index++
      continue
    }
    const next = subcommand(arg)
    if (!next)
      return { command, path, definitions: definitions(), remainingArgs, firstOperand: arg }
    command = next
    path += ` ${next.name}`
    remainingArgs.splice(index--, 1)
  }
  return { command, path, definitions: definitions(), remainingArgs }
}

/** Whether an argument is just the flag's name or shorthand, without a value. */
export const isSpellingOf = ({ name, short }: Flag, arg: string): boolean =>
  arg === `--${name}` || arg === `-${short}`

/** Returns cobra's message for a word that is none of the root's commands, with similar names. */
export function unknownCommandMessage(root: Command<never>, word: string): string {
  const similar = (root.commands ?? []).filter(
    ({ name }) => name.startsWith(word) || editDistance(name, word) <= suggestionDistanceMax,
  )
  const suggestions = similar.map(({ name }) => `\t${name}\n`).join('')
  const hint = suggestions ? `\n\nDid you mean this?\n${suggestions}` : ''
  return `unknown command ${goQuote(word)} for "${root.name}"${hint}`
}
