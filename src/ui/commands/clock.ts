// Pauses and fast-forwards the clock: the operations that the clock's buttons share with other features.
import type { CommandResult, LabCommand } from '#engine/lab/commands/commands'
import { clockText } from '../base/time'
import type { ClockSpeed } from '../session/engine/clock-mode'
import type { Session } from '../session/owners/session'
import { sessionStore } from '../session/owners/stores'

/** A fast-forward in progress. Times are virtual microseconds. */
export interface FastForward {
  readonly label: string
  readonly from: number
  /** The virtual time at which the fast-forward ends. Undefined if that is not known in advance. */
  readonly to?: number
  /** True for a step to the next event, write or caption. */
  readonly isStep?: boolean
}

export const fastForwardStore = sessionStore<{ readonly active?: FastForward }>(() => ({}))

/** The speed at which the clock ran before it was paused. */
export const resumeSpeedStore = sessionStore<{ readonly speed: ClockSpeed }>(() => ({ speed: 1 }))

/**
 * Sends a lab command that advances time, and publishes it as the active fast-forward. Returns its
 * result, or undefined if the engine has stopped.
 */
export async function fastForward(
  session: Session,
  command: LabCommand,
  target: Omit<FastForward, 'from'>,
): Promise<CommandResult | undefined> {
  const started = { ...target, from: session.lab.get()?.time ?? 0, isStep: command.type === 'step' }
  fastForwardStore(session).setState({ active: started })
  const results = await session.engine.lab.command([command]).catch(() => [])
  if (fastForwardStore(session).getState().active === started)
    fastForwardStore(session).setState({ active: undefined })
  return results[0]
}

/** Returns the notice for a fast-forward that the user cancelled. */
export function stoppedText(time: number): string {
  return `Stopped at ${clockText(time, 1)}.`
}

/** Pauses the clock, and records its speed for resuming. */
export async function stopClock(session: Session): Promise<void> {
  const { engine, lab } = session
  const speed = lab.get()?.speed ?? 0
  if (speed === 0) return
  resumeSpeedStore(session).setState({ speed })
  await engine.lab.command([{ type: 'speed', speed: 0 }]).catch(() => [])
}

/** The speed at which the page shortens a wait. */
export const FAST_SPEED = 10
