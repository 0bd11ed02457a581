// Keeps the open lesson in step with its run, and the rest of the page in step with the lesson.

import type { StepStatus } from '../../lab/lessons/lesson-step'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { perPage } from '../session/owners/stores'
import { readProofs } from '../session/runs/proofs'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { spoilersOf, spoilersStore } from '../session/teaching/spoilers'
import { raisePanel } from '../session/view/panel-order'
import { presenterStore } from '../session/view/presenter-mode'
import { notify } from '../session/view/ui-state'
import { announceChanges } from './announcements'
import { arrangeStep } from './arrange-step'
import { recordRun } from './attempt-runs'
import { directStage } from './direct-stage'
import { recordEarnedSteps } from './earned-steps'
import { recordExam } from './exam/sitting'
import { setSpeed } from './lesson-actions'
import { closeFiles } from './lesson-files'
import {
  isDiagnosing,
  isExamRunning,
  type LessonState,
  lessonStore,
  newStepView,
  type OpenLesson,
  phaseOf,
  updateOpenLesson,
} from './open-lesson'
import { slideRequestsStore } from './presenter/slide-requests'
import { cancelScripts, forgetScriptRuns } from './script-queue'
import { writeTabLesson } from './tab-lesson'
import { comparisonsStore } from './verdict'

export function showLessonTab(page: Page): void {
  lessonTabStore(page).setState({ isOpen: true })
  raisePanel(page, 'lesson')
}

/** Closes the lesson. Its cluster stays on the stage. */
export function leaveLesson(page: Page): void {
  trackLesson(page)
  lessonStore(page).getState().opening?.cancel()
  lessonStore(page).setState({ open: undefined, failure: undefined })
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
    updateLessonTab(page, state)
    if (state.open !== before.open) handleChange(page, state, before.open)
  })
  for (const source of [comparisonsStore, presenterStore, slideRequestsStore]) {
    source(page).subscribe(() => directStage(page))
  }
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

function updateLessonTab(page: Page, state: LessonState): void {
  const { open, opening, failure } = state
  if (!open && !opening && !failure) {
    writeTabLesson(undefined)
    lessonTabStore(page).setState({ isOpen: false })
  }
  // After a reload, the exam's screen stays while its run is replayed.
  const examView = open?.lesson.exam && (isExamRunning(open) ? 'screen' : 'review')
  if (open || !opening)
    lessonTabStore(page).setState({ examView, isChallenge: open?.lesson.isChallenge })
}

function handleChange(page: Page, { open }: LessonState, before: OpenLesson | undefined): void {
  writeTabLesson(open)
  spoilersStore(page).setState(lessonSpoilers(page, open))
  if (open?.session !== before?.session) cancelScripts(page)
  if (before && before.source.id !== open?.source.id) closeFiles(page, before.lesson)
  if (!open) page.features.editor?.restoreStarter()
  const isSameStep = open?.session === before?.session && open?.status.step === before?.status.step
  if (!isSameStep) forgetScriptRuns(page)
  directStage(page, !isSameStep)
  if (!open) return
  if (isSameStep && before) announceChanges(open, before)
  // A step in another run gets its files after the switch, which would clear a notice about them.
  else if (!lessonStore(page).getState().opening) arrangeStep(open)
  if (open.status === before?.status) return
  // If two tabs have a lesson open, the tab that the user works in holds the attempt.
  const { present, start } = page.run
  if (present === open.session) void recordRun(open, start.id)
  if (open.lesson.exam) void recordExam(open)
  else if (!isSameStep) void recordEarnedSteps(open)
  else if (phaseOf(open) === 'done') void recordEarnedSteps(open, open.status.step)
  if (phaseOf(open) !== 'done') return
  slowDown(open)
  lessonTabStore(page).setState(({ stepsDone = 0 }) => ({ stepsDone: stepsDone + 1 }))
}

/** Slows a fast clock down, so that the stage stays as Why describes it. */
function slowDown({ session }: OpenLesson): void {
  const speed = session.lab.get()?.speed ?? 1
  if (speed === 'max' || speed > 1) void setSpeed(session, 1)
}

function lessonSpoilers(page: Page, open: OpenLesson | undefined) {
  if (!open) {
    const { isExercise, startEndedAt } = spoilersOf(page)
    return {
      isQuestionOpen: false,
      isDiagnosing: false,
      startEndedAt: isExercise ? startEndedAt : 0,
    }
  }
  return {
    isQuestionOpen: phaseOf(open) === 'question',
    isDiagnosing: isDiagnosing(open) || isExamRunning(open),
    startEndedAt: open.session.lab.get()?.steps?.[0]?.beganAt ?? open.status.beganAt,
  }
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
    session,
    status,
  })
}

/** The lesson moves along to a run that continues from an earlier moment, and ends with any other. */
function handleRunSwitch(session: Session, shownBefore: Session): void {
  const { page } = session
  const { open } = lessonStore(page).getState()
  if (session === open?.session) {
    // The switch has ended any exercise, which shares these settings.
    spoilersStore(page).setState(lessonSpoilers(page, open))
    return
  }
  // An exam can't be continued from a moment before its end.
  if (open && !open.lesson.exam && session === shownBefore && statusIn(session)) {
    readStatus(session)
    return
  }
  leaveLesson(page)
  if (open) notify(page, 'The lesson closed with its cluster. Continue it from Learn.')
}
