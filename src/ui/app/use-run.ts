import { useCallback, useEffect, useRef, useState } from 'react'
import type { EngineClient, StartEngine } from '../../hosts/engine/client'
import type { ClusterSpec } from '../../lab/spec'
import { endRun } from '../base/stores'
import { restoreDirection } from '../session/direction-state'
import { openBootSession } from '../session/moments/boot-session'
import { useCurrentRun } from '../session/runs/current-run'
import { flushRun } from '../session/runs/persist-run'
import {
  claimNewRunId,
  engineNameFor,
  type RunStart,
  withHistorySkipped,
} from '../session/runs/tab-run'
import { openSession, type Session } from '../session/session'
import { setExercise } from '../session/spoilers'
import { useStory } from '../session/story-state'
import { type ActiveRun, useVisits } from './use-visits'

export function openRun(run: RunStart, startEngine: StartEngine): Session {
  const engine = startEngine(run.spec, { ...run, name: engineNameFor(run.id) })
  return openSession(engine, run.spec, run.past !== undefined)
}

/** Manages the run that this tab shows, and returns the functions that switch to another. */
export function useRun(initialRun: RunStart, engine: EngineClient, startEngine: StartEngine) {
  const [active, setActive] = useState<ActiveRun>(() => {
    const { spec, past, bootMoment } = initialRun
    const session = bootMoment
      ? openBootSession(engine, bootMoment)
      : openSession(engine, spec, past !== undefined)
    return { run: initialRun, session }
  })
  const { run, session, present } = active
  const open = useCallback((run: RunStart) => openRun(run, startEngine), [startEngine])
  /**
   * The session that the page is switching away from, so that a repeated request doesn't switch
   * twice.
   */
  const leavingSession = useRef<Session>(undefined)
  const switchRun = useCallback(
    async (next: RunStart, opened?: Session) => {
      if (leavingSession.current === session) return
      leavingSession.current = session
      await flushRun()
      session.close()
      present?.active.session.close()
      useStory.getState().close()
      endRun()
      setExercise(next.exerciseFrom)
      setActive({ run: next, session: opened ?? open(next) })
    },
    [session, present, open],
  )
  const restart = useCallback(
    async (spec: ClusterSpec) =>
      switchRun({ spec: { ...spec, calls: true }, id: await claimNewRunId() }),
    [switchRun],
  )
  const skipHistory = useCallback(
    async () => switchRun(withHistorySkipped({ ...run, id: await claimNewRunId() })),
    [switchRun, run],
  )
  const replay = useVisits(active, setActive, startEngine)
  /** The id of the run whose lock this tab holds, even during a visit to an earlier moment. */
  const heldRunId = (present?.active ?? active).run.id
  const isVisit = present !== undefined
  const presentSession = present?.active.session ?? session
  useEffect(() => {
    const sessions = { session: presentSession, shown: session }
    useCurrentRun.setState({ run: { id: heldRunId, ...sessions, open, switchRun } })
  }, [heldRunId, presentSession, session, open, switchRun])
  // biome-ignore lint/correctness/useExhaustiveDependencies: the user's close-up ends with its run
  useEffect(restoreDirection, [presentSession])
  return {
    run,
    heldRunId,
    session,
    presentSession,
    isVisit,
    switchRun,
    restart,
    skipHistory,
    replay,
  }
}
