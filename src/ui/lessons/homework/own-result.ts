import type { RunFile } from '#engine/lab/runs/run-file'
import { revisionOf } from '#teaching/lessons/format/revision'
import { originOf } from '#teaching/lessons/play/start'
import type { LessonResult, ResultRun, StepReport } from '#teaching/lessons/results/result-file'
import { stepsBegunIn } from '#teaching/lessons/results/run-steps'
import type { Page } from '../../session/owners/page'
import { findProof, proofsOf } from '../../session/runs/proofs'
import { THIS_BUILD } from '../../session/runs/this-build'
import type { OpenLesson } from '../../session/teaching/open-lesson'
import {
  canReplace,
  continues,
  loadProofs,
  recordEarnedSteps,
  SHORT_RUN_TIME_MAX,
} from '../earned-steps'
import { collectExam, sittingReportOf } from '../exam/sitting'
import { progressIn } from '../progress'
import { noStepProgress } from '../progress-format'
import { loadRunFile } from '../stored-run-file'

/**
 * Collects the user's result in the open lesson: the proofs of the earned steps, and the attempts at the
 * others, in which the teacher can see where the student stopped.
 */
export async function collectResult(open: OpenLesson): Promise<Omit<LessonResult, 'name'>> {
  const { source, lesson } = open
  const revision = revisionOf(lesson)
  const head = { ...THIS_BUILD, lesson: lesson.title, lessonId: source.id, revision }
  await loadProofs(open.session.page, source.id)
  if (lesson.exam) return { ...head, steps: [], ...(await collectExam(open)) }
  const current = await recordEarnedSteps(open)
  const attempts = [
    current && { ...current, variant: lesson.variant?.number },
    ...(await loadOtherAttempts(open)),
  ]
  const proven = provenRuns(source.id)
  const isWanted = (run: RunFile) =>
    run.engine === THIS_BUILD.engine &&
    (run.time <= SHORT_RUN_TIME_MAX || proven.length === 0) &&
    stepsBegunIn(run).some((step) => !findProof(source.id, step))
  const unfinished = attempts.flatMap((run) => (run && isWanted(run) ? { ...run, revision } : []))
  const steps = stepReports(open.session.page, source.id, lesson.steps.length)
  // An attempt never replaces a proof, because its later inputs may diverge on another engine.
  const runs = [...unfinished, ...withoutRedundant(proven)]
  return { ...head, steps, runs }
}

/** Returns the earned steps of a lesson whose proofs are loaded. */
export function storedResult(
  page: Page,
  { id, title }: { readonly id: string; readonly title: string },
): Omit<LessonResult, 'name'> {
  const proofs = proofsOf(id)
  const { revision, sitting } = progressIn(page, id)
  const stepCount = sitting ? 0 : 1 + Math.max(-1, ...proofs.map(({ step }) => step))
  const steps = stepReports(page, id, stepCount)
  const runs = withoutRedundant(provenRuns(id))
  const head = { ...THIS_BUILD, lesson: title, lessonId: id, revision }
  return { ...head, steps, sitting: sitting && sittingReportOf(sitting), runs }
}

const provenRuns = (lessonId: string): readonly ResultRun[] =>
  proofsOf(lessonId).map(({ run, revision, variant }) => ({ ...run, revision, variant }))

function stepReports(page: Page, lessonId: string, length: number): readonly StepReport[] {
  const { steps } = progressIn(page, lessonId)
  return Array.from({ length }, (_, step) => {
    const { prediction, predictedIn, hintsUsed, isSolutionShown } = steps[step] ?? noStepProgress
    return { prediction, predictedIn, hintsUsed, isSolutionShown }
  })
}

/** The attempts at this revision's other `Start`s. An entry is undefined if its run is gone. */
function loadOtherAttempts({ session, source, lesson, status }: OpenLesson) {
  const { [originOf(lesson, status.step).firstStep]: _, ...others } = progressIn(
    session.page,
    source.id,
  ).runs
  const current = Object.values(others).filter(({ revision }) => revision === revisionOf(lesson))
  return Promise.all(
    current.map(({ id, variant }) => loadRunFile(id).then((run) => run && { ...run, variant })),
  )
}

/** Drops each run that another one continues. */
function withoutRedundant(runs: readonly ResultRun[]): readonly ResultRun[] {
  const covers = (run: ResultRun, other: ResultRun) =>
    run.revision === other.revision && canReplace(run, other) && continues(run, other)
  let kept: readonly ResultRun[] = []
  for (const run of runs) {
    if (kept.some((other) => covers(other, run))) continue
    kept = [...kept.filter((other) => !covers(run, other)), run]
  }
  return kept
}
