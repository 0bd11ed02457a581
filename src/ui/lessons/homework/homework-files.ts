// Opens the lessons, results and progress that the user drops on the page or picks.

import { encodingWarning } from '#engine/std/decode-text'
import { lessonLengthMax } from '#teaching/lessons/format/limits'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { type ChosenFile, readTextFile, unreadableText } from '../../base/sharing/text-file'
import type { Page } from '../../session/owners/page'
import { waitFor } from '../../session/sources/wait-for'
import { lessonStore } from '../../session/teaching/open-lesson'
import { notify } from '../../session/view/ui-state'
import { openLesson } from '../opening'
import { ownLesson } from '../sources'
import { closeDialog, showError } from './homework-dialog'
import { addResults, resultsStore, showResults } from './results'

export { openProgress, saveProgress } from './move-progress'

/** Undefined if the file can't be read, which it reports. A character takes at most four bytes. */
async function readLesson(page: Page, file: ChosenFile): Promise<string | undefined> {
  const fail = (message: string) => void showError(page, `Couldn't open ${file.name}`, message)
  if (file.size > 4 * lessonLengthMax) return fail('The file is too large to be a lesson.')
  const decoded = await readTextFile(file)
  if ('reason' in decoded) return fail(unreadableText(decoded.reason))
  const warning = encodingWarning(file.name, decoded)
  if (warning) notify(page, warning)
  return decoded.text
}

/** Opens a teacher's lesson. It also opens in a tab, where it can be tested and corrected. */
export async function openLessonFile(page: Page, file: ChosenFile): Promise<void> {
  const text = await readLesson(page, file)
  if (text === undefined) return
  closeDialog(page)
  page.editor.open(file.name, text)
  await openLesson(page, ownLesson(text))
}

/**
 * Verifies results against `lessonFile`, or else against the open lesson, or else against the lesson
 * whose results are in the table.
 */
export async function checkResults(
  page: Page,
  files: readonly ChosenFile[],
  lessonFile?: ChosenFile,
): Promise<void> {
  const lesson = lessonStore(page)
  // Results must not be judged by the previous lesson while another is being set up.
  await waitFor([lesson], () => !lesson.getState().opening)
  const source = lesson.getState().open?.source ?? resultsStore(page).getState().copy
  const text = lessonFile ? await readLesson(page, lessonFile) : source?.text
  const parsed = text === undefined ? undefined : parseLesson(text)
  if (text !== undefined && parsed?.ok) {
    showResults(page, { text, lesson: parsed.lesson })
    addResults(page, files)
  } else if (lessonFile) await openLessonFile(page, lessonFile)
  else
    showError(
      page,
      'Open the lesson first',
      'Your copy of the lesson has the checks that judge a result.',
    )
}
