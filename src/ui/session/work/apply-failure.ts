import type { ActionId } from '../../../sim/actions'
import { sessionStore } from '../owners/stores'

interface ApplyFailureState {
  /** Undefined unless the errors of the editor's latest Apply still stand. */
  readonly failure?: {
    readonly sentence: string
    readonly action: ActionId
    /** Brings the editor and the first error into view. */
    show(): void
  }
}

export const applyFailureStore = sessionStore<ApplyFailureState>(() => ({}))
