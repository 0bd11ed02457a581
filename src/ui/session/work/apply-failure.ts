import type { ActionId } from '#engine/sim/actions'
import { sessionStore } from '../owners/stores'

interface ApplyFailureState {
  /** Undefined unless the errors of the editor's latest Apply still stand. */
  readonly failure?: {
    readonly sentence: string
    readonly action: ActionId
    /** The first error's line. Undefined if it has none, or is in an app's file. */
    readonly line?: number | undefined
    /** Brings the editor and the first error into view. */
    show(): void
  }
}

export const applyFailureStore = sessionStore<ApplyFailureState>(() => ({}))
