import type { Session } from '../owners/session'
import { pageStore } from '../owners/stores'
import type { RunStart } from './run-start'

/** All are undefined unless the page has started from a lesson link whose outcome is still open. */
interface PostponedRun {
  /** The session of the tab's own run, which is neither started nor stored yet. */
  readonly session?: Session
  /** Starts the engine of that run. */
  readonly startOwnRun?: () => void
  /** Replaces `openRunSession`, and takes the engine that is already booting if it fits. */
  readonly openFirstRun?: (start: RunStart) => Session
}

export const postponedRunStore = pageStore<PostponedRun>(() => ({}))
