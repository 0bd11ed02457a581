import { type RefObject, useCallback, useEffect, useRef, useState } from 'react'
import type { EngineClient, EngineOptions } from '../../hosts/engine/client'
import { isSpeed } from '../../lab/run'
import type { ClusterSpec } from '../../lab/spec'
import { endSession } from '../base/stores'
import { flushRun } from '../session/runs/persist-run'
import {
  claimNewRunId,
  engineNameFor,
  type RunStart,
  withHistorySkipped,
} from '../session/runs/tab-run'
import { useTask } from '../session/runs/task'
import { useVisit } from '../session/runs/visit'
import { openSession, type Session } from '../session/session'
import { useUi } from '../session/ui-state'

export type StartEngine = (spec: ClusterSpec, options?: EngineOptions) => EngineClient

/** The run and session that the tab shows. `present` is set during a visit to an earlier moment. */
interface ActiveRun {
  readonly run: RunStart
  readonly session: Session
  readonly present?: SuspendedRun | undefined
}

/** The run that is paused while the user views the cluster at an earlier time. */
interface SuspendedRun {
  readonly active: ActiveRun
  readonly speed: number | 'max'
  /**
   * Restores the session stores, such as the filter and the undo history, to their state before the
   * user went back in time.
   */
  restoreStores(): void
}

/** Manages the run that this tab shows, and returns the functions that switch to another. */
export function useRun(initialRun: RunStart, engine: EngineClient, startEngine: StartEngine) {
  const [active, setActive] = useState<ActiveRun>(() => {
    return {
      run: initialRun,
      session: openSession(engine, initialRun.spec, initialRun.past !== undefined),
    }
  })
  const { run, session, present } = active
  const open = useCallback(
    (run: RunStart): ActiveRun => {
      const engine = startEngine(run.spec, { ...run, name: engineNameFor(run.id) })
      return { run, session: openSession(engine, run.spec, run.past !== undefined) }
    },
    [startEngine],
  )
  /**
   * The session that the page is switching away from, so that a repeated request doesn't switch
   * twice.
   */
  const leavingSession = useRef<Session>(undefined)
  const switchRun = useCallback(
    async (next: RunStart) => {
      if (leavingSession.current === session) return
      leavingSession.current = session
      await flushRun()
      session.close()
      present?.active.session.close()
      endSession()
      setActive(open(next))
    },
    [session, present, open],
  )
  const restart = useCallback(
    async (spec: ClusterSpec) => switchRun({ spec, id: await claimNewRunId() }),
    [switchRun],
  )
  const skipHistory = useCallback(
    async () => switchRun(withHistorySkipped({ ...run, id: await claimNewRunId() })),
    [switchRun, run],
  )
  const { returnToPresent } = useVisits(active, leavingSession, setActive, open)
  /** The id of the run whose lock this tab holds, even during a visit to an earlier moment. */
  const heldRunId = (present?.active ?? active).run.id
  const isVisit = present !== undefined
  return {
    run,
    heldRunId,
    session,
    isVisit,
    switchRun,
    restart,
    skipHistory,
    returnToPresent,
  }
}

/**
 * Implements going back to view the cluster at an earlier time (a visit) and returning to the
 * present. Publishes both functions in `useVisit`.
 */
function useVisits(
  { run, session, present }: ActiveRun,
  leavingSession: RefObject<Session | undefined>,
  setActive: (next: ActiveRun) => void,
  open: (run: RunStart) => ActiveRun,
) {
  const visit = useCallback(
    async (requestedTime: number) => {
      const { lab } = session.engine
      const { inputs } = await lab.run()
      // Don't rewind to before the end of the cluster's boot, which is when the first clock speed
      // input was recorded.
      const time = Math.max(requestedTime, inputs.find(isSpeed)?.at ?? 0)
      const past = { inputs: inputs.filter(({ at }) => at <= time), time }
      const speed = session.lab.get()?.speed ?? 1
      if (present) session.close()
      else await lab.command([{ type: 'speed', speed: 0 }])
      const { activityOf } = await import('../kinds/activity/activity-of')
      const captions = activityOf(session).captions()
      if (!present) await flushRun()
      const { selection } = useUi.getState()
      const { note } = useTask.getState()
      const restoreStores = endSession()
      const suspended = present ?? {
        active: { run: specAndIdOf(run), session },
        speed,
        restoreStores,
      }
      const next = open({
        spec: run.spec,
        id: undefined,
        past,
        speed: 0,
        captions,
        selection,
        note,
      })
      setActive({ ...next, present: suspended })
    },
    [run, session, present, open, setActive],
  )
  const goBack = useCallback(
    async (requestedTime: number) => {
      if (leavingSession.current === session) return
      leavingSession.current = session
      // If the engine has crashed, going back in time fails and the crash is reported separately.
      // Clear `leavingSession` so that the user can still restart.
      await visit(requestedTime).catch(() => {
        leavingSession.current = undefined
      })
    },
    [session, leavingSession, visit],
  )
  const returnToPresent = useCallback(() => {
    if (!present) return
    leavingSession.current = undefined
    const { selection } = useUi.getState()
    session.close()
    endSession()
    present.restoreStores()
    useUi.setState({ selection, notice: undefined, menu: undefined, dialog: undefined })
    setActive(present.active)
    const { lab } = present.active.session.engine
    lab.command([{ type: 'speed', speed: present.speed }]).catch(() => [])
  }, [session, present, leavingSession, setActive])
  const continueFromHere = useCallback(async () => {
    present?.active.session.close()
    setActive({ run: { ...specAndIdOf(run), id: await claimNewRunId() }, session })
  }, [run, session, present, setActive])
  const moment = present && run.past?.time
  const waiting = present?.active.session
  useEffect(
    () =>
      useVisit.setState({ moment, present: waiting, goBack, returnToPresent, continueFromHere }),
    [moment, waiting, goBack, returnToPresent, continueFromHere],
  )
  return { returnToPresent }
}

/**
 * Keeps only a run's cluster spec and id, and drops what must be applied just once, such as the
 * history to replay and the initial selection.
 */
function specAndIdOf({ spec, id }: RunStart): RunStart {
  return { spec, id }
}
