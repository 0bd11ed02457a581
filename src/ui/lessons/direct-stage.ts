// Computes the stage's direction from the open step's `Show`.
import { directionOf } from '../../lessons/play/direction'
import { directLesson } from '../commands/direct-lesson'
import type { Page } from '../session/owners/page'
import { computedStore } from '../session/owners/stores'
import {
  isDiagnosing,
  lessonStore,
  type OpenLesson,
  phaseOf,
  stepOf,
} from '../session/teaching/open-lesson'
import { presenterStore } from '../session/view/presenter-mode'
import { slideRequestsStore } from './presenter/slide-requests'
import { comparisonsStore, hidesWhy, verdictOf } from './verdict'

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

const stepDirectionStore = computedStore(
  [lessonStore, comparisonsStore, presenterStore, slideRequestsStore],
  (page) => {
    const { open } = lessonStore(page).getState()
    if (!open || open.lesson.exam) return undefined
    return { step: `${open.session.id} ${open.status.step}`, direction: directionIn(open) }
  },
)

/** Directs the stage from now on. The user's changes stay until the direction or the step changes. */
export function directStage(page: Page): void {
  stepDirectionStore(page).subscribe((step) => {
    directLesson(page, step?.direction && { ...step.direction })
  })
}
