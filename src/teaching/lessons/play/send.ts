import type { CommandResult, LabCommand } from '#engine/lab/commands/commands'
import type { LabChannel } from '#engine/lab/lab'
import type { Micros } from '#engine/sim/time'

/** A lab command failed, because it was cancelled or the simulation has stopped. */
export class PlayError extends Error {
  override readonly name = 'PlayError'
}

export const formatDuration = (duration: Micros): string => `${duration}us`

/**
 * Runs one lab command. Throws a `PlayError` if it fails, except at the time `timesOutAt` or later,
 * when a command that waits fails with a timeout.
 */
export async function send(
  lab: LabChannel,
  command: LabCommand,
  timesOutAt: Micros = Number.POSITIVE_INFINITY,
): Promise<Extract<CommandResult, { ok: true }>> {
  const [result] = await lab.command([command])
  if (result?.ok) return result
  if (result && result.time >= timesOutAt) return { ok: true, time: result.time }
  throw new PlayError(result?.error ?? 'no result')
}
