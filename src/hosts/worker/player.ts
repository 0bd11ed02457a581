import type { Cluster } from '#engine/cluster/cluster'
import { isSpeed, type RunHistory, type UntimedInput } from '#engine/lab/runs/run'
import type { Future } from '#engine/sim/task'
import type { Micros } from '#engine/sim/time'
import type { Driver } from './driver'
import { bootPollInterval } from './timeouts'

/** The operations on a cluster that replaying or restoring a stored run needs. */
export interface Player {
  readonly cluster: Cluster
  /**
   * Records an input in the journal and performs it. Returns the `Future` of its result, or
   * undefined if it has no result.
   */
  play(action: UntimedInput): Future<unknown> | undefined
  /** Runs the clock for a duration, or until a condition holds. */
  runFor(duration: Micros, until?: () => boolean): Promise<unknown>
  /**
   * Returns an identity for each shell or lab command that is still running: the id of its terminal
   * connection, or the `Future` of its result.
   */
  runningCommands(): readonly (number | object)[]
}

export function playerOf(driver: Driver): Player {
  const { cluster, journal } = driver
  return {
    cluster,
    play: (input) =>
      isSpeed(input)
        ? void journal.record(input)
        : driver.enter(input, () => journal.perform(input)),
    runFor: (duration, reached) =>
      driver.runFor(duration, reached && { reached, every: bootPollInterval }),
    runningCommands: () => journal.runningCommands(),
  }
}

/** Replays a run that this engine version recorded, with each input at its exact microsecond. */
export async function replayExactly(player: Player, { inputs, time }: RunHistory): Promise<void> {
  const { sim } = player.cluster
  for (const input of inputs) {
    if (!isSpeed(input)) await player.runFor(input.at - 1 - sim.now)
    player.play(input)
  }
  await player.runFor(time - sim.now)
}
