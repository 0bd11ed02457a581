import { sessionStore } from '../../session/owners/stores'
import type { DryRunResult } from './dry-run'
import type { ReviewNote } from './notes'

/** A write to a real cluster that waits for the user's decision. */
export interface Review {
  /** The name of the action, mostly kubectl's subcommand: `scale`, `rollout restart`. */
  readonly verb: string
  /** The commands, for a POSIX shell. */
  readonly script: string
  readonly notes: readonly ReviewNote[]
  /** Why the write is neither dry-run nor offered to copy. Undefined while the checks run. */
  readonly problems?: readonly string[]
  /** Undefined until the dry run has ended, and always in read-only mode. */
  readonly dryRun?: DryRunResult
  /** Runs the write. Does nothing unless the dry run is confirmable. */
  confirm(): void
  cancel(): void
}

export const reviewStore = sessionStore<{ readonly review?: Review | undefined }>(() => ({}))
