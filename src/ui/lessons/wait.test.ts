import { expect, it } from 'vitest'
import { waitOf } from './wait'

const unmet = { goals: [{ holds: true }, { holds: false }], mistakes: [] }
const met = { goals: [{ holds: true }], mistakes: [] }
const mistaken = { ...unmet, mistakes: [{ holds: true }] }

it.each([
  ['the clock is paused', 0, met, 0, 'paused'],
  ['all goals hold', 1, met, undefined, 'holding'],
  ["the user hasn't acted", 1, unmet, undefined, undefined],
  ['the user has just acted', 1, unmet, 59_000_000, undefined],
  ['the user has made a mistake', 1, mistaken, 0, undefined],
  ['the clock runs in real time', 1, unmet, 0, 'slow'],
  ['the clock runs fast', 10, unmet, 0, 'fast'],
  ['no faster speed is offered', 'max', unmet, 0, 'fastest'],
] as const)('waitOf when %s', (_, speed, status, firstActionAt, expected) => {
  expect(waitOf({ speed, time: 60_000_000 }, status, firstActionAt)).toBe(expected)
})

it('offers no faster speed for a wait that Auto skips', () => {
  const auto = { wait: { type: 'goal', until: undefined, state: 'planned' } } as const
  expect(waitOf({ speed: 1, time: 60_000_000, auto }, unmet, 0)).toBeUndefined()
})
