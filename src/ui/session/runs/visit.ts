import { pageStore } from '../../base/stores'
import type { Session } from '../session'

/**
 * A visit shows an earlier moment of the run in a second session, while the present one is paused.
 * The app shell supplies the methods.
 */
interface VisitState {
  /**
   * The earlier virtual time that the user went back to. Undefined while the page shows the
   * present.
   */
  readonly moment?: number | undefined
  /**
   * The original session, which is paused while the user views an earlier moment. Undefined at
   * other times.
   */
  readonly present?: Session | undefined
  /** Shows the cluster as it was at `time`, in virtual microseconds. */
  goBack?(time: number): void
  /** Closes the view of the earlier moment and resumes the paused session. */
  returnToPresent?(): void
  /**
   * Starts a new run from the earlier moment that the user is viewing. The original run remains
   * stored.
   */
  continueFromHere?(): void
}

export const useVisit = pageStore<VisitState>(() => ({}))
