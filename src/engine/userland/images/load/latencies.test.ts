import { expect, it } from 'vitest'
import { Latencies } from './latencies'

it('keeps a bounded number of values, and percentiles within one percent', () => {
  const times = new Latencies()
  for (let time = 1; time <= 100_000; time++) times.record(time)
  expect(times.sorted.length).toBeLessThan(11_000)
  expect(times.statistics).toMatchObject({ min: 1, max: 100_000 })
  expect(times.percentile(90) / 90_000).toBeCloseTo(1)
})
