import type { Moment } from '#engine/lab/runs/moment'
import type { EngineClient } from '#hosts/worker/client'
import { WaitingClient } from '#hosts/worker/waiting-client'
import type { Page } from '../owners/page'
import type { Session } from '../owners/session'
import { announce } from '../view/announce'
import { trackPressedButton } from './waiting-buttons'
import { openWaitingSession, trackLoading } from './waiting-session'

export const INPUT_QUEUED = 'Loading the simulator. Your action runs next.'
const CLOCK_WAITS = 'The clock starts when the simulator has loaded.'

/**
 * Opens a session that shows `moment` until its engine, which boots the same spec, has reached it.
 * The user's inputs take effect then, unless the moment has recorded the first one's.
 */
export function openBootSession(page: Page, booting: EngineClient, moment: Moment): Session {
  // The moment was recorded with a paused clock, but a new cluster's clock runs.
  const state = { ...moment.state, speed: 1, activity: 'playing' } as const
  const engine = new WaitingClient({ ...moment, state }, () => booting)
  const loadingStatus = trackLoading(engine)
  const markPressedButton = trackPressedButton(engine)
  engine.onWait = (effect) => {
    if (!effect) markPressedButton()
    const status = effect ? `${effect.report?.text ?? ''} ${CLOCK_WAITS}`.trim() : INPUT_QUEUED
    // The narrator announces an effect's report.
    if (status !== loadingStatus.get()) announce(page, effect ? CLOCK_WAITS : status)
    loadingStatus.set(status)
  }
  return openWaitingSession(page, engine, { hasPast: false, loadingStatus })
}
