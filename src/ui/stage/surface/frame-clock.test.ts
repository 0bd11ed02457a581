import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { FrameClock } from './frame-clock'

const page = { hidden: false }
/** As in a browser, a hidden page gets no animation frame. */
const requestFrame = vi.fn((run: (at: number) => void) =>
  setTimeout(() => page.hidden || run(performance.now()), 8),
)

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('document', page)
  vi.stubGlobal('requestAnimationFrame', requestFrame)
  vi.stubGlobal('cancelAnimationFrame', clearTimeout)
})

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

test('an untouched page paints less often and requests no frames, and a hidden one stops', () => {
  const paint = vi.fn(() => true)
  const countsAfter = (waitMs: number) => {
    vi.advanceTimersByTime(waitMs)
    vi.clearAllMocks()
    vi.advanceTimersByTime(10_000)
    return [paint, requestFrame].map(({ mock }) => Math.round(mock.calls.length / 10))
  }
  const clock = new FrameClock(paint)
  clock.wake()
  expect(countsAfter(20_000)).toEqual([20, 0])
  clock.noteInput()
  expect(countsAfter(1000)).toEqual([30, 30])
  vi.advanceTimersByTime(20_000)
  page.hidden = true
  expect(countsAfter(1000)).toEqual([0, 0])
})
