import { pageStore } from '../../base/stores'
import type { Session } from '../session'
import type { RunStart } from './tab-run'

/** The run that the tab holds, for code outside React. */
export interface CurrentRun {
  /** The id under which the run is stored. Undefined if it is not persisted. */
  readonly id: string | undefined
  /** The run's present, even during a visit to an earlier moment. */
  readonly session: Session
  /** The session on the stage. It differs from `session` during a visit. */
  readonly shown: Session
  /** Starts another run in the background. The caller closes it, or passes it to `switchRun`. */
  open(run: RunStart): Session
  switchRun(run: RunStart, opened?: Session): Promise<void>
}

interface CurrentRunState {
  /** Undefined until the app shell has mounted. */
  readonly run?: CurrentRun
  /** Replaces `run.open` while the page starts from a lesson link, and works before the mount. */
  readonly openFirstRun?: CurrentRun['open'] | undefined
  /** Starts the tab's run. Undefined unless that waits for the outcome of a lesson link. */
  readonly startOwnRun?: (() => void) | undefined
}

export const useCurrentRun = pageStore<CurrentRunState>(() => ({}))
