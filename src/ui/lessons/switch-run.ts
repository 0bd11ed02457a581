// Sets a step's cluster up in the background, and then puts it on the stage.

import type { Problem } from '#teaching/lessons/format/lesson'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { postponedRunStore } from '../session/runs/postponed-run'
import { findRun } from '../session/runs/storage'
import { openRunSession, switchRun } from '../session/runs/switch-run'
import { setTabRunId } from '../session/runs/tab-run'
import { waitForReplay } from '../session/runs/wait-for-replay'
import {
  isExamRunning,
  lessonStore,
  type OpenLesson,
  phaseOf,
  type StepView,
} from '../session/teaching/open-lesson'
import { raisePanel } from '../session/view/panel-order'
import { deleteReplacedRun, recordRun } from './attempt-runs'
import { clearSitting } from './exam/sitting'
import { setSpeed } from './lesson-actions'
import { replaceShadowingTabs } from './lesson-files'
import { type LessonSetup, type Played, waitUntilUp } from './setups'
import { runFileOf, storeRunFile } from './stored-run-file'
import { trackLesson } from './track-lesson'

export type LessonIdentity = Pick<OpenLesson, 'source' | 'lesson'>

/** The share of the progress bar for the boot of a new cluster, whose length isn't known. */
const BOOT_FRACTION = 0.15

/** The state of the one lesson or step that is opening. Creating it cancels the previous one. */
export class OpeningTask {
  readonly page: Page
  readonly #title: string
  readonly #cancelled = new AbortController()

  constructor(page: Page, title: string) {
    this.page = page
    trackLesson(page)
    this.#title = title
    const previous = lessonStore(page).getState().opening
    this.setProgress(0)
    previous?.cancel()
    raisePanel(page, 'lesson')
  }

  get signal(): AbortSignal {
    return this.#cancelled.signal
  }

  readonly cancel = (): void => {
    this.finish()
    this.#cancelled.abort()
  }

  setProgress(fraction: number): void {
    if (this.signal.aborted) return
    const opening = { title: this.#title, fraction, cancel: this.cancel }
    lessonStore(this.page).setState({ opening, failure: undefined })
  }

  /** Undefined if the task is cancelled meanwhile. */
  async waitForDownload<T>(download: Promise<T>): Promise<T | undefined> {
    const value = await download
    return this.signal.aborted ? undefined : value
  }

  fail(problems: readonly Problem[]): void {
    if (this.signal.aborted) return
    lessonStore(this.page).setState({
      opening: undefined,
      restoring: undefined,
      failure: { title: this.#title, problems },
    })
    this.#cancelled.abort()
  }

  finish(): void {
    if (lessonStore(this.page).getState().opening?.cancel === this.cancel) {
      lessonStore(this.page).setState({ opening: undefined, restoring: undefined })
    }
  }
}

export interface SwitchTarget extends LessonIdentity {
  readonly setup: LessonSetup
  /** Whether the cluster has none of the user's earlier work. */
  readonly isNewAttempt?: boolean
  /** Returns what the user has already answered and revealed in the step that the run is at. */
  viewOf(step: number): StepView
}

/**
 * Runs a setup, and shows its cluster. Undefined if it is cancelled. Then, and if it fails, the stage stays
 * as it is.
 */
export async function switchToLessonRun(
  task: OpeningTask,
  target: SwitchTarget,
): Promise<Played | undefined> {
  const { page } = task
  const { source, lesson, setup, viewOf } = target
  if (task.signal.aborted) return undefined
  const start = { ...setup.run, speed: 0 }
  const session =
    postponedRunStore(page).getState().openFirstRun?.(start) ?? openRunSession(page, start)
  const close = () => session.close()
  const failure = (message: string): Played => ({ problem: { line: lesson.start.line, message } })
  task.signal.addEventListener('abort', close)
  const played = await new Promise<Played>((resolve) => {
    session.engine.onFailure((message) => resolve(failure(message)))
    runSetup(task, session, setup).then(resolve, (error) => resolve(failure(String(error))))
  })
  const previousId = page.run.start.id
  const state = played.problem ? undefined : await session.engine.lab.state().catch(() => undefined)
  const status = state?.steps?.at(-1)
  if (task.signal.aborted) return undefined
  if (!status) {
    const message = played.divergence ?? "The step didn't begin."
    const problem = played.problem ?? { line: lesson.start.line, message }
    task.fail([problem])
    return { problem }
  }
  task.signal.removeEventListener('abort', close)

  const open = { source, lesson, session, status, ...viewOf(status.step) }
  const { spec, id } = setup.run
  if (lesson.exam && target.isNewAttempt) await clearSitting(page, source.id)
  const replacedId = await recordRun(open, id)
  page.editor.closeStarter()
  if (setup.play) await replaceShadowingTabs(session, lesson)
  lessonStore(page).setState({ open })
  await switchRun(page.run, { spec, id }, session)
  if (id !== undefined) setTabRunId(id)
  task.finish()
  // An exam's screen starts the clock itself.
  if (phaseOf(open) !== 'question' && !isExamRunning(open)) await setSpeed(session, 1)
  if (replacedId !== undefined && replacedId === previousId)
    await deleteReplacedRun(page, replacedId)
  return played
}

async function runSetup(
  task: OpeningTask,
  session: Session,
  { run, play }: LessonSetup,
): Promise<Played> {
  const { time: end } = run.past
  const share = end === 0 ? BOOT_FRACTION : play ? 0.5 : 1
  await waitUntilUp(session, (time) =>
    task.setProgress(share * Math.min(1, time / (end || time || 1))),
  )
  const played = await play?.(session, (part) => task.setProgress(share + (1 - share) * part))
  if (played?.problem) return played
  await waitForReplay(session)
  // The page reports failing storage when it writes the run itself.
  if (run.id !== undefined) await storeIfNew(session, run.id).catch(() => {})
  return played ?? {}
}

/** Stores a run before the progress refers to it, because the tab may close at any time. */
async function storeIfNew(session: Session, id: string): Promise<void> {
  if (!(await findRun(id))) await storeRunFile(await runFileOf(session), id)
}
