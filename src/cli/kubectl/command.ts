import type { Task } from '../../sim/task'
import type { Call } from './call'
import type { Flag } from './flags'

/** One command, or a group of them: `get`, `rollout`, `rollout status`. */
export interface Command {
  readonly name: string
  readonly aliases?: readonly string[]
  /** What stands in `kubectl --help`, in the help of its group, and first in its own. */
  readonly short: string
  /** Instead of `short` in its own help. */
  readonly long?: string
  /** Lines as they stand there, without the indent. */
  readonly examples?: string
  /** After its name in the last line of help: `(TYPE NAME | TYPE/NAME) [options]`. */
  readonly usage?: string
  readonly flags?: readonly Flag[]
  readonly commands?: readonly Command[]
  /** Not shown in help. */
  readonly isHidden?: boolean
  /** Gives the exit code; nothing is 0. A `Failure` ends it from wherever it is. */
  run?(call: Call): Task<number> | Task<void>
}
