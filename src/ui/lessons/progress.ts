// The user's progress in all lessons, which every browser tab reads and writes.
import { readSetting, storageKey, writeSetting } from '../base/saved-data'
import type { Page } from '../session/owners/page'
import { pageStore, perPage } from '../session/owners/stores'
import { openWorkOf } from '../session/runs/open-work'
import { mergeProgress } from './merge-progress'
import {
  countOf,
  fieldsOf,
  type LessonProgress,
  lessonProgressOf,
  mergeStep,
  noProgress,
  noStepProgress,
  PROGRESS_FORMAT,
  parseProgress,
  type StoredProgress,
  type StoredStep,
} from './progress-format'

const readProgress = (): StoredProgress => parseProgress(readSetting('progress')) ?? noProgress

/**
 * `base` is the stored progress on which this page's changes build, while `localStorage` doesn't take
 * them. It is undefined if all changes are stored.
 */
const unstoredOf = perPage<{ base?: StoredProgress | undefined }>(() => ({}))

export const progressStore = pageStore<StoredProgress>(readProgress, (store, page) => {
  const unstored = unstoredOf(page)
  const reload = ({ key }: StorageEvent) => {
    if (key === storageKey('progress') && !unstored.base) store.setState(readProgress(), true)
  }
  globalThis.addEventListener?.('storage', reload, { signal: page.ended })
  openWorkOf(page).add((isErased) => {
    if (isErased && store.getState() !== noProgress) unstored.base = noProgress
    if (unstored.base) updateProgress(page, (progress) => progress)
    return !unstored.base
  })
})

/**
 * Applies a change to the stored progress, which another tab may have just written. Progress that a
 * newer version stored is never overwritten.
 */
export function updateProgress(
  page: Page,
  change: (progress: StoredProgress) => StoredProgress,
): void {
  const stored = readSetting('progress')
  const unstored = unstoredOf(page)
  const own = progressStore(page).getState()
  const theirs = parseProgress(stored)
  const next = change(
    theirs && unstored.base ? mergeProgress(unstored.base, own, theirs) : (theirs ?? own),
  )
  const isNewer = (countOf(fieldsOf(stored).format) ?? 0) > PROGRESS_FORMAT
  unstored.base = !isNewer && writeSetting('progress', next) ? undefined : (theirs ?? noProgress)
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
  changes: Partial<StoredStep>,
): void {
  updateLessonProgress(page, id, ({ steps }) => ({
    steps: { ...steps, [step]: mergeStep(steps[step] ?? noStepProgress, changes) },
  }))
}
