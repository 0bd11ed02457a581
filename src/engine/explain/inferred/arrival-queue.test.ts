import { expect, it } from 'vitest'
import { millis } from '../../sim/time'
import { ArrivalQueue } from './arrival-queue'
import { podOf } from './observed-fixture'

it('holds an arrival back, so that an earlier write from a slower watch can overtake it', () => {
  const [first, second, third] = [podOf('first'), podOf('second'), podOf('third')]
  const queue = new ArrivalQueue()
  const event = { isDeleted: false, isWatchEvent: true }
  const take = (ms: number) => queue.take(millis(ms)).map(({ object }) => object)
  queue.add({ ...event, object: second, time: 0 })
  expect(take(100)).toEqual([])
  queue.add({ ...event, object: third, time: millis(200) })
  queue.add({ ...event, object: first, time: millis(200) })
  expect(take(300)).toEqual([first, second])
  expect(take(500)).toEqual([third])
})
