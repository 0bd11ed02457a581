import type { RunFile } from '../../../lab/runs/run-file'
import { revisionOf } from '../../../lessons/format/revision'
import { originOf } from '../../../lessons/play/start'
import type { Result, ResultRun } from '../../../lessons/results/result-file'
import { stepsBegunIn } from '../../../lessons/results/run-steps'
import { findProof, proofsOf } from '../../session/runs/proofs'
import { THIS_BUILD } from '../../session/runs/this-build'
import {
  canReplace,
  continues,
  loadProofs,
  recordEarnedSteps,
  SHORT_RUN_TIME_MAX,
} from '../earned-steps'
import { collectExam } from '../exam/sitting'
import type { OpenLesson } from '../open-lesson'
import { progressIn } from '../progress'
import { noStepProgress } from '../progress-format'
import { loadRunFile } from '../stored-run-file'

/**
 * Collects the user's result in the open lesson: the proofs of the earned steps, and the attempts at the
 * others, in which the teacher can see where the student stopped.
 */
export async function collectResult(open: OpenLesson): Promise<Omit<Result, 'name'>> {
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
  const proven = proofsOf(source.id).map(({ run, revision, variant }) => ({
    ...run,
    revision,
    variant,
  }))
  const isWanted = (run: RunFile) =>
    run.engine === THIS_BUILD.engine &&
    (run.time <= SHORT_RUN_TIME_MAX || proven.length === 0) &&
    stepsBegunIn(run).some((step) => !findProof(source.id, step))
  const unfinished = attempts.flatMap((run) => (run && isWanted(run) ? { ...run, revision } : []))
  const reports = progressIn(open.session.page, source.id).steps
  const steps = lesson.steps.map((_, step) => {
    const { prediction, predictedIn, hintsUsed, isSolutionShown } = reports[step] ?? noStepProgress
    return { prediction, predictedIn, hintsUsed, isSolutionShown }
  })
  // An attempt never replaces a proof, because its later inputs may diverge on another engine.
  const runs = [...unfinished, ...withoutRedundant(proven)]
  return { ...head, steps, runs }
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
