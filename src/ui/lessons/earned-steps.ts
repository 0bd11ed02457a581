// A step is earned if it has a proof. The lesson's menu and Save result both read the proofs.

import type { RunFile } from '#engine/lab/runs/run-file'
import { jsonEqual } from '#engine/std/json-equal'
import { revisionOf } from '#teaching/lessons/format/revision'
import { stepsBegunIn, stepsPlayedIn } from '#teaching/lessons/results/run-steps'
import { findRevision } from '#teaching/lessons/revisions'
import { SECOND } from '../base/time'
import type { Page } from '../session/owners/page'
import { findProof, type Proof, proofsOf, putProof, readProofs } from '../session/runs/proofs'
import type { OpenLesson } from '../session/teaching/open-lesson'
import {
  progressIn,
  progressStore,
  recordStep,
  requestPersistence,
  updateProgress,
} from './progress'
import type { LessonProgress } from './progress-format'
import { loadRunFile, runFileOf } from './stored-run-file'

/** A run that lasts longer, as in a tab that was left open, may exceed the verifier's limits. */
export const SHORT_RUN_TIME_MAX = 2 * 3_600 * SECOND

/** Whether `run` is as safe to hand in as `proof`. */
export function canReplace(run: RunFile, proof: RunFile): boolean {
  return run.time <= Math.max(proof.time, SHORT_RUN_TIME_MAX)
}

/** Whether `run` has the whole history of `earlier`, and so proves the same steps. */
export function continues(run: RunFile, earlier: RunFile): boolean {
  const { engine, inputs, time } = earlier
  const nextAt = run.inputs[inputs.length]?.at ?? run.time
  const beginning = run.inputs.slice(0, inputs.length)
  return run.engine === engine && nextAt >= time && jsonEqual(beginning, inputs)
}

/**
 * Stores a proof of each step that the student has solved in the open run, and returns that run. Undefined
 * if its engine has closed or crashed. `justSolved` is the step that has just become done, if any.
 */
export async function recordEarnedSteps(
  { source, lesson, session }: OpenLesson,
  justSolved?: number,
): Promise<RunFile | undefined> {
  const run = await runFileOf(session).catch(() => undefined)
  if (!run) return undefined
  const revision = revisionOf(lesson)
  const variant = lesson.variant?.number
  const played = stepsPlayedIn(run)
  const isKept = (old: Proof) => {
    // A lesson that has gained a step counts as finished only with the runs of its earlier revision.
    const isEarlier = (findRevision(source.id, old.revision)?.hash ?? revision) !== revision
    if (isEarlier && old.step !== justSolved) return true
    return !canReplace(run, old.run) || continues(run, old.run)
  }
  for (const step of run.state?.stepsDone?.filter((step) => !played.has(step)) ?? []) {
    const old = findProof(source.id, step)
    if (!old || !isKept(old)) await putProof({ lessonId: source.id, step, revision, variant, run })
    recordStep(session.page, source.id, step, { isDone: true })
    // A step without goals is done as soon as it opens.
    if (lesson.steps[step]?.goals.length) void requestPersistence(session.page)
  }
  return run
}

/** Adds the proofs of the steps that have none, or only a migrated one. */
export async function addProofs(proofs: readonly Proof[]): Promise<void> {
  for (const proof of proofs) {
    const old = findProof(proof.lessonId, proof.step)
    if (!old || (proof.revision && !old.revision)) await putProof(proof)
  }
}

/** Progress of format 1 has no proofs. Its attempts stand in for the steps that it marks as done. */
export async function migratedProofs(
  lessonId: string,
  { steps, runs }: LessonProgress,
  loadRun: (id: string) => Promise<RunFile | undefined>,
): Promise<readonly Proof[]> {
  const proofs: Proof[] = []
  for (const { id, revision } of Object.values(runs)) {
    const run = revision === undefined ? await loadRun(id) : undefined
    if (!run) continue
    const played = stepsPlayedIn(run)
    const done = stepsBegunIn(run).filter((step) => steps[step]?.isDone && !played.has(step))
    proofs.push(...done.map((step) => ({ lessonId, step, revision, run })))
  }
  return proofs
}

/** Returns a lesson's proofs, with those from other tabs and earlier versions. */
export async function loadProofs(page: Page, lessonId: string): Promise<readonly Proof[]> {
  await readProofs(lessonId)
  await addProofs(await migratedProofs(lessonId, progressIn(page, lessonId), loadRunFile))
  return proofsOf(lessonId)
}

/** Stores the proofs of all lessons, and then the progress in this version's format. */
export async function migrateProgress(page: Page): Promise<void> {
  for (const id of Object.keys(progressStore(page).getState().lessons)) await loadProofs(page, id)
  updateProgress(page, (progress) => progress)
}
