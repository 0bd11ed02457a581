import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { effectsBeforeCauses } from './caption-order'
import { causeLessons } from './cause-lessons'
import { LessonRunner } from './lesson-runner'
import { machineLessons } from './machine-lessons'
import { workloadLessons } from './workload-lessons'

const file = new URL('./lessons.txt', import.meta.url)
const isRecording = process.env.KUBARIUM_RECORD === '1'
const lessons = [...machineLessons, ...workloadLessons, ...causeLessons]
const SEPARATOR = '\n\n'

function recorded(): ReadonlyMap<string, string> {
  const parts = readFileSync(file, 'utf8').trimEnd().split(SEPARATOR)
  return new Map(parts.map((part) => [part.slice(2, part.indexOf('\n')), part]))
}

/**
 * Compares each lesson's captions with lessons.txt. After an intended change, record them again
 * with KUBARIUM_RECORD=1.
 */
describe('the captions of a lesson', () => {
  const transcripts: string[] = []
  it.each(lessons)('$title', { timeout: 300_000 }, (lesson) => {
    const runner = new LessonRunner(lesson.spec)
    lesson.play(runner)
    const text = [`# ${lesson.title}`, ...runner.transcript()].join('\n')
    transcripts.push(text)
    expect(effectsBeforeCauses(runner.scenario.sim.causes, runner.captions())).toEqual([])
    if (!isRecording) expect(text).toBe(recorded().get(lesson.title))
    else if (transcripts.length === lessons.length) {
      writeFileSync(file, `${transcripts.join(SEPARATOR)}\n`)
    }
  })
})
