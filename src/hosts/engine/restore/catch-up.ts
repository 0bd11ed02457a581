import type { Pending } from '../../../lab/outcome'
import type { Action } from '../../../lab/run'
import { type Micros, seconds } from '../../../sim/time'
import type { Player } from '../player'

/** Longer than a pull of a large image, and than a pod's grace period. */
const waitMax = seconds(60)
/** Enough for any command that doesn't wait for the cluster. A watch would never finish. */
const graceMax = seconds(5)

export const nothingPending: Pending = { objects: 0, commands: 0 }

/**
 * Holds an input back until the cluster is as far as it was when the input first came. Runs of format 1
 * don't record that, so their inputs wait for all that is unfinished, but only once for the same thing.
 */
export class CatchUp {
  readonly #player: Player
  /** How long each unfinished thing has been waited for. */
  #waited = new Map<unknown, Micros>()

  constructor(player: Player) {
    this.#player = player
  }

  /** `next`: the input that is held back. Undefined at the end of the run. */
  async wait(pending: Pending, next?: Action): Promise<void> {
    const { cluster } = this.#player
    const objects = () => cluster.pendingObjects()
    const commands = () => this.#player.runningCommands()
    const stillPending = new Set<unknown>([...objects(), ...commands()])
    this.#waited = new Map([...this.#waited].filter(([key]) => stillPending.has(key)))
    if (next && isPassive(next)) return
    const isEnding = next !== undefined && isInterruption(next)
    if (!isEnding) await this.#waitFor(objects, pending.objects, () => waitMax)
    const connection = next && 'connection' in next ? next.connection : undefined
    await this.#waitFor(commands, pending.commands, (key) => {
      const isOtherTerminal = next !== undefined && typeof key === 'number' && key !== connection
      return isEnding || isOtherTerminal ? graceMax : waitMax
    })
  }

  async #waitFor(
    keys: () => readonly unknown[],
    allowed: number,
    limitOf: (key: unknown) => Micros,
  ): Promise<void> {
    const { sim } = this.#player.cluster
    let checkedAt = sim.now
    const hasCaughtUp = () => {
      const all = keys()
      for (const key of all)
        this.#waited.set(key, (this.#waited.get(key) ?? 0) + sim.now - checkedAt)
      checkedAt = sim.now
      return all.filter((key) => (this.#waited.get(key) ?? 0) < limitOf(key)).length <= allowed
    }
    if (!hasCaughtUp()) await this.#player.runFor(waitMax, hasCaughtUp)
  }
}

/** Whether an input's effect doesn't depend on how far the cluster is. */
function isPassive(action: Action): boolean {
  if ('command' in action) return ['speed', 'describeImage'].includes(action.command.type)
  if ('open' in action) return action.open.query?.shell !== undefined
  return 'said' in action && action.said.type === 'resize'
}

/** Ctrl+C, or closing a terminal: the user didn't wait for the command to finish. */
function isInterruption(action: Action): boolean {
  if (!('said' in action)) return false
  const { said } = action
  return said.type === 'hangUp' || (said.type === 'bytes' && said.bytes.startsWith('\x03'))
}
