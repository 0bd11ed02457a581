// Saves the progress in all lessons to a file, and merges such a file into this browser's progress.
import type { RunFile } from '#engine/lab/runs/run-file'
import { blankUnreadTexts } from '#engine/lab/runs/unread-texts'
import { findLesson } from '#teaching/lessons/catalog'
import { holdProgress, PROGRESS_BYTES_MAX } from '../../base/modes/carried-progress'
import { findMembership, isSameName, writeMembership } from '../../base/modes/class-members'
import { randomUuid } from '../../base/random-uuid'
import { downloadText } from '../../base/sharing/download'
import { type ChosenFile, readTextFile, unreadableText } from '../../base/sharing/text-file'
import { formatCount } from '../../base/words'
import type { Page } from '../../session/owners/page'
import { flushRun } from '../../session/runs/persist-run'
import { setRunName } from '../../session/runs/storage'
import { ENGINE_VERSION } from '../../session/runs/tab-run'
import { lessonStore } from '../../session/teaching/open-lesson'
import { notify } from '../../session/view/ui-state'
import { addProofs, loadProofs, migratedProofs } from '../earned-steps'
import { mergeRounds } from '../exam/attempts'
import { progressIn, progressStore, updateLessonProgress, updateProgress } from '../progress'
import {
  type AttemptRun,
  betterScore,
  hasBegun,
  type LessonProgress,
  mergeAttempts,
} from '../progress-format'
import { loadRunFile, storeRunFile } from '../stored-run-file'
import { hasFinishedRevision } from '../suggestions'
import { leaveLesson } from '../track-lesson'
import { showError } from './homework-dialog'
import { isAhead, mergeSteps, parseProgressFile, serializeProgress } from './progress-file'

export async function saveProgress(page: Page): Promise<void> {
  await flushRun(page)
  const progress = progressStore(page).getState()
  // These runs continue on the other computer, where a later check may read an open tab's file.
  const openTexts = page.features.editor?.files().map(({ text }) => text)
  const runs = new Map<string, RunFile>()
  for (const { id } of Object.values(progress.lessons).flatMap(({ runs }) => Object.values(runs))) {
    const run = await loadRunFile(id)
    if (run) runs.set(id, blankUnreadTexts(run, openTexts))
  }
  const proofs = (
    await Promise.all(Object.keys(progress.lessons).map((lessonId) => loadProofs(page, lessonId)))
  ).flat()
  const own = findMembership()
  const student = own && { code: own.code, key: own.key, name: own.name, seat: own.seat }
  downloadText('kubarium-progress.json', serializeProgress({ progress, runs, proofs, student }))
}

/** Returns the content of a progress file, or an error message for the user. */
async function readProgress(file: ChosenFile) {
  if (file.size > PROGRESS_BYTES_MAX) return 'The file is too large to contain progress.'
  const decoded = await readTextFile(file)
  if ('reason' in decoded) return unreadableText(decoded.reason)
  return parseProgressFile(decoded.text, ENGINE_VERSION)
}

export async function openProgress(page: Page, file: ChosenFile): Promise<void> {
  const parsed = await readProgress(file)
  if (typeof parsed === 'string') return showError(page, `Couldn't open ${file.name}`, parsed)
  const { student } = parsed
  const own = findMembership()
  const isOtherSeat = own && student?.seat && student.code === own.code && student.key !== own.key
  if (isOtherSeat && !isSameName(student.name, own.name)) {
    const advice = "If that is you, open the class's link and choose Open progress file."
    return showError(page, `Couldn't open ${file.name}`, `It belongs to ${student.name}. ${advice}`)
  }
  if (isOtherSeat) {
    // The student has joined again on this computer. The file's results belong to the first seat.
    await holdProgress(own, serializeProgress(parsed))
    // Until the page ends, its client may store the second seat again.
    addEventListener('pagehide', () =>
      writeMembership({ ...own, key: student.key, seat: student.seat }),
    )
    return location.reload()
  }
  const lessons = Object.entries(parsed.progress.lessons)
  await flushRun(page)
  updateProgress(page, (local) => ({ ...local, variant: parsed.progress.variant ?? local.variant }))
  for (const [id, added] of lessons) {
    await loadProofs(page, id)
    await addProofs(parsed.proofs.filter(({ lessonId }) => lessonId === id))
    await addProofs(await migratedProofs(id, added, async (run) => parsed.runs.get(run)))
    // Without IndexedDB, the lesson continues from the proofs in memory.
    const runs = await storeRunsAhead(page, id, added, parsed.runs).catch(() => ({}))
    const isAdopted = Object.keys(runs).length > 0
    if (isAdopted && lessonStore(page).getState().open?.source.id === id) leaveLesson(page)
    updateLessonProgress(page, id, (local) => ({
      revision: hasFinishedRevision(id, local) ? local.revision : added.revision,
      variant: isAdopted || !hasBegun(local) ? added.variant : local.variant,
      steps: mergeSteps(local, added),
      runs: { ...local.runs, ...runs },
      attempts: mergeAttempts(local.attempts, added.attempts),
      allowsOneAttempt: local.allowsOneAttempt ?? added.allowsOneAttempt,
      // The rules of a class hold only in that class.
      ...(own && student?.code === own.code && mergeRounds(local, added)),
      score: betterScore(local.score, added.score),
      sitting: isAdopted ? added.sitting : (local.sitting ?? added.sitting),
      latestStep: isAdopted ? added.latestStep : local.latestStep,
    }))
  }
  notify(page, `Added the progress in ${formatCount(lessons.length, 'lesson')}.`, 'good')
}

/**
 * Stores the file's runs of a lesson that are ahead of this browser's, and returns the copies. The
 * runs that they replace stay in the Runs dialog.
 */
async function storeRunsAhead(
  page: Page,
  lessonId: string,
  added: LessonProgress,
  runs: ReadonlyMap<string, RunFile>,
): Promise<LessonProgress['runs']> {
  const local = progressIn(page, lessonId)
  const name = `${findLesson(lessonId)?.title ?? 'A lesson'}, from a file`
  const copies: { [step: number]: AttemptRun } = {}
  for (const [key, { id, revision, variant }] of Object.entries(added.runs)) {
    const run = runs.get(id)
    const own = await loadRunFile(local.runs[Number(key)]?.id)
    if (run && (!own || isAhead({ run, progress: added }, { run: own, progress: local }))) {
      const copy = { id: randomUuid(), revision, variant }
      // The name keeps the run from being pruned.
      await setRunName(copy.id, name)
      await storeRunFile(run, copy.id)
      copies[Number(key)] = copy
    }
  }
  return copies
}
