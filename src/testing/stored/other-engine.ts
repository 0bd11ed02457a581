// Records a learner's run, and verifies it as if the engine had changed. Another seed stands in for the
// change: it draws other names, addresses, nodes and leaders, at other times.

import { startEngine } from '#hosts/command/lesson-check'
import { Engine } from '#hosts/worker/engine'
import type { Lesson } from '#teaching/lessons/format/lesson'
import { revisionOf } from '#teaching/lessons/format/revision'
import { playStart, specForStart } from '#teaching/lessons/play/start'
import { beginStep } from '#teaching/lessons/play/step'
import { type ResultRun, serializeResult } from '#teaching/lessons/results/result-file'
import { checkFile, type ResultRow, resultRows } from '#teaching/lessons/results/result-rows'
import { SimulatedUser } from './user'

/** Plays the lesson's `Start`, begins its first step, and lets the learner `act`. */
export async function recordAttempt(
  lesson: Lesson,
  act: (user: SimulatedUser, session: Engine) => Promise<void>,
): Promise<ResultRun> {
  const onFailure = (message: string) => {
    throw new Error(message)
  }
  const session = new Engine({ spec: specForStart(lesson.start, 1), speed: 0, onFailure })
  await session.booted
  const problem = await playStart(session, lesson.start)
  if (problem) throw new Error(problem.message)
  await beginStep(session, lesson.steps[0]!, 0)
  await act(new SimulatedUser(session), session)
  const run = await session.run()
  session.close()
  return { ...run, engine: 'earlier', version: '0.1.9', revision: revisionOf(lesson) }
}

export async function checkWithSeed(
  lesson: Lesson,
  seed: number,
  ...recorded: ResultRun[]
): Promise<ResultRow> {
  const runs = recorded.map((run) => ({ ...run, spec: { ...run.spec, seed } }))
  return checkText(lesson, serializeResult({ name: '', lesson: lesson.title, steps: [], runs }))
}

export async function checkText(lesson: Lesson, text: string): Promise<ResultRow> {
  const file = await checkFile('a.json', text, {
    lesson,
    engineVersion: 'this engine',
    startEngine,
  })
  return resultRows(lesson, [file])[0]!
}
