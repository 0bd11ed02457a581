import type { Task } from '../../sim/task'
import type { Flag } from '../../std/pflag/flags'

/** A command's name, flags and help text. */
export interface CommandInterface {
  readonly name: string
  readonly aliases?: readonly string[]
  /**
   * The one-line summary of the command. It appears in the parent's list of commands, and opens the
   * command's own help.
   */
  readonly short?: string
  /** The long description, which replaces `short` in the command's own help. */
  readonly long?: string
  /** The lines of the help's Examples section, without their indentation. */
  readonly examples?: string
  /** The text after the command's name in the help's Usage line, such as `[NAME] [CHART]`. */
  readonly usage?: string
  readonly flags?: readonly Flag[]
  /**
   * The arguments that may be flags, if not all: `leading` for those before the first operand, and
   * `none` for cobra's `DisableFlagParsing`.
   */
  readonly flagParsing?: 'leading' | 'none'
  /** Whether the command is left out of the help. */
  readonly isHidden?: boolean
}

/**
 * A command or a group of subcommands, such as `get`, `rollout` or `rollout status`. The
 * counterpart of `cobra.Command`. `Call` has what the program's commands work with.
 */
export interface CobraCommand<Call> extends CommandInterface {
  readonly commands?: readonly this[]
  /**
   * Runs the command and returns its exit code; no return value means 0. The command fails by
   * throwing a `CliFailure`, at any depth. Undefined for a group.
   */
  run?(call: Call): Task<number> | Task<void>
}

/** Commands by their path below the program's name, such as `member list`. */
export type CommandTable<Call> = { readonly [path: string]: Omit<CobraCommand<Call>, 'name'> }

/** Builds the tree of a table's commands, with a group for each path's leading words. */
export function commandTree<Call>(name: string, table: CommandTable<Call>): CobraCommand<Call> {
  const subtables = new Map<string, CommandTable<Call>>()
  for (const [path, command] of Object.entries(table)) {
    const [first = '', ...rest] = path.split(' ')
    if (first) subtables.set(first, { ...subtables.get(first), [rest.join(' ')]: command })
  }
  const commands = [...subtables].map(([first, subtable]) => commandTree(first, subtable))
  return { name, ...table[''], ...(commands.length > 0 && { commands }) }
}
