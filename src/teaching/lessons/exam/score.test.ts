import { expect, it } from 'vitest'
import { percentOf, scoreExam, scoreTask } from './score'

const met = { heldAtStart: false, holds: true }
const missed = { heldAtStart: false, holds: false }
const kept = { heldAtStart: true, holds: true }
const broken = { heldAtStart: true, holds: false }

it.each([
  [4, [met, met, kept]],
  [2, [met, missed, kept]],
  [1.33, [met, missed, missed]],
  [0, [missed, kept]],
  [0, [kept]],
  [0, [met, met, broken]],
])('gives %d of 4 points for %j', (points, goals) => {
  expect(scoreTask({ points: 4 }, { goals, mistakes: [] }).points).toBe(points)
})

it('sums the tasks by topic', () => {
  const tasks = [{ points: 29, topic: 'Storage' }, { points: 1 }, { points: 70, topic: 'Storage' }]
  const results = [met, missed, missed].map((goal) => ({ goals: [goal], mistakes: [] }))
  const score = scoreExam(tasks, results)
  expect(percentOf(score)).toBe(29)
  expect(score.topics).toEqual([
    { topic: 'Storage', points: 29, pointsMax: 99 },
    { topic: 'Other', points: 0, pointsMax: 1 },
  ])
})
