import { expect, it } from 'vitest'
import { type Micros, seconds } from '../../../sim/time'
import { RateLimiter } from './rate-limit'
import type { Limits } from './settings'

const none: Limits = { perSecond: 0, perMinute: 0, burstMultiplier: 5, connections: 0, exempt: [] }
const key = { zone: 'shop_web', client: '10.1.2.3' }

/** Sends 100 requests at each of the times, and returns how many of them are admitted. */
function admittedAt(limits: Partial<Limits>, times: readonly Micros[]): number[] {
  const limiter = new RateLimiter()
  return times.map((now) => {
    const errors = Array.from({ length: 100 }, () =>
      limiter.admit(key, { ...none, ...limits }, now),
    )
    return errors.filter((error) => !error).length
  })
}

it.each([
  [{ perSecond: 1 }, [6, 1, 6]],
  [{ perSecond: 2, burstMultiplier: 1 }, [3, 2, 3]],
  [{ perMinute: 10 }, [51, 0, 10]],
  [{ perSecond: 10, perMinute: 1 }, [6, 0, 1]],
])('%j admits a burst, and then its rate', (limits, counts) => {
  expect(admittedAt(limits, [0, seconds(1), seconds(61)])).toEqual(counts)
})

it('limits the connections of each client', () => {
  const limiter = new RateLimiter()
  const limits = { ...none, connections: 1 }
  expect(limiter.admit(key, limits, 0)).toBeUndefined()
  expect(limiter.admit(key, limits, 0)?.module).toBe('conn')
  expect(limiter.admit({ ...key, client: '10.1.2.4' }, limits, 0)).toBeUndefined()
  limiter.release(key)
  expect(limiter.admit(key, limits, 0)).toBeUndefined()
})
