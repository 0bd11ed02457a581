import type { LabChannel } from '#engine/lab/lab'
import { validateInput } from '#engine/lab/runs/input-checks'
import { type RecordedRun, stepBegunBy } from '#engine/lab/runs/run'
import { jsonEqual } from '#engine/std/json-equal'
import type { Lesson } from '../format/lesson'
import { stepsBegunIn, validateStepOrder, withChecksOf } from '../results/run-steps'
import { checksAt } from './exam'

/**
 * Plays the learner's inputs in a run of another engine or revision, with the checks of `lesson`. The
 * cluster must be paused, and have just played the `Start`. It then holds an ordinary run of this
 * engine. `divergence` is a sentence, and undefined if the replay did what the recording did.
 */
export async function replayAttempt(
  lab: LabChannel,
  lesson: Lesson,
  run: RecordedRun,
): Promise<{ readonly divergence: string | undefined }> {
  const disorder = validateStepOrder(lesson, stepsBegunIn(run))
  if (disorder) return { divergence: disorder }
  const inputs = withChecksOf(lesson, run).inputs.slice(run.inputs.findIndex(stepBegunBy))
  for (const [index, input] of inputs.entries()) {
    const error = validateInput(input, `action ${index + 1}`)?.replace(/; known: .*/, '')
    if (error) return { divergence: `This version can't play ${error}.` }
  }
  // A step that was done with other goals may rightly stay open with these.
  const comparable = run.inputs
    .flatMap((input) => stepBegunBy(input) ?? [])
    .filter(({ step, goals }) => jsonEqual(goals, checksAt(lesson, step).goals))
  const stepsDone = run.state?.stepsDone?.filter((done) =>
    comparable.some(({ step }) => step === done),
  )
  const state = run.state && { ...run.state, stepsDone }
  return {
    divergence: await lab.replayAttempt({ inputs, time: run.time, objects: run.objects, state }),
  }
}
