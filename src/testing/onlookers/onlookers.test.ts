import { describe, expect, it } from 'vitest'
import { lesson } from './lesson'

describe('a run', () => {
  it.each([1, 2, 4, 33])(
    'K21, P11 is the same with and without read-only requests, seed %i',
    (seed) => {
      const alone = lesson(seed)
      const watched = lesson(seed, seed + 1000)
      expect(watched.steps).toEqual(alone.steps)
      expect(watched.seen?.writes).toBe(0)
      // Faults end many watches, but the test proves nothing unless many reads succeed.
      expect(watched.seen?.successes).toBeGreaterThan(100)
      expect(watched.seen?.events).toBeGreaterThan(30)
    },
  )
})
