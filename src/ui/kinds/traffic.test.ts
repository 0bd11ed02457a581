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

it('reports the latest latency, and the peak if it was much higher', () => {
  const second = (at: number, latencyMicros: number, answered = 1) => {
    return { at, answered, failed: 0, latencyMicros }
  }
  expect(latencyText([])).toBe('')
  expect(latencyText([second(0, 2_000), second(1, 2_100)])).toBe('Latency 2.1 ms')
  expect(latencyText([second(0, 90_000), second(1, 2_000), second(2, 0, 0)])).toBe(
    'Latency 2 ms, up to 90 ms in the last minute',
  )
})

it('describes the last 10 s, whatever failed before', () => {
  const text = (failed: number) => recentText({ recent: { answered: 50, failed, pods: {} } })
  expect([text(0), text(3)]).toEqual(['None failed in the last 10 s', '3 failed in the last 10 s'])
})

it("reports each pod's share of the responses", () => {
  expect(sharesOf({ answered: 4, pods: { 'default/a': 1, 'default/b': 3 } })).toEqual([
    ['default/b', 75],
    ['default/a', 25],
  ])
})
