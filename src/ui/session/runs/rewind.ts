// A rewind shows an earlier moment of a run in a second session, while the present one is paused.
import type { RecordingPlan } from '#engine/lab/runs/moment'
import { isSpeed, type RunHistory, type RunInput } from '#engine/lab/runs/run'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import type { ClockSpeed } from '../engine/clock-mode'
import { openSession } from '../open-session'
import type { Run } from '../owners/run'
import type { Session } from '../owners/session'
import { timeOf } from '../owners/session'
import { runStore } from '../owners/stores'
import { spoilersStore } from '../teaching/spoilers'
import { storyStore } from '../teaching/story-state'
import { restoreDirection } from '../view/direction-state'
import { notify } from '../view/ui-state'
import { flushRun } from './persist-run'
import { claimNewRunId } from './tab-run'
import { waitForReplay } from './wait-for-replay'

interface RewindState {
  /** The virtual time that the user went back to. Undefined while the page shows the present. */
  readonly moment?: number | undefined
  /** Whether the rewind shows another person's cluster, from which the run can't continue. */
  readonly isForeign?: boolean
  /** The speed at which the present resumes. */
  readonly speed: ClockSpeed
  /** The session that replays the run in the background, and its end. Undefined if there is none. */
  readonly replay?: { readonly session: Session; readonly until: number } | undefined
}

export const rewindStore = runStore<RewindState>(() => ({ speed: 0 }))

/** Shows the cluster as it was at `time`, in virtual microseconds. */
export async function goBack(run: Run, time: number): Promise<void> {
  const { shown } = run
  // A crash of the engine is reported by its `onFailure`.
  const recorded = await shown.engine.lab.run().catch(() => undefined)
  const until = Math.max(time, spoilersStore(run.page).getState().startEndedAt)
  if (!recorded || !Number.isFinite(until) || shown.ended.aborted) return
  await showHistory(run, historyUntil(recorded.inputs, until))
}

/** A history of the cluster that is shown, or else of another person's, with its `foreignSpec`. */
type ShownHistory = RunHistory & { readonly foreignSpec?: ClusterSpec }

/** Shows the end of another history. False if its replay was cancelled or failed. */
export async function showHistory(run: Run, past: ShownHistory): Promise<boolean> {
  const { shown } = run
  const speed = shown.lab.get()?.speed ?? 1
  const next = await replayHistory(run, past)
  if (next && past.foreignSpec) rewindStore(run).setState({ isForeign: true })
  if (next) beginRewind(run, next, speed)
  else if (speed !== 0 && !rewindStore(run).getState().replay) await sendSpeed(shown, speed)
  return next !== undefined
}

/**
 * Replays a history in the background. The caller shows or closes the session. Undefined
 * if the replay was cancelled or failed, or another one is running.
 */
export async function replayHistory(
  run: Run,
  { foreignSpec, ...past }: ShownHistory,
  plan?: RecordingPlan,
): Promise<Session | undefined> {
  const { page, shown } = run
  const spec = foreignSpec ?? shown.spec
  const store = rewindStore(run)
  if (store.getState().replay || run.ended.aborted) return undefined
  const session = openSession(page, page.startEngine(spec, { past, speed: 0 }), { spec, past })
  const { ended, engine } = session
  engine.lab.record(plan)
  store.setState({ replay: { session, until: past.time } })
  shown.ended.addEventListener('abort', () => cancelReplay(run), { signal: ended })
  engine.onFailure((message) => {
    if (store.getState().replay?.session !== session) return
    notify(page, `Couldn't go back. The replay failed: ${message}`, 'bad')
    cancelReplay(run)
  })
  await Promise.all([sendSpeed(shown, 0), waitForReplay(session)])
  if (ended.aborted) return undefined
  store.setState({ replay: undefined })
  return session
}

export function cancelReplay(run: Run): void {
  rewindStore(run).getState().replay?.session.close()
  rewindStore(run).setState({ replay: undefined })
}

/** Shows a paused session at an earlier moment. The run closes it when the rewind ends. */
export function beginRewind(run: Run, session: Session, resumeSpeed: ClockSpeed = 0): void {
  if (!run.isRewind) {
    void flushRun(run.page)
    rewindStore(run).setState({ speed: resumeSpeed })
  }
  rewindStore(run).setState({ moment: timeOf(session) })
  run.shown = session
}

export function endRewind(run: Run): void {
  if (!run.isRewind) return
  rewindStore(run).setState({ moment: undefined, isForeign: false })
  run.shown = run.present
  void sendSpeed(run.present, rewindStore(run).getState().speed)
}

/** Continues from the moment that the user went back to. What came after it remains a stored run. */
export async function continueFromRewind(run: Run): Promise<void> {
  const { page } = run
  cancelReplay(run)
  const id = await claimNewRunId()
  if (!run.isRewind || run.ended.aborted) return
  rewindStore(run).setState({ moment: undefined })
  run.continueFromShown(id)
  storyStore(page).getState().close()
  restoreDirection(page)
}

async function sendSpeed({ engine }: Session, speed: ClockSpeed): Promise<void> {
  await engine.lab.command([{ type: 'speed', speed }]).catch(() => [])
}

/**
 * Returns the history up to `requestedTime`. It never ends before the end of the cluster's boot, which is
 * when the first speed input was recorded.
 */
export function historyUntil(inputs: readonly RunInput[], requestedTime: number): RunHistory {
  const time = Math.max(requestedTime, inputs.find(isSpeed)?.at ?? 0)
  return { inputs: inputs.filter(({ at }) => at <= time), time }
}
