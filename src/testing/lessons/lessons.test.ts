import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { millis } from '../../sim/time'
import { Classroom } from './classroom'
import { machineLessons } from './machine-lessons'
import { workloadLessons } from './workload-lessons'

const file = new URL('./lessons.txt', import.meta.url)
const records = process.env.KUBARIUM_RECORD === '1'
const lessons = [...machineLessons, ...workloadLessons]
const RULE = '\n\n'

function recorded(): ReadonlyMap<string, string> {
  const parts = readFileSync(file, 'utf8').trimEnd().split(RULE)
  return new Map(parts.map((part) => [part.slice(2, part.indexOf('\n')), part]))
}

/**
 * Compares each lesson's captions with lessons.txt. After an intended change, record them again
 * with KUBARIUM_RECORD=1.
 */
describe('the captions of a lesson', () => {
  const said: string[] = []
  it.each(lessons)('$title', { timeout: 300_000 }, (lesson) => {
    const room = new Classroom({ spec: lesson.spec, every: millis(500) })
    lesson.play(room)
    const text = [`# ${lesson.title}`, ...room.transcript()].join('\n')
    said.push(text)
    if (!records) expect(text).toBe(recorded().get(lesson.title))
    else if (said.length === lessons.length) {
      writeFileSync(file, `${said.join(RULE)}\n`)
    }
  })
})
