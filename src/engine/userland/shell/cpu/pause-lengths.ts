import { type Micros, millis, seconds } from '../../../sim/time'
import type { Cgroup } from './cgroup'

export const shortPause: Micros = millis(10)
/** How long a process may compute at its true speed. */
const fullSpeedMax: Micros = seconds(2)
/** The pauses of a process that keeps computing soon grow to `longPause`. */
const growth = 0.1
const longPause: Micros = seconds(1)
/** After that, they grow only to this part of its busy time: beyond `longPause` in ten minutes. */
const slowGrowth = 1 / 600
/** The part of a process's waiting time that is taken off its busy time. */
const recovery = 0.01

/**
 * Decides how much CPU time a process is charged for a fixed amount of computation. The longer it
 * has been busy, the more, so that an endless loop costs the browser less and less.
 */
export class PauseLengths {
  #busyTime: Micros = 0
  /** When the latest pause ended. Undefined before that. */
  #endedAt: Micros | undefined

  /** Returns the CPU time for `count` amounts of computation. */
  next(now: Micros, count: number, cgroup: Cgroup | undefined): Micros {
    const waited = Math.max(0, now - (this.#endedAt ?? now))
    this.#endedAt = undefined
    const busyTime = Math.max(0, this.#busyTime - waited * recovery)
    const grown = shortPause + Math.max(0, busyTime - fullSpeedMax) * growth
    const pause = Math.round(Math.min(grown, Math.max(longPause, busyTime * slowGrowth)))
    // Processes that share a CPU count their waiting too, so that a thousand of them slow down as
    // soon as one would.
    const sharing = cgroup ? Math.ceil((cgroup.running.length + 1) / cgroup.scheduler.cpus) : 1
    this.#busyTime = busyTime + pause * count * sharing
    return pause * count
  }

  end(now: Micros): void {
    this.#endedAt = now
  }
}
