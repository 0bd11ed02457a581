// Finds the command of a command line and parses its flags: cobra's `Find` and `ParseFlags`.

import type { Task } from '../../sim/task'
import { bytesOf } from '../../std/bytes'
import { editDistance } from '../../std/edit-distance'
import type { Gap } from '../../std/gap'
import { goQuote } from '../../std/go-text'
import { defineFlags, type Flag, type Flags, impliedValueOf } from '../../std/pflag/flags'
import { type FlagError, parseFlagSet } from '../../std/pflag/parse'
import type { Output } from '../../userland/shell/streams'
import type { CobraCommand } from './command'
import { CliFailure } from './failure'
import { definedFlagsGap } from './flag-gaps'

/** A program that uses cobra. `C` is the type of its commands. */
export interface Cli<C> {
  readonly root: C
  /** The flags that every command accepts, besides `--help`. */
  readonly globalFlags: readonly Flag[]
  /**
   * Returns the error for a word that names none of a group's subcommands. If it returns undefined,
   * the word is an operand of the group.
   */
  describeUnknownCommand(word: string, group: FoundCommand<C>): string | Gap | undefined
  /** Replaces pflag's message: cobra's `SetFlagErrorFunc`. */
  describeFlagError?(error: FlagError, found: FoundCommand<C>): string | Gap
  /** Returns a gap that the definitions of the flags don't declare. Undefined if there is none. */
  gapOf?(found: FoundCommand<C>, flags: Flags): Gap | undefined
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

export interface CommandLine<C> extends FoundCommand<C> {
  readonly flags: Flags
  /** What the command ignores, for the caller to report. */
  readonly gap: Gap | undefined
}

const suggestionDistanceMax = 2
const helpFlags = defineFlags({ bool: 'h|help' })

/**
 * Finds the command that `args` name, parses its flags, and warns of the deprecated ones. `help
 * COMMAND` means `COMMAND --help`. Throws a `CliFailure` for an unknown command, or an invalid or
 * refused flag.
 */
export function* parseCommandLine<C extends CobraCommand<never>>(
  cli: Cli<C>,
  args: readonly string[],
  errors: Output,
): Task<CommandLine<C>> {
  const line = readCommandLine(cli, args)
  for (const { name, deprecated } of line.definitions) {
    if (deprecated && line.flags.has(name)) {
      yield* errors.write(bytesOf(`Flag --${name} has been deprecated, ${deprecated}\n`))
    }
  }
  return line
}

/** Returns the gap that `parseCommandLine` would throw or return. Any value may be a placeholder. */
export function commandLineGap<C extends CobraCommand<never>>(
  cli: Cli<C>,
  args: readonly string[],
): Gap | undefined {
  try {
    return readCommandLine(cli, args, (flag) =>
      ['int', 'duration', 'pairs'].includes(flag.kind) ? { ...flag, kind: 'string' } : flag,
    ).gap
  } catch (error) {
    if (error instanceof CliFailure) return error.gap
    throw error
  }
}

function readCommandLine<C extends CobraCommand<never>>(
  cli: Cli<C>,
  args: readonly string[],
  adjust = (flag: Flag) => flag,
): CommandLine<C> {
  const found = findCommand(cli, args[0] === 'help' ? [...args.slice(1), '--help'] : args)
  const { command, definitions, remainingArgs, firstOperand } = found
  if (command.commands && firstOperand !== undefined) {
    const message = cli.describeUnknownCommand(firstOperand, found)
    if (message !== undefined) throw new CliFailure(message)
  }
  const { flags, error } = parseFlagSet(
    [...helpFlags, ...definitions.map(adjust)],
    command.flagParsing === 'none' ? ['--', ...remainingArgs] : remainingArgs,
    { isInterspersed: command.flagParsing !== 'leading' },
  )
  if (error) throw new CliFailure(cli.describeFlagError?.(error, found) ?? error.message)
  const gap = flags.is('help')
    ? undefined
    : (cli.gapOf?.(found, flags) ?? definedFlagsGap(definitions, flags))
  if (gap?.handling === 'refused') throw new CliFailure(gap)
  return { ...found, flags, gap }
}

/**
 * Finds the command that `args` name. Flags may precede the command's name, as in `kubectl -n web
 * get pods`. As in cobra, a flag that isn't defined yet takes the next argument as its value, but
 * here not if that is a subcommand.
 */
export function findCommand<C extends CobraCommand<never>>(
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
export function unknownCommandMessage(root: CobraCommand<never>, word: string): string {
  const similar = (root.commands ?? []).filter(
    ({ name }) => name.startsWith(word) || editDistance(name, word) <= suggestionDistanceMax,
  )
  const suggestions = similar.map(({ name }) => `\t${name}\n`).join('')
  const hint = suggestions ? `\n\nDid you mean this?\n${suggestions}` : ''
  return `unknown command ${goQuote(word)} for "${root.name}"${hint}`
}
