import { isEmbedded } from '../base/embedded'
import { pageStore } from '../base/stores'

/** The `sessionStorage` key for the lesson that this browser tab continues after a reload. */
export const OPEN_LESSON_KEY = 'kubarium.lesson'

export function hasStoredLesson(): boolean {
  try {
    return !isEmbedded && sessionStorage.getItem(OPEN_LESSON_KEY) !== null
  } catch {
    return false
  }
}

/** Whether the left panel has a Lesson tab. No code for lessons loads while it has none. */
export const useLessonTab = pageStore<{ readonly isOpen: boolean }>(() => ({
  isOpen: hasStoredLesson(),
}))
