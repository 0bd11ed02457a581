import type { LabCommand } from '#engine/lab/commands/commands'
import type { UntimedInput } from '#engine/lab/runs/run'
import { minutes } from '#engine/sim/time'
import type { Player } from '../player'

/**
 * How long a restore waits for the result of a request or command. It exceeds the API server's
 * request timeout.
 */
const resultTimeout = minutes(2)

/**
 * Performs an API request or lab command, and advances virtual time until its result arrives.
 * Undefined if the action has no result or times out.
 */
export async function playAndWait<T>(player: Player, action: UntimedInput): Promise<T | undefined> {
  const result = player.play(action)
  if (result) await player.runFor(resultTimeout, () => result.done)
  return result?.value as T | undefined
}

/** Runs a command line in a shell on the user's simulated computer, and waits for it to finish. */
export function typeLine(player: Player, line: string): Promise<unknown> {
  const command: LabCommand = { type: 'typeLine', session: 'restore', line }
  return playAndWait(player, { command })
}

/** Quotes a string as a single shell word. */
export const shellQuote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`
