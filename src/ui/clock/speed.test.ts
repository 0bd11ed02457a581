import { expect, it } from 'vitest'
import type { LabCommand } from '#engine/lab/commands/commands'
import { stopClock } from '../commands/clock'
import type { ClockSpeed } from '../session/engine/clock-mode'
import { sessionWith } from '../session/owners/session-fixture'
import { togglePause } from './speed'

/** A fake session whose lab state follows the last `speed` command. */
function clockAt(start: ClockSpeed) {
  const state = { speed: start, activity: start === 0 ? 'paused' : 'playing' }
  const command = async ([first]: readonly LabCommand[]) => {
    if (first?.type === 'speed') state.speed = first.speed
    state.activity = state.speed === 0 ? 'paused' : 'playing'
    return []
  }
  const parts = { lab: { get: () => state }, engine: { lab: { command } } }
  const session = sessionWith(parts)
  return { session, state }
}

it('resumes at the speed before the pause, but not at the speed of a previous cluster', async () => {
  const { session, state } = clockAt(10)
  await stopClock(session)
  expect(state.speed).toBe(0)
  togglePause(session)
  expect(state.speed).toBe(10)
  togglePause(session)
  togglePause(session)
  expect(state.speed).toBe(10)
  const next = clockAt(0)
  togglePause(next.session)
  expect(next.state.speed).toBe(1)
})
