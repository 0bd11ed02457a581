import { useCallback, useEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import type { StartEngine } from '../../hosts/engine/client'
import type { RecordingPlan } from '../../lab/moment'
import type { RunHistory } from '../../lab/run'
import { endSession } from '../base/stores'
import type { Speed } from '../session/clock-mode'
import { usePanelOrder } from '../session/panel-order'
import { flushRun } from '../session/runs/persist-run'
import { claimNewRunId, type RunStart } from '../session/runs/tab-run'
import { useTask } from '../session/runs/task'
import { historyUntil, useVisit } from '../session/runs/visit'
import { waitForReplay } from '../session/runs/wait-for-replay'
import { openSession, type Session, timeOf } from '../session/session'
import { useSpoilers } from '../session/spoilers'
import { useStory } from '../session/story-state'
import { useUi } from '../session/ui-state'
import './use-visits.css'

/** The run and session that the tab shows. `present` is set during a visit to an earlier moment. */
export interface ActiveRun {
  readonly run: RunStart
  readonly session: Session
  /** The virtual time at which the visit began. */
  readonly moment?: number
  readonly present?: SuspendedRun | undefined
}

/** The run that is paused while the user views the cluster at an earlier time. */
interface SuspendedRun {
  readonly active: ActiveRun
  readonly speed: Speed
  /**
   * Restores the session stores, such as the filter and the undo history, to their state before the
   * user went back in time.
   */
  restoreStores(): void
}

/** A session that replays the run in the background, while the page still shows the previous one. */
interface PendingReplay {
  readonly session: Session
  /** The virtual time at which the replay ends. */
  readonly until: number
  cancel(): void
}

/**
 * Implements going back to view the cluster at an earlier time (a visit) and returning to the
 * present, and publishes the functions in `useVisit`. Returns the replay that is running, if any.
 */
export function useVisits(
  { run, session, present, moment }: ActiveRun,
  setActive: (next: ActiveRun) => void,
  startEngine: StartEngine,
): PendingReplay | undefined {
  const [pending, setPending] = useState<PendingReplay>()
  /** The session that `replay` has opened and the page doesn't show yet. Undefined if there is none. */
  const replaying = useRef<Session>(undefined)
  const cancelReplay = useCallback(() => {
    replaying.current?.close()
    replaying.current = undefined
    setPending(undefined)
  }, [])

  const replay = useCallback(
    async (past: RunHistory, plan?: RecordingPlan) => {
      if (replaying.current || session.ended.aborted) return undefined
      const next = openSession(startEngine(run.spec, { past, speed: 0 }), run.spec, true)
      const { ended, engine } = next
      engine.lab.record(plan)
      replaying.current = next
      session.ended.addEventListener('abort', cancelReplay, { signal: ended })
      engine.onFailure((message) => {
        if (replaying.current !== next) return
        useUi.getState().notify(`Couldn't go back. The replay failed: ${message}`, 'bad')
        cancelReplay()
      })
      setPending({ session: next, until: past.time, cancel: cancelReplay })
      await Promise.all([setSpeed(session, 0), waitForReplay(next)])
      if (ended.aborted) return undefined
      replaying.current = undefined
      setPending(undefined)
      return next
    },
    [run, session, startEngine, cancelReplay],
  )
  const show = useCallback(
    (next: Session, speed: Speed = 0) =>
      swapSession(() => {
        if (session.ended.aborted) return next.close()
        const { selection } = useUi.getState()
        const { note } = useTask.getState()
        if (present) session.close()
        else void flushRun()
        const restoreStores = endSession()
        useUi.setState({ selection })
        useTask.setState({ note })
        const active = { run: specAndIdOf(run), session }
        setActive({
          run: { ...active.run, id: undefined },
          session: next,
          moment: timeOf(next),
          present: present ?? { active, speed, restoreStores },
        })
      }),
    [run, session, present, setActive],
  )
  const goBack = useCallback(
    async (time: number) => {
      // A crash of the engine is reported by its `onFailure`.
      const recorded = await session.engine.lab.run().catch(() => undefined)
      const until = Math.max(time, useSpoilers.getState().startEndedAt)
      if (!recorded || !Number.isFinite(until)) return
      const speed = session.lab.get()?.speed ?? 1
      const next = await replay(historyUntil(recorded.inputs, until))
      if (next) await show(next, speed)
      else if (speed !== 0 && !replaying.current) await setSpeed(session, speed)
    },
    [session, replay, show],
  )
  const returnToPresent = useCallback(async () => {
    if (!present) return
    await swapSession(() => {
      if (session.ended.aborted) return
      const { selection } = useUi.getState()
      session.close()
      endSession()
      present.restoreStores()
      useUi.setState({ selection, notice: undefined, menu: undefined, dialog: undefined })
      setActive(present.active)
      void setSpeed(present.active.session, present.speed)
    })
  }, [session, present, setActive])
  const continueFromHere = useCallback(async () => {
    cancelReplay()
    present?.active.session.close()
    useStory.getState().close()
    setActive({ run: { ...specAndIdOf(run), id: await claimNewRunId() }, session })
  }, [run, session, present, setActive, cancelReplay])

  const waiting = present?.active.session
  useEffect(() => {
    const methods = { goBack, replay, show, cancelReplay, returnToPresent, continueFromHere }
    useVisit.setState({ moment, present: waiting, startEngine, ...methods })
  })
  useEffect(() => {
    document.documentElement.dataset.replaying = String(pending !== undefined)
  }, [pending])
  return pending
}

/** Renders the page with another session and its stores in one step, without remounting it. */
async function swapSession(update: () => void): Promise<void> {
  // The caller may be an effect, in which React can't flush.
  await Promise.resolve()
  const panels = usePanelOrder.getState()
  flushSync(() => {
    update()
    // Restoring the selection or the terminal has raised its panel, perhaps above Follow.
    usePanelOrder.setState(panels)
  })
}

async function setSpeed({ engine }: Session, speed: Speed): Promise<void> {
  await engine.lab.command([{ type: 'speed', speed }]).catch(() => [])
}

/**
 * Keeps only a run's cluster spec, id and copy report, and drops what must be applied just once, such as the
 * history to replay and the initial selection.
 */
function specAndIdOf({ spec, id, copy }: RunStart): RunStart {
  return { spec, id, copy }
}
