import { expect, it } from 'vitest'
import { seconds } from '../../sim/time'
import { ExamProgress } from './exam-progress'

/** Plays an exam with one goal, which ends at second 100. */
function judge(holdsAt: (second: number) => boolean, settlesAt: number) {
  let second = 0
  const goals = [() => ({ holds: holdsAt(second) })]
  const exam = new ExamProgress(0, 0, [{ goals, mistakes: [] }])
  for (; second < 1000 && exam.status.doneAt === undefined; second += 1) {
    if (second >= 100) exam.finish(seconds(second))
    exam.update(seconds(second), second >= settlesAt)
  }
  return exam.status
}

it.each([
  [0, 135],
  [150, 155],
  [Infinity, 225],
])('judges a cluster that settles at %d s at %d s', (settlesAt, judgedAt) => {
  expect(judge(() => true, settlesAt).doneAt).toBe(seconds(judgedAt))
})

it.each<[string, (second: number) => boolean, boolean, boolean]>([
  ['is reached while the cluster settles', (second) => second > 120, false, true],
  ['held only halfway', (second) => second > 10 && second < 90, false, false],
  ['flickers', (second) => second !== 132, true, false],
])('judges a goal that %s', (_, holdsAt, heldAtStart, holds) => {
  expect(judge(holdsAt, 0).tasks?.[0]?.goals).toEqual([{ heldAtStart, holds }])
})
