// The user's progress in all lessons, which every browser tab reads and writes.
import { readSetting, writeSetting } from '../base/saved-data'
import type { Page } from '../session/owners/page'
import { pageStore, perPage } from '../session/owners/stores'
import {
  countOf,
  fieldsOf,
  type LessonProgress,
  lessonProgressOf,
  mergeStep,
  noProgress,
  noStepProgress,
  PROGRESS_FORMAT,
  type Progress,
  parseProgress,
  type StepProgress,
} from './progress-format'

const readProgress = (): Progress => parseProgress(readSetting('progress')) ?? noProgress

/** `isStored` is false while the latest change is only in memory, because `localStorage` didn't take it. */
const lastWriteOf = perPage(() => ({ isStored: true }))

export const progressStore = pageStore<Progress>(readProgress, (store, page) => {
  const reload = () => lastWriteOf(page).isStored && store.setState(readProgress(), true)
  globalThis.addEventListener?.('storage', reload, { signal: page.ended })
})

/**
 * Applies a change to the stored progress, which another tab may have just written. Progress that a
 * newer version stored is never overwritten.
 */
export function updateProgress(page: Page, change: (progress: Progress) => Progress): void {
  const stored = readSetting('progress')
  const lastWrite = lastWriteOf(page)
  const next = change(
    (lastWrite.isStored && parseProgress(stored)) || progressStore(page).getState(),
  )
  const isNewer = (countOf(fieldsOf(stored).format) ?? 0) > PROGRESS_FORMAT
  lastWrite.isStored = !isNewer && writeSetting('progress', next)
  progressStore(page).setState(next, true)
}

/** `isRefused` is true if the browser may evict the progress, as Safari does after a week. */
export const persistentStorageStore = pageStore(() => ({ isRequested: false, isRefused: false }))

/** Firefox prompts the user, so call this only once there is finished work to keep. */
export async function requestPersistence(page: Page): Promise<void> {
  if (persistentStorageStore(page).getState().isRequested) return
  persistentStorageStore(page).setState({ isRequested: true })
  // Over plain HTTP, `navigator.storage` is undefined.
  const isGranted = await globalThis.navigator?.storage?.persist?.().catch(() => false)
  persistentStorageStore(page).setState({ isRefused: !isGranted })
}

export function progressIn(page: Page, id: string): LessonProgress {
  return lessonProgressOf(progressStore(page).getState(), id)
}

export function updateLessonProgress(
  page: Page,
  id: string,
  change: (lesson: LessonProgress) => Partial<LessonProgress>,
): void {
  updateProgress(page, (progress) => {
    const lesson = lessonProgressOf(progress, id)
    return { ...progress, lessons: { ...progress.lessons, [id]: { ...lesson, ...change(lesson) } } }
  })
}

export function recordStep(
  page: Page,
  id: string,
  step: number,
  changes: Partial<StepProgress>,
): void {
  updateLessonProgress(page, id, ({ steps }) => ({
    steps: { ...steps, [step]: mergeStep(steps[step] ?? noStepProgress, changes) },
  }))
}
