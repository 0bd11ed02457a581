// A new attempt in the LMS begins with no stored data, and SCORM 1.2 doesn't pass its number. So the
// browser keeps the count of a student's attempts at an exam outside the LMS attempt's storage.
import { fnv1a32 } from '#engine/std/hash'
import { browserStorage, storageKey } from '../../base/saved-data'
import type { Page } from '../../session/owners/page'
import { progressIn, progressStore, updateLessonProgress } from '../progress'
import { type Attempts, mergeAttempts, parseAttempts } from '../progress-format'

/** Adds the student's earlier attempts in this browser to the progress, and stores the later ones. */
export function countEarlierAttempts(page: Page, studentId: string, examId: string): void {
  const key = `${storageKey('examAttempts')}${fnv1a32(JSON.stringify([studentId, examId]))}`
  updateLessonProgress(page, examId, ({ attempts }) => ({
    attempts: mergeAttempts(attempts, readAttempts(key)),
  }))
  progressStore(page).subscribe(() =>
    writeAttempts(key, mergeAttempts(readAttempts(key), progressIn(page, examId).attempts)),
  )
}

function readAttempts(key: string): Attempts | undefined {
  try {
    return parseAttempts(JSON.parse(browserStorage().getItem(key) ?? 'null'))
  } catch {
    // Storage is blocked or the record is damaged, so only the LMS's current attempt is counted.
    return undefined
  }
}

function writeAttempts(key: string, attempts: Attempts | undefined): void {
  try {
    if (attempts) browserStorage().setItem(key, JSON.stringify(attempts))
  } catch {
    // Storage is blocked or full, which the page reports when it stores the run.
  }
}
