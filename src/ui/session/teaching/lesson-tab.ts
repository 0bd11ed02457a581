import { isEmbedded } from '../../base/embedded'
import { storageKey } from '../../base/saved-data'
import { pageStore } from '../owners/stores'

/** Null if the tab has no lesson, or its record is damaged. */
function readStoredLesson(): { readonly isExamRunning?: unknown } | null {
  try {
    return isEmbedded ? null : JSON.parse(sessionStorage.getItem(storageKey('lesson')) ?? 'null')
  } catch {
    return null
  }
}

export const hasStoredLesson = (): boolean => readStoredLesson() !== null

interface LessonTab {
  /** Whether the left panel has a Lesson tab. No code for lessons loads while it has none. */
  readonly isOpen: boolean
  readonly isChallenge?: boolean
  /** Whether the user has to think of commands in the open step. */
  readonly needsTyping?: boolean
  /** Counts the steps that were done, so that the editor can drop the errors made on the way. */
  readonly stepsDone?: number
  /** An exam's `screen` replaces the page, and its `review` is in the tab. Undefined without an exam. */
  readonly examView: 'screen' | 'review' | undefined
}

export const lessonTabStore = pageStore<LessonTab>(() => ({
  isOpen: hasStoredLesson(),
  examView: readStoredLesson()?.isExamRunning ? 'screen' : undefined,
}))
