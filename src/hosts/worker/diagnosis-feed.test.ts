import { expect, it } from 'vitest'
import { DiagnosisFeed } from './diagnosis-feed'

it('spends 1.5 % of the time on periodic updates, and is current for any other', () => {
  let nowMs = 0
  let spentMs = 0
  const feed = new DiagnosisFeed(
    () => {
      nowMs += 20
      spentMs += 20
      return { entries: [] }
    },
    () => nowMs,
  )
  for (; nowMs < 60_000; nowMs += 100) feed.read(true)
  expect(spentMs).toBeGreaterThan(800)
  expect(spentMs).toBeLessThanOrEqual(1000)
  expect(feed.read(false)).not.toBe(feed.read(false))
})

it("isn't delayed by a single slow update", () => {
  let nowMs = 0
  const feed = new DiagnosisFeed(
    () => {
      nowMs += nowMs === 0 ? 60 : 1
      return { entries: [] }
    },
    () => nowMs,
  )
  expect(feed.read(true)).not.toBe(feed.read(true))
})
