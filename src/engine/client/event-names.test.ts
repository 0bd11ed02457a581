import { expect, test } from 'vitest'
import { randomStream } from '../sim/random'
import { EventNames } from './event-names'

test('event names sort in the order of the events, also at one instant', () => {
  const names = new EventNames(randomStream(1, 'test'))
  const start = Date.UTC(2026, 0, 1) * 1000
  const times = [...Array<number>(1000).fill(start), start + 1, start + 100, start + 1_000_000]
  const all = times.map((at) => names.next('web', at))
  expect(all.filter((name) => !/^web\.[0-9a-f]{16}$/.test(name))).toEqual([])
  expect([...new Set(all)].sort()).toEqual(all)
})
