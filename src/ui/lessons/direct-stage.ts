// Computes the stage's direction from the open step's `Show`.
import { directionOf } from '#teaching/lessons/play/direction'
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
import { comparisonsStore, hidesWhy, verdictOf } from './verdict'

function directionIn(open: OpenLesson) {
  const isPresenting = presenterStore(open.session.page).getState().on
  const hasWhy = phaseOf(open) === 'done' && !hidesWhy(verdictOf(open))
  const showsWhy = hasWhy && (!isPresenting || open.slide === 'answer')
  return directionOf(stepOf(open), { showsWhy, isDiagnosing: isDiagnosing(open) })
}

const stepDirectionStore = computedStore(
  [lessonStore, comparisonsStore, presenterStore],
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
