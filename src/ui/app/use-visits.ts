import { useCallback, useEffect, useRef, useState } from 'react'
import type { RunHistory } from '../../lab/run'
import { endSession } from '../base/stores'
import type { Speed } from '../session/clock-mode'
import { flushRun } from '../session/runs/persist-run'
import { claimNewRunId, type RunStart } from '../session/runs/tab-run'
import { useTask } from '../session/runs/task'
import { historyUntil, useVisit } from '../session/runs/visit'
import { waitForReplay } from '../session/runs/wait-for-replay'
import type { Session } from '../session/session'
import { useSpoilers } from '../session/spoilers'
import { useStory } from '../session/story-state'
import { useUi } from '../session/ui-state'
import { swapSession } from './swap-session'

/** The run and session that the tab shows. `present` is set during a visit to an earlier moment. */
export interface ActiveRun {
  readonly run: RunStart
  readonly session: Session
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
  { run, session, present }: ActiveRun,
  setActive: (next: ActiveRun) => void,
  open: (run: RunStart) => ActiveRun,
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
    async (past: RunHistory) => {
      if (replaying.current || session.ended.aborted) return undefined
      const speed = session.lab.get()?.speed ?? 1
      const { note } = useTask.getState()
      const next = open({ spec: run.spec, id: undefined, past, speed: 0, note, copy: run.copy })
      const { ended, engine } = next.session
      replaying.current = next.session
      session.ended.addEventListener('abort', cancelReplay, { signal: ended })
      engine.onFailure((message) => {
        if (replaying.current !== next.session) return
        useUi.getState().notify(`Couldn't go back. The replay failed: ${message}`, 'bad')
        cancelReplay()
      })
      setPending({ session: next.session, until: past.time, cancel: cancelReplay })
      await setSpeed(session, 0)
      if (!present) await flushRun()
      await waitForReplay(next.session)
      const show = () => {
        if (ended.aborted) return
        replaying.current = undefined
        setPending(undefined)
        const { selection } = useUi.getState()
        if (present) session.close()
        const restoreStores = endSession()
        useUi.setState({ selection })
        const active = { run: specAndIdOf(run), session }
        setActive({ ...next, present: present ?? { active, speed, restoreStores } })
      }
      if (!ended.aborted) await swapSession(show)
      if (!ended.aborted) return next.session
      if (speed !== 0) await setSpeed(session, speed)
      return undefined
    },
    [run, session, present, open, setActive, cancelReplay],
  )
  const goBack = useCallback(
    async (time: number) => {
      // A crash of the engine is reported by its `onFailure`.
      const recorded = await session.engine.lab.run().catch(() => undefined)
      const until = Math.max(time, useSpoilers.getState().startEndedAt)
      if (recorded && Number.isFinite(until)) await replay(historyUntil(recorded.inputs, until))
    },
    [session, replay],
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

  const moment = present && run.past?.time
  const waiting = present?.active.session
  useEffect(() => {
    const methods = { goBack, replay, cancelReplay, returnToPresent, continueFromHere }
    useVisit.setState({ moment, present: waiting, ...methods })
  }, [moment, waiting, goBack, replay, cancelReplay, returnToPresent, continueFromHere])
  useEffect(() => {
    document.documentElement.dataset.replaying = String(pending !== undefined)
  }, [pending])
  return pending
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
