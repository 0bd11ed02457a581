import { MutableSource } from './mutable-source'
import { perSession } from './per-session'

/** The latest command with which the editor applied or installed something. */
export interface LastApply {
  /** The command as a user would type it in the home directory. Running it again is harmless. */
  readonly line: string
  /** What the command printed to standard error. Empty if every object was accepted. */
  readonly errors: string
}

/** The remedies read this to find refused objects, and to apply them again. */
export const lastApplyOf = perSession(() => new MutableSource<LastApply | undefined>(undefined))
