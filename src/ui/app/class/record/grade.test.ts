import { expect, it } from 'vitest'
import { openRules } from '#teaching/lessons/exam/class-rules'
import type { ResultEntry } from './entries'
import { gradeOf } from './grade'

const begun: ResultEntry = {
  kind: 'result',
  id: '',
  student: '',
  atMs: 0,
  length: 0,
  lesson: '',
  title: '',
  revision: undefined,
  steps: undefined,
  sitting: undefined,
}
const claimed = (...steps: number[]) => ({ ...begun, steps })
const rejected = (...steps: number[]) => ({ ...begun, steps, check: { notes: [] } })
const verified = (...steps: number[]) => ({
  ...begun,
  steps,
  check: { steps, score: { points: steps.length, pointsMax: 3 }, notes: [] },
})
const attempt = (number: number, points?: number, isTimed = true): ResultEntry => ({
  ...begun,
  sitting: { isTimed, attempt: { number, wereSolutionsShown: false } },
  ...(points !== undefined && {
    steps: [0],
    check: { score: { points, pointsMax: 10 }, notes: [] },
  }),
})

it.each([
  ['no result', [], 'Missing', undefined],
  ['an opened lesson', [begun], 'Not finished', undefined],
  ['a claim', [claimed(0, 1)], 'Waiting for replay', undefined],
  ['a false claim', [verified(0), rejected(0, 1)], 'Not verified', 1],
  ['a restart', [verified(0, 1), begun, verified(0), rejected(1)], 'Verified', 2],
  ['two computers', [verified(0, 1), verified(2)], 'Verified', 3],
  ['a poorer attempt', [attempt(1, 4), attempt(2, 0), attempt(3)], 'Verified', 4],
  ['untimed practice', [attempt(1, 4), attempt(2, 10, false)], 'Verified', 4],
] as const)('CL19 grades %s', (_, results, status, points) => {
  const grade = gradeOf(results)
  expect([grade.status, grade.score?.points]).toEqual([status, points])
})

it('CL19 lists each attempt once, and counts the first if only one is allowed', () => {
  const all = [begun, attempt(1), attempt(1, 4), attempt(2), attempt(2, 9), attempt(3)]
  expect(gradeOf(all).results).toEqual([attempt(1, 4), attempt(2, 9), attempt(3)])
  expect(
    [false, true].map(
      (isOne) => gradeOf(all, { ...openRules, allowsOneAttempt: isOne }).score?.points,
    ),
  ).toEqual([9, 4])
})

it.each([
  [{}, 6],
  [{ allowsOneAttempt: true }, 4],
  [{ countsAfterReview: true }, 8],
  [{ countsPractice: true }, 10],
])('CL24 grades the example of docs/teach/term.md with %j', (changes, points) => {
  const inClass = (number: number, earned: number, isAfterReview = false): ResultEntry => ({
    ...attempt(number, earned),
    sitting: {
      isTimed: true,
      attempt: { number, wereSolutionsShown: true, round: 1, isAfterReview },
    },
  })
  const all = [attempt(1, 10), inClass(2, 4), inClass(3, 6), inClass(4, 8, true)]
  const rules = { ...openRules, round: 1, countsAfterReview: false, ...changes }
  expect(gradeOf(all, rules).score?.points).toBe(points)
})
