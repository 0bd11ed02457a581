import type { StartEngine } from '../../../hosts/engine/client'
import { WaitingClient } from '../../../hosts/engine/waiting-client'
import type { Moment } from '../../../lab/moment'
import { reflectOtherKinds } from '../other-kinds'
import type { Session } from '../session'
import { useUi } from '../ui-state'
import { openWaitingSession } from './waiting-session'

export interface RecordedSession extends Session {
  /** Undefined unless the session opened at a recorded moment. */
  readonly recording?: WaitingClient
}

/** Records a session's present. Rejects if its engine has stopped. */
export async function recordMoment({ engine }: Session): Promise<Moment> {
  return (await engine.lab.moment())!
}

/** Opens a paused session at a recorded moment, with full tables. Its engine starts on demand. */
export async function openMoment(moment: Moment, startEngine: StartEngine) {
  const { spec, past } = moment
  const engine = new WaitingClient(moment, () => startEngine(spec, { past, speed: 0 }))
  engine.onWait = () => notifyWhileReplaying(engine.whenLive)
  const session = Object.assign(openWaitingSession(engine, true), { recording: engine })
  reflectOtherKinds(session)
  await session.cluster.flush()
  return session
}

function notifyWhileReplaying(replay: Promise<unknown>): void {
  useUi.getState().notify('Replaying the run up to this moment…')
  const { notice } = useUi.getState()
  const clear = () => useUi.getState().notice === notice && useUi.setState({ notice: undefined })
  replay.then(clear, clear)
}
