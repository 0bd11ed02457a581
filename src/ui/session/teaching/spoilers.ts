// What the page hides so that a learner can work it out. `kinds/symptoms.ts` reduces the stage's
// views to what remains.

import type { HiddenReason } from '#engine/client/connection'
import { hiddenReasonTexts } from '#engine/lab/explanations/hidden-reasons'
import { hasTrait } from '#teaching/lessons/format/lesson-traits'
import type { Page } from '../owners/page'
import { computedStore, pageStore } from '../owners/stores'
import { notify } from '../view/ui-state'
import {
  hasBriefNarrator,
  isDiagnosing,
  isExamRunning,
  lessonStore,
  type OpenLesson,
  phaseOf,
  stepOf,
} from './open-lesson'

/** The reasons to hide something. They outlive a session, because Back opens another one. */
export interface Spoilers {
  /** Whether a lesson has yet to open after a reload. Until then, both of the next two are assumed. */
  readonly isRestoring?: boolean
  /** Whether a lesson waits for a prediction. */
  readonly isQuestionOpen: boolean
  /** Whether the narrator shows only headlines, because a later step asks for the cause. */
  readonly isBrief?: boolean
  /** Whether an exam is running, or a challenge is unsolved and the user has taken no hint. */
  readonly isDiagnosing: boolean
  /** Whether a link opened in exercise mode, and the user hasn't revealed the explanations. */
  readonly isExercise: boolean
  /**
   * The virtual time at which the setup of the lesson or exercise ended, or 0. The page does not list
   * the actions of the setup, and Back stops here.
   */
  readonly startEndedAt: number
}

const exerciseStore = pageStore<{ readonly from?: number | undefined }>(() => ({}))

function awaitsPrediction(open: OpenLesson): boolean {
  const { lesson, slide = 'task' } = open
  const canChange =
    hasTrait(lesson, 'openPredictions') && stepOf(open).prediction && slide === 'task'
  return Boolean(canChange) || phaseOf(open) === 'question'
}

export const spoilersStore = computedStore([lessonStore, exerciseStore], (page): Spoilers => {
  const { open, restoring } = lessonStore(page).getState()
  const { from } = exerciseStore(page).getState()
  const isRestoring = !open && restoring !== undefined
  const firstStep = open && (open.session.lab.get()?.steps?.[0] ?? open.status)
  return {
    isRestoring,
    isQuestionOpen: open ? awaitsPrediction(open) : isRestoring,
    isBrief: open && hasBriefNarrator(open),
    isDiagnosing: open ? isDiagnosing(open) || isExamRunning(open) : isRestoring,
    isExercise: from !== undefined,
    startEndedAt: firstStep?.beganAt ?? from ?? 0,
  }
})

export const spoilersOf = (page: Page): Spoilers => spoilersStore(page).getState()

/** Begins an exercise whose setup ended at `from`. Ends the exercise, if any, if it is undefined. */
export function setExercise(page: Page, from: number | undefined): void {
  exerciseStore(page).setState({ from })
}

/** Whether the page hides causes, advice and forecasts. */
export function hidesExplanations(state: Spoilers): boolean {
  return state.isQuestionOpen || hidesMachineFaults(state)
}

/**
 * Whether the page also hides cut and slow links and a worker's processes, which no real dashboard
 * shows. A question keeps them, because it may be about them.
 */
export function hidesMachineFaults(state: Spoilers): boolean {
  return state.isDiagnosing || state.isExercise
}

/** Undefined if the page hides no explanations. */
export function hiddenReasonName(state: Spoilers): HiddenReason | undefined {
  if (state.isRestoring) return 'restoring'
  if (state.isQuestionOpen) return 'question'
  if (state.isDiagnosing) return 'challenge'
  return state.isExercise ? 'exercise' : undefined
}

/** Why an action that explains is unavailable. Undefined if the page hides no explanations. */
export function hiddenReason(state: Spoilers): string | undefined {
  const name = hiddenReasonName(state)
  return name && hiddenReasonTexts[name]
}

/** Runs an action that explains, or shows a notice with the reason why it is unavailable. */
export function unlessHidden(page: Page, explain: () => void): void {
  const reason = hiddenReason(spoilersOf(page))
  if (reason) notify(page, reason)
  else explain()
}
