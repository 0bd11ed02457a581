import type { StartEngine } from '../../../hosts/engine/client'
import { WaitingClient } from '../../../hosts/engine/waiting-client'
import type { Moment } from '../../../lab/moment'
import { createClusterStore, simulatorReflectors } from '../cluster-store'
import { openLabStore } from '../lab-store'
import { reflectOtherKinds } from '../other-kinds'
import { createSession, type Session } from '../session'
import { useUi } from '../ui-state'
import { fillTable } from './fill-table'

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
  const engine = new WaitingClient(moment, startEngine)
  engine.onWait = notifyWhileReplaying
  const lab = openLabStore(engine.lab)
  const live = simulatorReflectors(engine, lab)
  const cluster = createClusterStore({
    access: live.access,
    reflect(target) {
      if (!engine.isLive) fillTable(target, moment.objects)
      return engine.watchWhenLive(() => live.reflect(target))
    },
  })
  const parts = { engine, lab, cluster, spec: moment.spec, hasPast: true }
  const session = Object.assign(createSession(parts), { recording: engine })
  reflectOtherKinds(session)
  await cluster.flush()
  return session
}

function notifyWhileReplaying(replay: Promise<unknown>): void {
  useUi.getState().notify('Replaying the run up to this moment…')
  const { notice } = useUi.getState()
  const clear = () => useUi.getState().notice === notice && useUi.setState({ notice: undefined })
  replay.then(clear, clear)
}
