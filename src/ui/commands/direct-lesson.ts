import type { StageDirection } from '#engine/lab/lessons/stage-direction'
import type { Page } from '../session/owners/page'
import { direct, directionStore } from '../session/view/direction-state'

/** Directs the stage for a lesson. The pictures of its lines follow once the YAML parser has loaded. */
export function directLesson(page: Page, direction: StageDirection | undefined): void {
  direct(page, 'lesson', direction)
  if (!direction?.lines || 'open' in direction) return
  void import('./manifest/shown-lines').then(({ withLinePictures }) => {
    const isCurrent = directionStore(page).getState().lesson === direction
    if (isCurrent) direct(page, 'lesson', withLinePictures(direction))
  })
}
