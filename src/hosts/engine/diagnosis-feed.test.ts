import { expect, it } from 'vitest'
import { DiagnosisFeed } from './diagnosis-feed'

it('spends a fiftieth of the time on periodic updates, and is current for any other', () => {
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
  expect(spentMs).toBeGreaterThan(1000)
  expect(spentMs).toBeLessThanOrEqual(1200)
  expect(feed.read(false)).not.toBe(feed.read(false))
})
