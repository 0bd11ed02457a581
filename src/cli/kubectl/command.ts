import type { Task } from '../../sim/task'
import type { Call } from './call'
import type { Flag } from './flags'

/**
 * A command or a group of subcommands, such as `get`, `rollout` or `rollout status`. The
 * counterpart of `cobra.Command`.
 */
export interface Command {
  readonly name: string
  readonly aliases?: readonly string[]
  /**
   * The one-line summary of the command. It appears in the parent's list of commands, and opens the
   * command's own help.
   */
  readonly short: string
  /** The long description, which replaces `short` in the command's own help. */
  readonly long?: string
  /** The lines of the help's Examples section, without their indentation. */
  readonly examples?: string
  /**
   * The text after the command's name in the help's Usage line, such as `(TYPE NAME | TYPE/NAME)
   * [options]`.
   */
  readonly usage?: string
  readonly flags?: readonly Flag[]
  readonly commands?: readonly Command[]
  /** Whether the command is left out of the help. */
  readonly isHidden?: boolean
  /**
   * Runs the command and returns its exit code; no return value means 0. The command fails by
   * throwing a `Failure`, at any depth.
   */
  run?(call: Call): Task<number> | Task<void>
}
