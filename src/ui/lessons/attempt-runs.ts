// The stored runs in which the user continues a lesson: one for each `Start`. Replacing or losing one
// loses no earned step, because those have proofs of their own.
import type { Lesson } from '#teaching/lessons/format/lesson'
import { revisionOf } from '#teaching/lessons/format/revision'
import { originOf } from '#teaching/lessons/play/start'
import type { Page } from '../session/owners/page'
import { flushRun } from '../session/runs/persist-run'
import { deleteProofs } from '../session/runs/proofs'
import { findRun, runNameOf, setRunName } from '../session/runs/storage'
import { deleteRunIfUnlocked } from '../session/runs/tab-run'
import type { OpenLesson } from '../session/teaching/open-lesson'
import { loadProofs } from './earned-steps'
import { progressIn, updateLessonProgress } from './progress'
import type { LessonProgress } from './progress-format'
import { hasFinishedRevision } from './suggestions'
import { ownVariant } from './variants'

function attemptName({ title }: Lesson, first: number): string {
  return first === 0 ? title : `${title}, from step ${first + 1}`
}

/**
 * Records the open step and its run as the place where the lesson continues, and names the run so that it
 * is never pruned. Returns the id of the run that it replaces. Undefined if there is none, or the user has
 * renamed it.
 */
export async function recordRun(
  { session, source, lesson, status }: OpenLesson,
  id: string | undefined,
): Promise<string | undefined> {
  const first = originOf(lesson, status.step).firstStep
  const replaced = progressIn(session.page, source.id).runs[first]?.id
  const revision = revisionOf(lesson)
  const variant = lesson.variant?.number
  const own = lesson.variant && ownVariant(session.page, source.id)
  updateLessonProgress(session.page, source.id, (progress) => ({
    variant: own,
    revision: hasFinishedRevision(source.id, progress) ? progress.revision : revision,
    runs:
      id === undefined ? progress.runs : { ...progress.runs, [first]: { id, revision, variant } },
    latestStep: status.step,
  }))
  if (id === undefined || id === replaced) return undefined
  const name = attemptName(lesson, first)
  await replaceName(id, '', name)
  return replaced !== undefined && (await replaceName(replaced, name, '')) ? replaced : undefined
}

/** False if the run has another name than `from`, or storage fails, which the page reports itself. */
async function replaceName(id: string, from: string, to: string): Promise<boolean> {
  const isMatch = (await runNameOf(id).catch(() => undefined)) === from
  if (isMatch) await setRunName(id, to).catch(() => {})
  return isMatch
}

/** Deletes a run that a retry has replaced, so that retries don't push the user's own runs out. */
export async function deleteReplacedRun(page: Page, id: string): Promise<void> {
  await flushRun(page)
  const run = await findRun(id).catch(() => undefined)
  if (run) await deleteRunIfUnlocked(run)
}

/** Removes the earned steps, and the attempts at later `Start`s. Predictions and hints stay recorded. */
export async function clearEarnedSteps({ session, source, lesson }: OpenLesson): Promise<void> {
  await deleteProofs(await loadProofs(session.page, source.id))
  const { 0: first, ...later } = progressIn(session.page, source.id).runs
  updateLessonProgress(session.page, source.id, ({ steps }): Partial<LessonProgress> => {
    const undone = Object.entries(steps).map(([key, step]) => [key, { ...step, isDone: false }])
    return { steps: Object.fromEntries(undone), runs: first ? { 0: first } : {} }
  })
  for (const [step, { id }] of Object.entries(later)) {
    await replaceName(id, attemptName(lesson, Number(step)), '')
  }
}
