// Reads from a run's inputs which steps it begins, and whether it begins as its lesson does.

import { isSpeed, type RecordedRun, type RunInput, stepBegunBy } from '#engine/lab/runs/run'
import { jsonEqual } from '#engine/std/json-equal'
import type { Lesson } from '../format/lesson'
import { checksAt } from '../play/exam'
import { originOf } from '../play/start'
import { solutionSession } from '../play/step'
import type { ResultRun } from './result-file'

/** The positions of the steps that a run begins, in the order of its inputs. */
export function stepsBegunIn({ inputs }: RecordedRun): readonly number[] {
  return inputs.flatMap((input) => stepBegunBy(input)?.step ?? [])
}

/**
 * Validates that a run begins the steps of one `Start`, from the first, each once and in order.
 * Beginning a step again would reset what `old()` returns. Undefined if the order is valid.
 */
export function validateStepOrder(lesson: Lesson, steps: readonly number[]): string | undefined {
  const [first] = steps
  if (first === undefined) return 'The run begins no step.'
  if (lesson.exam && steps.length > 1) return 'The run begins the exam more than once.'
  const unknown = steps.find((step) => !lesson.steps[step])
  if (unknown !== undefined) return `The run has a step ${unknown + 1}, and the lesson doesn't.`
  const index = steps.findIndex(
    (step, index) => step !== first + index || originOf(lesson, step).firstStep !== first,
  )
  return index < 0 ? undefined : `The run begins step ${steps[index]! + 1} out of order.`
}

/**
 * Whether a run does exactly what `start` did, at the same times, and nothing else before its first
 * step. The times matter, because a step that begins early may be done before its `Start` has broken
 * anything.
 */
export function beginsWith({ inputs }: RecordedRun, start: RecordedRun): boolean {
  const firstStep = inputs.findIndex(stepBegunBy)
  const actionsOf = (list: readonly RunInput[]) =>
    list.filter((input) => !isSpeed(input)).map((input) => ({ ...input, pending: undefined }))
  const isSame = jsonEqual(actionsOf(inputs.slice(0, firstStep)), actionsOf(start.inputs))
  return isSame && (inputs[firstStep]?.at ?? 0) > start.time
}

/** Replaces the checks in a run's inputs with those of `lesson`. The trace stays the same. */
export function withChecksOf<T extends RecordedRun>(lesson: Lesson, run: T): T {
  const inputs = run.inputs.map((input): RunInput => {
    const step = stepBegunBy(input)?.step
    if (step === undefined) return input
    return { ...input, command: { type: 'beginStep', ...checksAt(lesson, step) } }
  })
  return { ...run, inputs }
}

/** The steps whose solutions the page played, because the student opened a later step directly. */
export function stepsPlayedIn({ inputs }: RecordedRun): ReadonlySet<number> {
  const played = new Set<number>()
  let step: number | undefined
  for (const input of inputs) {
    step = stepBegunBy(input)?.step ?? step
    if (step === undefined || !('command' in input)) continue
    const { command } = input
    if (command?.type === 'typeLine' && command.session === solutionSession) played.add(step)
  }
  return played
}

export function stepsClaimedBy(run: ResultRun): readonly number[] {
  const played = stepsPlayedIn(run)
  return (run.state?.stepsDone ?? stepsBegunIn(run)).filter((step) => !played.has(step))
}

/**
 * Identifies the work in a run up to `time`: its seed, and the microsecond of each action. A copy keeps
 * this string, whatever is added to it later.
 */
export function fingerprintOf({ spec, inputs }: RecordedRun, time: number): string {
  const actions = inputs.filter((input) => input.at <= time && !isSpeed(input))
  return [spec.seed, ...actions.map(({ at }) => at)].join()
}
