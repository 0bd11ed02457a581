import type { Moment } from '#engine/lab/runs/moment'
import { WaitingClient } from '#hosts/worker/waiting-client'
import { reflectOtherKinds } from '../objects/other-kinds'
import type { Page } from '../owners/page'
import type { Session } from '../owners/session'
import { noticeStore, notify } from '../view/ui-state'
import { openWaitingSession, trackLoading } from './waiting-session'

/** Records a session's present. Rejects if its engine has stopped. */
export async function recordMoment({ engine }: Session): Promise<Moment> {
  return (await engine.lab.moment())!
}

/** Opens a paused session at a recorded moment. Its engine starts on demand. */
export async function openMoment(page: Page, moment: Moment, startEngine = page.startEngine) {
  const { spec, past } = moment
  const engine = new WaitingClient(moment, () => startEngine(spec, { past, speed: 0 }))
  const isFromBuild = moment.kinds !== undefined
  engine.onWait = () => {
    engine.onWait = undefined
    if (!isFromBuild) notifyWhileReplaying(page, engine.whenLive)
  }
  const parts = { hasPast: true, loadingStatus: isFromBuild ? trackLoading(engine) : undefined }
  const session = Object.assign(openWaitingSession(page, engine, parts), { recording: engine })
  reflectOtherKinds(session)
  // The build records no lazy tables, so a flush would wait for the engine.
  if (!isFromBuild) await session.cluster.flush()
  return session
}

function notifyWhileReplaying(page: Page, replay: Promise<unknown>): void {
  notify(page, 'Replaying the run up to this moment…')
  const ui = noticeStore(page)
  const { notice } = ui.getState()
  const clear = () => ui.getState().notice === notice && ui.setState({ notice: undefined })
  replay.then(clear, clear)
}
