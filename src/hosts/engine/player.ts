import type { Cluster } from '../../cluster/cluster'
import { type Action, isSpeed, type Past } from '../../lab/run'
import type { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'

/** The part of a session that plays a stored run. */
export interface Player {
  readonly cluster: Cluster
  /** Enters an input and journals it. Returns the result of one that takes time. */
  play(action: Action): Future<unknown> | undefined
  /** Runs the clock for a duration, or until a condition holds. */
  runFor(duration: Micros, until?: () => boolean): Promise<unknown>
  /** A key for each command that is running: a connection's number, or a result to come. */
  runningCommands(): readonly (number | object)[]
}

/** Plays the inputs that this engine recorded, each at its microsecond. */
export async function replayExactly(player: Player, { inputs, time }: Past): Promise<void> {
  const { sim } = player.cluster
  for (const input of inputs) {
    if (!isSpeed(input)) await player.runFor(input.at - 1 - sim.now)
    player.play(input)
  }
  await player.runFor(time - sim.now)
}
