// Begins and finishes an exam. For the engine, all its tasks together are step 0.
import type { LabChannel } from '#engine/lab/lab'
import type { StepChecks, TaskResult } from '#engine/lab/lessons/lesson-step'
import type { Lesson } from '../format/lesson'
import { stepFiles } from '../format/moves'
import { formatDuration, PlayError, send } from './send'
import { checksOf, playMoves, readStatus, stepTimeout } from './step'

/** Returns the checks with which a step of a lesson begins, or those of a whole exam. */
export function checksAt({ steps, exam }: Lesson, step: number): StepChecks {
  if (!exam) return checksOf(steps[step]!, step)
  const tasks = steps.map(checksOf).map(({ goals, mistakes }) => ({ goals, mistakes }))
  return { step, goals: [], mistakes: [], choices: [], tasks }
}

/** Begins an exam after its `Start`, and writes the files of all its tasks. */
export async function beginExam(lab: LabChannel, lesson: Lesson): Promise<void> {
  await send(lab, { type: 'beginStep', ...checksAt(lesson, 0) })
  await playMoves(lab, lesson.steps.flatMap(stepFiles))
}

/** Ends the exam unless it has ended, and runs the clock until it is judged. */
export async function finishExam(lab: LabChannel): Promise<readonly TaskResult[]> {
  if ((await readStatus(lab)).status.endedAt === undefined) await send(lab, { type: 'finishExam' })
  await send(lab, { type: 'awaitStep', within: formatDuration(stepTimeout) })
  const { tasks } = (await readStatus(lab)).status
  if (!tasks) throw new PlayError("the exam wasn't judged")
  return tasks
}
