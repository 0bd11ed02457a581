// Keeps the open lesson in step with its run, and runs the effects of its changes.

import type { StepStatus } from '#engine/lab/lessons/lesson-step'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { perPage } from '../session/owners/stores'
import { readProofs } from '../session/runs/proofs'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import {
  lessonStore,
  newStepView,
  type OpenLesson,
  phaseOf,
  updateOpenLesson,
} from '../session/teaching/open-lesson'
import { notify } from '../session/view/ui-state'
import { announceChanges } from './announcements'
import { arrangeStep } from './arrange-step'
import { recordRun } from './attempt-runs'
import { directStage } from './direct-stage'
import { recordEarnedSteps } from './earned-steps'
import { recordExam } from './exam/sitting'
import { setSpeed } from './lesson-actions'
import { closeFiles } from './lesson-files'
import { cancelScripts, forgetScriptRuns } from './script-queue'
import { writeTabLesson } from './tab-lesson'

/** Closes the lesson. Its cluster stays on the stage. */
export function leaveLesson(page: Page): void {
  lessonStore(page).getState().opening?.cancel()
  lessonStore(page).setState({}, true)
  writeTabLesson(undefined)
}

/** Starts the effects of a page's lessons, when the first one opens. */
export const trackLesson = perPage((page) => {
  /** Ends the subscription to the open lesson's session. Undefined if no lesson is open. */
  let unsubscribeFromLab: (() => void) | undefined
  lessonStore(page).subscribe((state, before) => {
    const session = state.open?.session
    if (session !== before.open?.session) {
      unsubscribeFromLab?.()
      unsubscribeFromLab = session?.lab.subscribe(() => readStatus(session))
    }
    if (!lessonTabStore(page).getState().isOpen) writeTabLesson(undefined)
    if (state.open !== before.open || (state.open && state.wayBack !== before.wayBack))
      writeTabLesson(state.open, state.wayBack)
    if (state.open !== before.open) handleChange(page, state.open, before.open)
  })
  directStage(page)
  let { present, shown } = page.run
  page.subscribe(() => {
    const before = { present, shown }
    ;({ present, shown } = page.run)
    if (present !== before.present) handleRunSwitch(present, before.shown)
  })
  // Another tab may have earned a step, or restarted the lesson.
  const reloadProofs = () => {
    const { open } = lessonStore(page).getState()
    if (open) void readProofs(open.source.id)
  }
  for (const type of ['storage', 'focus'])
    addEventListener(type, reloadProofs, { signal: page.ended })
})

function handleChange(
  page: Page,
  open: OpenLesson | undefined,
  before: OpenLesson | undefined,
): void {
  if (open?.session !== before?.session) cancelScripts(page)
  if (before && before.source.id !== open?.source.id) closeFiles(page, before.lesson)
  if (!open) page.editor.restoreStarter()
  const isSameStep = open?.session === before?.session && open?.status.step === before?.status.step
  if (!isSameStep) forgetScriptRuns(page)
  if (!open) return
  if (isSameStep && before) announceChanges(open, before)
  else arrangeStep(open)
  // The same exam may open again, now with its solutions.
  const isNewExamText = open.lesson.exam && open.lesson !== before?.lesson
  if (open.status === before?.status && !isNewExamText) return
  // If two tabs have a lesson open, the tab that the user works in holds the attempt.
  const { present, start } = page.run
  if (present === open.session) void recordRun(open, start.id)
  if (open.lesson.exam) void recordExam(open)
  else if (!isSameStep) void recordEarnedSteps(open)
  else if (phaseOf(open) === 'done') void recordEarnedSteps(open, open.status.step)
  if (phaseOf(open) === 'done') slowDown(open)
}

/** Slows a fast clock down, so that the stage stays as Why describes it. */
function slowDown({ session }: OpenLesson): void {
  const speed = session.lab.get()?.speed ?? 1
  if (speed === 'max' || speed > 1) void setSpeed(session, 1)
}

/** The status of the latest step that has begun in a session. Undefined if none has. */
export function statusIn({ lab }: Session): StepStatus | undefined {
  return lab.get()?.steps?.at(-1)
}

function readStatus(session: Session): void {
  const { open } = lessonStore(session.page).getState()
  const status = statusIn(session)
  if (!open || !status || (status === open.status && session === open.session)) return
  updateOpenLesson(session.page, {
    ...(status.step === open.status.step ? {} : newStepView),
    ...(session === open.session ? {} : { slide: undefined }),
    session,
    status,
  })
}

/** The lesson moves along to a run that continues from an earlier moment, and ends with any other. */
function handleRunSwitch(session: Session, shownBefore: Session): void {
  const { page } = session
  const { open } = lessonStore(page).getState()
  if (session === open?.session) return
  // An exam can't be continued from a moment before its end.
  if (open && !open.lesson.exam && session === shownBefore && statusIn(session)) {
    readStatus(session)
    return
  }
  leaveLesson(page)
  if (open) notify(page, 'The lesson closed with its cluster. Continue it from Learn.')
}
