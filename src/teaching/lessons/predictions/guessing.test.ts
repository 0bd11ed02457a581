// A cue far below chance helps as much as one above it, because a guesser learns to avoid it.
import { describe, expect, it } from 'vitest'
import { loadedLessons } from '../../../testing/courses/lesson-texts'
import rightChoices from '../../../testing/gallery/right-choices.json'
import { parseValidLesson } from '../../../testing/stored/student'
import { examples } from '../examples/catalog'
import type { Lesson } from '../format/lesson'
import { plainText } from '../format/plain-text'
import { choiceLetter, recordedAnswer } from './solution'

/** Each step's choices. Undefined for a step without a prediction. */
const choicesIn = ({ steps }: Lesson) =>
  steps.map(({ prediction }) => prediction?.choices.map(({ sentence }) => plainText(sentence)))

const lessonQuestions = loadedLessons.flatMap(({ text }) => {
  const lesson = parseValidLesson(text)
  return choicesIn(lesson).flatMap((choices, step) =>
    choices ? { choices, answer: recordedAnswer(lesson, step) } : [],
  )
})

const exampleAnswers: Record<string, string> = rightChoices
const exampleQuestions = await Promise.all(
  examples.map(async ({ id, loadText }) => {
    if (!loadText) return []
    return choicesIn(parseValidLesson(await loadText()))
      .filter((choices) => choices !== undefined)
      .map((choices, index) => ({ choices, answer: exampleAnswers[id]?.[index] }))
  }),
).then((questions) => questions.flat())

/** Whether the guesser would take this choice. Among several, the guess is random. */
type Cue = (choice: string, position: number, choices: readonly string[]) => boolean

const hasReason = (choice: string) => /\bbecause\b/i.test(choice)

const commonCues: Record<string, Cue> = {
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

/** Most examples compare A and B, so their choices share these words. */
const comparisonCues: Record<string, Cue> = {
  '"Both", "All" or "Everywhere"': (choice) => /^(Both|All|Everywhere)\b/.test(choice),
  '"Neither", "None" or "Nowhere"': (choice) => /^(Neither|None|Nowhere)\b/.test(choice),
  'one with "Only"': (choice) => /^Only\b/.test(choice),
  'a negation': (choice) => /\b(no|not|never|neither|none|nowhere)\b|n't/i.test(choice),
}

describe.each([
  { name: 'lessons', questions: lessonQuestions, cues: commonCues },
  { name: 'examples', questions: exampleQuestions, cues: { ...commonCues, ...comparisonCues } },
])('in the $name', ({ questions, cues }) => {
  it.each(Object.entries(cues))('choosing %s scores within 10 points of chance', (_, cue) => {
    const gains = questions.flatMap(({ choices, answer }) => {
      const taken = choices.flatMap((...choice) => (cue(...choice) ? choiceLetter(choice[1]) : []))
      if (taken.length === 0) return []
      return Number(taken.includes(answer!)) / taken.length - 1 / choices.length
    })
    const points = (100 * gains.reduce((sum, gain) => sum + gain, 0)) / (gains.length || 1)
    expect(Math.abs(points), `${points.toFixed(1)} in ${gains.length} questions`).toBeLessThan(10)
  })

  it('gives a reason in all choices of a question, or in none', () => {
    const mixed = questions.filter(({ choices }) => new Set(choices.map(hasReason)).size > 1)
    expect(mixed).toEqual([])
  })
})
