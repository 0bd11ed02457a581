import type { LabCommand } from '#engine/lab/commands/commands'
import type { LabChannel } from '#engine/lab/lab'
import { type Micros, minutes, seconds } from '#engine/sim/time'
import type { PlayedCommand } from './commands'
import { formatDuration, send } from './send'

/** How long a command may go on once its step is done, as a watch or a long `sleep` would. */
const gracePeriod = minutes(1)
/** How long to wait for the output of a shell that was closed. */
const closeTimeout = seconds(1)

/** A `typeLine` command whose `within` ends at the time `deadline`. */
export interface TimedLine {
  readonly command: Extract<LabCommand, { type: 'typeLine' }>
  readonly line: number
  readonly deadline: Micros
}

/** Runs a shell command until it ends. If it doesn't end in time, closes its shell. */
export async function runCommand(
  lab: LabChannel,
  { command, line, deadline }: TimedLine,
): Promise<PlayedCommand> {
  const { session, line: text } = command
  let result = await send(lab, command, deadline)
  const awaitLine = (duration: Micros): ReturnType<typeof send> => {
    const within = formatDuration(duration)
    return send(lab, { type: 'awaitLine', session, within }, result.time + duration)
  }
  if (!result.typed && result.time < deadline) {
    result = await awaitLine(Math.min(gracePeriod, deadline - result.time))
  }
  const wasInterrupted = !result.typed
  if (wasInterrupted) {
    await send(lab, { type: 'closeShell', session })
    result = await awaitLine(closeTimeout)
  }
  const { stdout = '', stderr = '', exitCode = 1 } = result.typed ?? {}
  return { text, line, stdout, stderr, exitCode, wasInterrupted }
}
