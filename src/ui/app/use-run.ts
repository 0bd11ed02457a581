import { type RefObject, useCallback, useEffect, useRef, useState } from 'react'
import type { EngineClient, EngineOptions } from '../../hosts/engine/client'
import { isSpeed } from '../../lab/run'
import type { ClusterSpec } from '../../lab/spec'
import { endSession } from '../base/stores'
import { flushRun } from '../session/runs/keep-run'
import {
  claimNewRunId,
  engineNameFor,
  type RunStart,
  withHistorySkipped,
} from '../session/runs/own-run'
import { useTask } from '../session/runs/task'
import { useVisit } from '../session/runs/visit'
import { openSession, type Session } from '../session/session'
import { useUi } from '../session/ui-state'

export type StartEngine = (spec: ClusterSpec, options?: EngineOptions) => EngineClient

/** The run and session that the tab shows. `present` is set during a visit to an earlier moment. */
interface Played {
  readonly run: RunStart
  readonly session: Session
  readonly present?: Waiting | undefined
}

/** The present run, paused while the user visits an earlier moment. */
interface Waiting {
  readonly played: Played
  readonly speed: number | 'max'
  /**
   * Restores the session stores, such as the filter and the undo history, to their state before the
   * visit.
   */
  bringBack(): void
}

/** Manages the run that this tab shows, and returns the functions that switch to another. */
export function useRun(begun: RunStart, engine: EngineClient, startEngine: StartEngine) {
  const [played, setPlayed] = useState<Played>(() => {
    return { run: begun, session: openSession(engine, begun.spec, begun.past !== undefined) }
  })
  const { run, session, present } = played
  const open = useCallback(
    (run: RunStart): Played => {
      const engine = startEngine(run.spec, { ...run, name: engineNameFor(run.id) })
      return { run, session: openSession(engine, run.spec, run.past !== undefined) }
    },
    [startEngine],
  )
  /** The session that is being left. It keeps a repeated request from switching twice. */
  const left = useRef<Session>(undefined)
  const begin = useCallback(
    async (next: RunStart) => {
      if (left.current === session) return
      left.current = session
      await flushRun()
      session.close()
      present?.played.session.close()
      endSession()
      setPlayed(open(next))
    },
    [session, present, open],
  )
  const restart = useCallback(
    async (spec: ClusterSpec) => begin({ spec, id: await claimNewRunId() }),
    [begin],
  )
  const skipHistory = useCallback(
    async () => begin(withHistorySkipped({ ...run, id: await claimNewRunId() })),
    [begin, run],
  )
  const { comeBack } = useVisits(played, left, setPlayed, open)
  /** The id of the run whose lock this tab holds, even during a visit to an earlier moment. */
  const held = (present?.played ?? played).run.id
  const isVisit = present !== undefined
  return { run, held, session, isVisit, begin, restart, skipHistory, comeBack }
}

/**
 * Implements visiting an earlier moment of the run and returning, and publishes the functions in
 * `useVisit`.
 */
function useVisits(
  { run, session, present }: Played,
  left: RefObject<Session | undefined>,
  setPlayed: (next: Played) => void,
  open: (run: RunStart) => Played,
) {
  const visit = useCallback(
    async (chosen: number) => {
      const { lab } = session.engine
      const { inputs } = await lab.run()
      // Don't go back further than the end of the boot, when the first speed was set.
      const time = Math.max(chosen, inputs.find(isSpeed)?.at ?? 0)
      const past = { inputs: inputs.filter(({ at }) => at <= time), time }
      const speed = session.lab.get()?.speed ?? 1
      if (present) session.close()
      else await lab.command([{ type: 'speed', speed: 0 }])
      const { activityOf } = await import('../kinds/activity/activity-of')
      const told = activityOf(session).captions()
      if (!present) await flushRun()
      const { selection } = useUi.getState()
      const { note } = useTask.getState()
      const bringBack = endSession()
      const waiting = present ?? { played: { run: settled(run), session }, speed, bringBack }
      const next = open({
        spec: run.spec,
        id: undefined,
        past,
        speed: 0,
        captions: told,
        selection,
        note,
      })
      setPlayed({ ...next, present: waiting })
    },
    [run, session, present, open, setPlayed],
  )
  const goBack = useCallback(
    async (chosen: number) => {
      if (left.current === session) return
      left.current = session
      // A crashed engine rejects the request and reports the crash itself. Reset the guard so that
      // the user can still restart.
      await visit(chosen).catch(() => {
        left.current = undefined
      })
    },
    [session, left, visit],
  )
  const comeBack = useCallback(() => {
    if (!present) return
    left.current = undefined
    const { selection } = useUi.getState()
    session.close()
    endSession()
    present.bringBack()
    useUi.setState({ selection, notice: undefined, menu: undefined, dialog: undefined })
    setPlayed(present.played)
    const { lab } = present.played.session.engine
    lab.command([{ type: 'speed', speed: present.speed }]).catch(() => [])
  }, [session, present, left, setPlayed])
  const stay = useCallback(async () => {
    present?.played.session.close()
    setPlayed({ run: { ...settled(run), id: await claimNewRunId() }, session })
  }, [run, session, present, setPlayed])
  const moment = present && run.past?.time
  const waiting = present?.played.session
  useEffect(
    () =>
      useVisit.setState({
        moment,
        present: waiting,
        goBack,
        returnToPresent: comeBack,
        continueFromHere: stay,
      }),
    [moment, waiting, goBack, comeBack, stay],
  )
  return { comeBack }
}

/**
 * A run's start without the one-time parts that were already applied, such as its replay and
 * selection.
 */
function settled({ spec, id }: RunStart): RunStart {
  return { spec, id }
}
