// Plays the sample lesson as a student would, for the tests of results.
import fs from 'node:fs'
import path from 'node:path'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { RunFile } from '#engine/lab/runs/run-file'
import { Engine } from '#hosts/worker/engine'
import type { Lesson } from '#teaching/lessons/format/lesson'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { playToStep } from '#teaching/lessons/play/play-to-step'
import { originOf, specForStart } from '#teaching/lessons/play/start'
import { checksOf } from '#teaching/lessons/play/step'

export const sampleLessonPath = path.join(import.meta.dirname, 'testdata/lesson-1.md')
export const sampleLessonText = fs.readFileSync(sampleLessonPath, 'utf8')

export function parseValidLesson(text: string): Lesson {
  const parsed = parseLesson(text)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems))
  return parsed.lesson
}

export const sampleLesson = parseValidLesson(sampleLessonText)

export const type = (line: string): LabCommand => ({ type: 'typeLine', session: 'student', line })

/** The commands that begin a step, type a line in it, and wait until the step may be done. */
export const attempt = (step: number, line: string): readonly LabCommand[] => [
  { type: 'beginStep', ...checksOf(sampleLesson.steps[step]!, step) },
  type(line),
  { type: 'awaitStep', within: '20s' },
]

/** Opens a step of the sample lesson as the page does, sends `commands`, and returns the run. */
export async function recordRun(step: number, commands: readonly LabCommand[]): Promise<RunFile> {
  const spec = specForStart(originOf(sampleLesson, step).start, 7)
  const onFailure = (message: string) => {
    throw new Error(message)
  }
  const session = new Engine({ spec, speed: 0, catchesProgramErrors: true, onFailure })
  await session.booted
  const problem = await playToStep(session, sampleLesson, { step })
  if (problem) throw new Error(problem.message)
  await session.command(commands)
  const run = await session.run()
  session.close()
  return { ...run, engine: 'this engine' }
}
