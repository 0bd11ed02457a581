import type { ClockSpeed } from '../engine/clock-mode'
import { pageStore } from '../owners/stores'

/** Whether the user has asked for the messages between machines. */
export const packetsStore = pageStore(() => ({ isOn: false }))

/** Faster messages can't be followed by eye. */
export const PACKETS_SPEED_MAX = 0.1

export const isSlowEnough = (speed: ClockSpeed): boolean =>
  speed !== 'max' && speed <= PACKETS_SPEED_MAX
