import { expect, it } from 'vitest'
import {
  noLessonProgress,
  noProgress,
  noStepProgress,
  type StoredProgress,
} from './progress-format'
import { challengesToDraw, isFinished, suggestLesson } from './suggestions'

const lessons = ['a', 'b', 'c'].map((id) => ({ id, stepCount: 1 }))

function finished(...ids: readonly string[]): StoredProgress {
  const lesson = { ...noLessonProgress, steps: { 0: { ...noStepProgress, isDone: true } } }
  return { ...noProgress, lessons: Object.fromEntries(ids.map((id) => [id, lesson])) }
}

it.each([
  [[], undefined, 'a'],
  [['a'], undefined, 'b'],
  [['b'], 'b', 'c'],
  [['b', 'own:1'], undefined, 'c'],
  [['b'], 'a', 'a'],
  [['c'], 'c', 'a'],
  [['a', 'b', 'c'], 'a', undefined],
])('with %j finished and %s open, suggests %s', (done, openId, expected) => {
  expect(suggestLesson(lessons, finished(...done), openId)?.id).toBe(expected)
})

it.each([
  [['a'], undefined, ['b', 'c']],
  [['a'], 'b', ['c']],
  [['a', 'c'], 'b', ['a', 'c']],
])('with %j solved and %s open, draws from %j', (done, openId, expected) => {
  const drawn = challengesToDraw(lessons, finished(...done), openId)
  expect(drawn.map(({ id }) => id)).toEqual(expected)
})

it('keeps a lesson finished when it gains a step', () => {
  const progress = finished('healthy-pods-no-site', 'pods')
  expect(isFinished({ id: 'healthy-pods-no-site', stepCount: 2 }, progress)).toBe(true)
  expect(isFinished({ id: 'pods', stepCount: 9 }, progress)).toBe(false)
})
