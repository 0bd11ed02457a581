// A cue far below chance helps as much as one above it, because a guesser learns to avoid it.
import { expect, it } from 'vitest'
import { loadedLessons } from '../../testing/courses/lesson-texts'
import { parseValidLesson } from '../../testing/stored/student'
import { plainText } from '../format/plain-text'
import { choiceLetter, recordedAnswer } from './solution'

const questions = loadedLessons.flatMap(({ text }) => {
  const lesson = parseValidLesson(text)
  return lesson.steps.flatMap(({ prediction }, step) => {
    const choices = prediction?.choices.map(({ sentence }) => plainText(sentence))
    return choices ? { choices, answer: recordedAnswer(lesson, step) } : []
  })
})

/** Whether the guesser would take this choice. Among several, the guess is random. */
type Cue = (choice: string, position: number, choices: readonly string[]) => boolean

const hasReason = (choice: string) => /\bbecause\b/i.test(choice)

const cues: Record<string, Cue> = {
  'the longest': (choice, _, all) => all.every(({ length }) => length <= choice.length),
  'the shortest': (choice, _, all) => all.every(({ length }) => length >= choice.length),
  'one of medium length': (choice, _, all) =>
    all.some(({ length }) => length < choice.length) &&
    all.some(({ length }) => length > choice.length),
  'one with "because"': hasReason,
  'the first': (_, position) => position === 0,
  'the second': (_, position) => position === 1,
  'the third': (_, position) => position === 2,
  'the last': (_, position, all) => position === all.length - 1,
}

it.each(Object.entries(cues))('choosing %s scores within 10 points of chance', (_, cue) => {
  const gains = questions.flatMap(({ choices, answer }) => {
    const taken = choices.flatMap((...choice) => (cue(...choice) ? choiceLetter(choice[1]) : []))
    if (taken.length === 0) return []
    return Number(taken.includes(answer!)) / taken.length - 1 / choices.length
  })
  const points = (100 * gains.reduce((sum, gain) => sum + gain)) / gains.length
  expect(Math.abs(points), `${points.toFixed(1)} in ${gains.length} questions`).toBeLessThan(10)
})

it('gives a reason in all choices of a question, or in none', () => {
  const mixed = questions.filter(({ choices }) => new Set(choices.map(hasReason)).size > 1)
  expect(mixed).toEqual([])
})
