import type { EngineClient } from '../../../hosts/engine/client'
import { WaitingClient } from '../../../hosts/engine/waiting-client'
import type { Moment } from '../../../lab/runs/moment'
import type { Page } from '../owners/page'
import type { Session } from '../owners/session'
import { announce } from '../view/announce'
import { markWaitingButtons } from './waiting-buttons'
import { openWaitingSession, trackLoading } from './waiting-session'

export const INPUT_QUEUED = 'Loading the simulator. Your action runs next.'

/**
 * Opens a session that shows `moment` until its engine, which boots the same spec, has reached it.
 * The user's inputs take effect then.
 */
export function openBootSession(page: Page, booting: EngineClient, moment: Moment): Session {
  // The moment was recorded with a paused clock, but a new cluster's clock runs.
  const state = { ...moment.state, speed: 1, activity: 'playing' } as const
  const engine = new WaitingClient({ ...moment, state }, () => booting)
  const loadingStatus = trackLoading(engine)
  engine.onWait = () => {
    announce(page, INPUT_QUEUED)
    loadingStatus.set(INPUT_QUEUED)
  }
  markWaitingButtons(engine)
  return openWaitingSession(page, engine, { hasPast: false, loadingStatus })
}
