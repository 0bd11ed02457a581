import type { StartEngine } from '../../../hosts/engine/client'
import type { RecordingPlan } from '../../../lab/moment'
import { type Input, isSpeed, type RunHistory } from '../../../lab/run'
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
  /**
   * Replays a history of this run in the background. The caller shows or closes the session. Undefined
   * if the replay was cancelled or failed, or another one is running.
   */
  replay?(past: RunHistory, plan?: RecordingPlan): Promise<Session | undefined>
  /** Shows a paused session at an earlier moment of this run, and closes it when the visit ends. */
  show?(session: Session): Promise<void>
  readonly startEngine?: StartEngine
  /** Cancels the replay that is running, if any. */
  cancelReplay?(): void
  /** Closes the view of the earlier moment and resumes the paused session. */
  returnToPresent?(): Promise<void>
  /**
   * Starts a new run from the earlier moment that the user is viewing. The original run remains
   * stored.
   */
  continueFromHere?(): void
}

export const useVisit = pageStore<VisitState>(() => ({}))

/**
 * Returns the history up to `requestedTime`. It never ends before the end of the cluster's boot, which is
 * when the first speed input was recorded.
 */
export function historyUntil(inputs: readonly Input[], requestedTime: number): RunHistory {
  const time = Math.max(requestedTime, inputs.find(isSpeed)?.at ?? 0)
  return { inputs: inputs.filter(({ at }) => at <= time), time }
}
