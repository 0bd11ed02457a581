import { expect, it } from 'vitest'
import { windowOf } from './marks'

it('the visible time range includes the present and extends beyond it', () => {
  expect(windowOf(0)).toEqual({ from: 0, to: 120_000_000 })
  for (const now of [1e8, 1e9, 1e11, 1e12]) {
    const { from, to } = windowOf(now)
    expect(from).toBeLessThanOrEqual(now)
    expect(to).toBeGreaterThan(now)
  }
})

it('the time range of a real cluster starts when the page attached', () => {
  const start = 1.8e15
  expect(windowOf(start + 1e6, {}, start)).toEqual({ from: start, to: start + 120_000_000 })
})

it('the time range grows without a jump', () => {
  for (let now = 0; now < 1e9; now += 1e6) {
    expect(windowOf(now + 1e6).to / windowOf(now).to).toBeLessThan(1.013)
  }
})
