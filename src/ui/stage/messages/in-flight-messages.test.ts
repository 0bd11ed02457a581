import { expect, it } from 'vitest'
import type { LinkMessage } from '#engine/lab/inspections/inspection'
import { InFlightMessages } from './in-flight-messages'

it('is at rest once its messages have caught up with a paused clock', () => {
  const inFlight = new InFlightMessages()
  inFlight.add([{ from: 'a', to: 'b', sentAt: 0, arrivesAt: 100 } as LinkMessage], 50)
  expect(inFlight.isAtRest(50)).toBe(false)
  inFlight.advance(50, 1000, false)
  expect([inFlight.isAtRest(50), inFlight.isAtRest(60)]).toEqual([true, false])
})
