import { describe, expect, it } from 'vitest'
import { randomRun } from './random-run'

describe('a run', () => {
  it.each([1, 2, 4, 33])(
    'K21, P11 is the same with and without read-only requests, seed %i',
    (seed) => {
      const unobserved = randomRun(seed)
      const observed = randomRun(seed, seed + 1000)
      expect(observed.steps).toEqual(unobserved.steps)
      expect(observed.seen?.writes).toBe(0)
      // Faults end many watches, but the test proves nothing unless many reads succeed.
      expect(observed.seen?.successes).toBeGreaterThan(100)
      expect(observed.seen?.events).toBeGreaterThan(30)
    },
  )
})
