// Applies the open step's `Show` to the stage.
import { directionOf } from '../../lessons/play/direction'
import type { Page } from '../session/owners/page'
import { direct, directionStore } from '../session/view/direction-state'
import { presenterStore } from '../session/view/presenter-mode'
import { isDiagnosing, lessonStore, type OpenLesson, phaseOf, stepOf } from './open-lesson'
import { slideRequestsStore } from './presenter/slide-requests'
import { hidesWhy, verdictOf } from './verdict'

function directionIn(open: OpenLesson) {
  const { page } = open.session
  const slides = presenterStore(page).getState().on
    ? slideRequestsStore(page).getState()
    : undefined
  const isDone = phaseOf(open) === 'done'
  const recapped = slides?.isRecap && !isDone && open.lesson.steps[open.status.step - 1]
  const hasWhy = isDone && !hidesWhy(verdictOf(open))
  const showsWhy = Boolean(recapped) || (hasWhy && (!slides || slides.afterRun === 'why'))
  return directionOf(recapped || stepOf(open), { showsWhy, isDiagnosing: isDiagnosing(open) })
}

/** Directs the stage. The user's changes stay until the direction changes, or the step restarts. */
export function directStage(page: Page, isNewStep = false): void {
  const { open } = lessonStore(page).getState()
  const direction = open && !open.lesson.exam ? directionIn(open) : undefined
  const isSame =
    JSON.stringify(direction) === JSON.stringify(directionStore(page).getState().lesson)
  if (isNewStep || !isSame) direct(page, 'lesson', direction && { ...direction })
}
