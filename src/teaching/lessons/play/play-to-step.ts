import type { LabChannel } from '#engine/lab/lab'
import type { Micros } from '#engine/sim/time'
import type { Lesson, Problem } from '../format/lesson'
import { solutionMoves } from '../format/moves'
import { formatDuration, send } from './send'
import { originOf, playStart } from './start'
import { beginAndRead, playMoves, waitForStep } from './step'

export interface PlayToStepOptions {
  /** The step to reach, from 0. */
  readonly step: number
  /** How long the cluster idles after each solution, as if the learner were reading. */
  readonly pause?: Micros
  /** Called after the `Start`, which is the first part, and after each solution. */
  readonly onProgress?: (partsDone: number, partsTotal: number) => void
}

/**
 * Plays a step's `Start` and the solutions of the steps in between, but doesn't begin the step. The
 * cluster must be new and paused, with the spec of `originOf(lesson, step).start`. Undefined if the
 * step was reached.
 */
export async function playToStep(
  lab: LabChannel,
  lesson: Lesson,
  { step: target, pause = 0, onProgress }: PlayToStepOptions,
): Promise<Problem | undefined> {
  const { start, firstStep } = originOf(lesson, target)
  const earlier = lesson.steps.slice(firstStep, target)
  const problem = await playStart(lab, start)
  if (problem) return problem
  onProgress?.(1, earlier.length + 1)
  for (const [offset, step] of earlier.entries()) {
    await beginAndRead(lab, step, firstStep + offset)
    await playMoves(lab, solutionMoves(step))
    if ((await waitForStep(lab)).doneAt === undefined) {
      return {
        line: step.line,
        message: `The solution of "${step.title}" didn't finish that step.`,
      }
    }
    await idle(lab, pause)
    onProgress?.(offset + 2, earlier.length + 1)
  }
  return undefined
}

export async function idle(lab: LabChannel, duration: Micros): Promise<void> {
  if (duration > 0) await send(lab, { type: 'advance', by: formatDuration(duration) })
}
