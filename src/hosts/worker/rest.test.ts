import { expect, it } from 'vitest'
import { millis } from '#engine/sim/time'
import { Rest } from './rest'

it('lets one update a second pass at rest, and all of them after any activity', () => {
  const rest = new Rest()
  const countIn = (second: number, activity: number) =>
    Array.from({ length: 10 }, (_, tenth) => millis(1000 * second + 100 * tenth)).filter(
      (now) => !rest.skipsUpdate(now, activity),
    ).length
  const counts = [0, 0, 0, 0, 0, 1].map((activity, second) => countIn(second, activity))
  expect(counts).toEqual([10, 10, 10, 1, 1, 10])
})
