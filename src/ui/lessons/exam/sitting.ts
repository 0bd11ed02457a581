// The user's attempt at the open exam: its start, its end and its score.

import { EXCLUSION_TEXTS, exclusionOf } from '#teaching/lessons/exam/class-rules'
import { hasReview } from '#teaching/lessons/exam/review'
import { percentOf, scoreExam } from '#teaching/lessons/exam/score'
import type { Lesson } from '#teaching/lessons/format/lesson'
import { revisionOf } from '#teaching/lessons/format/revision'
import type { LessonResult, SittingReport } from '#teaching/lessons/results/result-file'
import type { Page } from '../../session/owners/page'
import { deleteProofs, findProof, proofsOf, putProof } from '../../session/runs/proofs'
import type { LessonSource, OpenLesson } from '../../session/teaching/open-lesson'
import { continues } from '../earned-steps'
import { progressIn, progressStore, requestPersistence, updateLessonProgress } from '../progress'
import { betterScore, lessonProgressOf, type Sitting } from '../progress-format'
import { runFileOf } from '../stored-run-file'
import { canStartAttempt, isLimited, nextAttempt, recordReview, startAttempt } from './attempts'

/** Undefined until the user starts the exam. */
export function useSitting({ source }: OpenLesson): Sitting | undefined {
  return progressStore.use((progress) => lessonProgressOf(progress, source.id).sitting)
}

/** Stores the teacher's rule, so that it also holds when the exam opens from Learn. */
export function limitAttempts(page: Page, { id, allowsOneAttempt }: LessonSource): void {
  if (allowsOneAttempt !== undefined) updateLessonProgress(page, id, () => ({ allowsOneAttempt }))
}

/** `summary` describes the current attempt, or else the next one. */
export function useAttempts({ source }: OpenLesson) {
  const progress = progressStore.use((all) => lessonProgressOf(all, source.id))
  const { attempts, sitting, score, rules } = progress
  const [canStart, allowsOneAttempt] = [canStartAttempt(progress), isLimited(progress)]
  const attempt = sitting ? sitting.attempt : nextAttempt(progress)
  const hasPracticed = (attempts?.count ?? 0) > (progress.roundAttempts?.count ?? Infinity)
  const nextExclusion = canStart && exclusionOf(nextAttempt(progress), rules)
  const sentences = [
    (sitting || canStart) && `This is attempt ${attempt?.number ?? attempts?.count}.`,
    score && `Your best score is ${percentOf(score)}%${score.isTimed ? '' : ', untimed'}.`,
    allowsOneAttempt && 'Your teacher allows only one attempt.',
    hasPracticed && !rules?.countsPractice && EXCLUSION_TEXTS.practice,
    nextExclusion && EXCLUSION_TEXTS[nextExclusion],
  ]
  return { canStart, allowsOneAttempt, rules, summary: sentences.filter(Boolean).join(' ') }
}

export function startSitting({ session, source }: OpenLesson, isTimed: boolean): void {
  updateLessonProgress(session.page, source.id, (progress) => startAttempt(progress, isTimed))
}

export function updateSitting({ session, source }: OpenLesson, changes: Partial<Sitting>): void {
  updateLessonProgress(session.page, source.id, ({ sitting }) => ({
    sitting: sitting && { ...sitting, ...changes },
  }))
}

/** The wall time left, in whole seconds. Infinite in an untimed run. */
export function secondsLeft({ exam }: Lesson, sitting: Sitting): number {
  const { startedAtMs, isTimed, pausedMs = 0 } = sitting
  if (!exam || !isTimed) return Number.POSITIVE_INFINITY
  const endsAtMs = startedAtMs + pausedMs + exam.duration / 1000
  return Math.max(0, Math.ceil((endsAtMs - Date.now()) / 1000))
}

export function timeLeftText(seconds: number): string {
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')} left`
}

/** Stores a judged exam's score if it is the user's best, and its run as the proof of step 0. */
export async function recordExam({ source, lesson, status, session }: OpenLesson): Promise<void> {
  if (!status.tasks) return
  const { points, pointsMax } = scoreExam(lesson.steps, status.tasks)
  const isTimed = progressIn(session.page, source.id).sitting?.isTimed ?? false
  const latest = { points, pointsMax, isTimed }
  updateLessonProgress(session.page, source.id, (progress) => ({
    ...recordReview(progress, hasReview(lesson)),
    sitting: progress.sitting && { ...progress.sitting, points },
    score: betterScore(progress.score, latest),
  }))
  void requestPersistence(session.page)
  const run = await runFileOf(session).catch(() => undefined)
  const old = findProof(source.id, 0)
  if (!run || (old && continues(run, old.run))) return
  const revision = revisionOf(lesson)
  // After an update, the open run is only a replay, so the original stays the proof.
  if (old && (old.run.engine !== run.engine || old.revision !== revision)) return
  await putProof({ lessonId: source.id, step: 0, revision, variant: lesson.variant?.number, run })
  // The progress's subscribers also read the proofs.
  updateLessonProgress(session.page, source.id, () => ({}))
}

export function sittingReportOf({ isTimed, points, attempt }: Sitting): SittingReport {
  return { isTimed, points, attempt }
}

/** Returns the parts of a result file for the open exam. It has no run until it is judged. */
export async function collectExam(
  open: OpenLesson,
): Promise<Pick<LessonResult, 'runs' | 'sitting'>> {
  const { source, status } = open
  await recordExam(open)
  const { sitting } = progressIn(open.session.page, source.id)
  return {
    sitting: status.tasks && (sitting ? sittingReportOf(sitting) : { isTimed: false }),
    runs: proofsOf(source.id).map(({ run, revision, variant }) => ({ ...run, revision, variant })),
  }
}

/** Removes the previous attempt, except for its score and its part in the count. */
export async function clearSitting(page: Page, id: string): Promise<void> {
  updateLessonProgress(page, id, () => ({ sitting: undefined }))
  await deleteProofs(proofsOf(id))
}
