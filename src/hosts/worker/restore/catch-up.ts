import type { Pending } from '#engine/lab/runs/outcome'
import type { UntimedInput } from '#engine/lab/runs/run'
import { type Micros, seconds } from '#engine/sim/time'
import type { Player } from '../player'

/**
 * How long a restore waits for one starting pod, rollout, joining machine or running command. It
 * exceeds a large image's pull and a pod's grace period.
 */
const catchUpTimeout = seconds(60)
/**
 * How long a restore waits for a shell command that may never finish, such as a watch. It is long
 * enough for any command that doesn't wait for the cluster.
 */
const shortCatchUpTimeout = seconds(5)

const passiveCommands = new Set([
  'speed',
  'beginStep',
  'describeImage',
  'loadImage',
  'addStandIns',
  'addDisks',
])

export const nothingPending: Pending = { objects: 0, commands: 0 }

/**
 * Delays each input of a run being restored until the cluster has progressed as far as when the
 * input was recorded. Version 1 of the run file format doesn't record that progress, so its inputs
 * wait for all unfinished work, but only once for each item.
 */
export class CatchUp {
  readonly #player: Player
  /** How long the restore has waited for each unfinished object or command. */
  #waited = new Map<unknown, Micros>()

  constructor(player: Player) {
    this.#player = player
  }

  /**
   * Advances virtual time until the cluster has no more unfinished work than the counts in
   * `pending`. `next` is the input to play afterwards, or undefined at the end of the run.
   */
  async wait(pending: Pending, next?: UntimedInput): Promise<void> {
    const { cluster } = this.#player
    const objects = () => cluster.pendingObjects()
    const commands = () => this.#player.runningCommands()
    const stillPending = new Set<unknown>([...objects(), ...commands()])
    this.#waited = new Map([...this.#waited].filter(([key]) => stillPending.has(key)))
    if (next && isPassive(next)) return
    const isEnding = next !== undefined && isInterruption(next)
    if (!isEnding) await this.#waitFor(objects, pending.objects, () => catchUpTimeout)
    const connection = next && 'connection' in next ? next.connection : undefined
    await this.#waitFor(commands, pending.commands, (key) => {
      const isOtherTerminal = next !== undefined && typeof key === 'number' && key !== connection
      return isEnding || isOtherTerminal ? shortCatchUpTimeout : catchUpTimeout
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
    if (!hasCaughtUp()) await this.#player.runFor(catchUpTimeout, hasCaughtUp)
  }
}

/**
 * Whether an input, such as a speed change or a terminal resize, has the same effect in any state
 * of the cluster, so that it needn't be delayed.
 */
function isPassive(action: UntimedInput): boolean {
  if ('command' in action) return passiveCommands.has(action.command.type)
  if ('open' in action) return action.open.query?.shell !== undefined
  return 'said' in action && action.said.type === 'resize'
}

/**
 * Whether an input is Ctrl+C or a closed terminal, which means that the user didn't wait for the
 * command to finish.
 */
function isInterruption(action: UntimedInput): boolean {
  if (!('said' in action)) return false
  const { said } = action
  return said.type === 'hangUp' || (said.type === 'bytes' && said.bytes.startsWith('\x03'))
}
