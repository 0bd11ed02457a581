import { expect, it } from 'vitest'
import { latencyText, rateText, recentText, sharesOf } from './traffic'

it.each([
  [0, 0, 'No response yet'],
  [1200, 0, 'All 1200 answered'],
  [99_999, 1, '99.9% answered, 1 failed'],
  [1, 1, '50% answered, 1 failed'],
  [0, 3, '0% answered, 3 failed'],
])('formats %i responses and %i failures as %s', (answered, failed, text) => {
  expect(rateText({ answered, failed })).toBe(text)
})

it.each([
  [2_100, 9_990, 'Latency 2.1 ms (median), 10 ms (p95)'],
  [150_400, 999_600, 'Latency 150 ms (median), 1 s (p95)'],
  [1_240_000, 5_000_000, 'Latency 1.2 s (median), 5 s (p95)'],
])('formats latencies of %i and %i microseconds', (medianMicros, p95Micros, text) => {
  expect(latencyText({ latency: { medianMicros, p95Micros } })).toBe(text)
})

it('describes the last 10 s, whatever failed before', () => {
  const text = (failed: number) => recentText({ ended: { answered: 50, failed, statuses: {} } })
  expect([text(0), text(3)]).toEqual(['None failed in the last 10 s', '3 failed in the last 10 s'])
})

it("reports each pod's share of the responses", () => {
  expect(sharesOf({ answered: 4, pods: { 'default/a': 1, 'default/b': 3 } })).toEqual([
    ['default/b', 75],
    ['default/a', 25],
  ])
})
