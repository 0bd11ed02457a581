import { expect, it } from 'vitest'
import type { Lesson } from '../format/lesson'
import { chooseSeeds } from './choose-seeds'

const lessonOn = (preset: string): Lesson => ({
  title: 'Title',
  isChallenge: false,
  intro: [],
  start: { preset, moves: [], line: 2 },
  steps: [],
  warnings: [],
})

it.each([
  ['default', 'aabbac', [1, 3, 6], 6],
  ['two', 'aaab', [1, 2, 4], 4],
  ['default', 'aaaaaaaaaa', [1, 2, 3], 10],
  ['single', '', [1, 2, 3], 0],
])(
  'on %s with the leaders %j, chooses %j after %i boots',
  async (preset, leaders, seeds, boots) => {
    let booted = 0
    const chosen = await chooseSeeds(lessonOn(preset), async ({ seed }) => {
      booted++
      return leaders[seed - 1]
    })
    expect([chosen, booted]).toEqual([seeds, boots])
  },
)
