// Pauses and fast-forwards the clock: the operations that the clock's buttons share with other features.
import type { CommandResult, LabCommand } from '../../lab/commands'
import { sessionStore } from '../base/stores'
import { clockText } from '../base/time'
import type { Speed } from '../session/clock-mode'
import type { Session } from '../session/session'

/** A fast-forward in progress. Times are virtual microseconds. */
export interface FastForward {
  readonly label: string
  readonly from: number
  /** The virtual time at which the fast-forward ends. Undefined if that is not known in advance. */
  readonly to?: number
}

export const useFastForward = sessionStore<{ readonly active?: FastForward }>(() => ({}))

/** The speed at which the clock ran before it was paused. */
export const useResumeSpeed = sessionStore<{ readonly speed: Speed }>(() => ({ speed: 1 }))

/**
 * Sends a lab command that advances time, and publishes it as the active fast-forward. Returns its
 * result, or undefined if the engine has stopped.
 */
export async function fastForward(
  session: Session,
  command: LabCommand,
  target: Omit<FastForward, 'from'>,
): Promise<CommandResult | undefined> {
  const started = { ...target, from: session.lab.get()?.time ?? 0 }
  useFastForward.setState({ active: started })
  const results = await session.engine.lab.command([command]).catch(() => [])
  if (useFastForward.getState().active === started) useFastForward.setState({ active: undefined })
  return results[0]
}

/** Returns the notice for a fast-forward that the user cancelled. */
export function stoppedText(time: number): string {
  return `Stopped at ${clockText(time, 1)}.`
}

/** Pauses the clock, and records its speed for resuming. */
export async function stopClock({ engine, lab }: Session): Promise<void> {
  const speed = lab.get()?.speed ?? 0
  if (speed === 0) return
  useResumeSpeed.setState({ speed })
  await engine.lab.command([{ type: 'speed', speed: 0 }]).catch(() => [])
}
