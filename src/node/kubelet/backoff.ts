import { formatGoDuration } from '../../api/machinery/go-duration'
import type { Random } from '../../sim/random'
import { type Micros, minutes, seconds } from '../../sim/time'

export const backoffInitial: Micros = seconds(10)
export const backoffMax: Micros = seconds(300)

/** Defaults of the kubelet: after a failed sync, and between syncs of a pod that is well. */
const retryPeriod: Micros = seconds(10)
const resyncPeriod: Micros = minutes(1)

/**
 * When a pod is looked at again whose sync has failed: when the first crash back-off is over, or else
 * after ten seconds; up to half as long again, so that pods do not come all at once.
 */
export function nextSync(backOffs: readonly Micros[], random: Random): Micros {
  const delay = backOffs.length > 0 ? Math.min(resyncPeriod, ...backOffs) : retryPeriod
  return jittered(delay, random)
}

export function jittered(delay: Micros, random: Random): Micros {
  return delay + random.below(Math.floor(delay / 2) + 1)
}

interface Entry {
  readonly delay: Micros
  readonly updated: Micros
}

/** client-go's flowcontrol.Backoff: 10 s doubling to 5 min, forgotten after 10 min without use. */
export class Backoff {
  readonly #entries = new Map<string, Entry>()

  /** How long from `now` until the work that failed at `failedAt` may be tried again; 0: now. */
  remaining(key: string, failedAt: Micros, now: Micros): Micros {
    const entry = this.#entries.get(key)
    if (!entry || failedAt - entry.updated > backoffMax * 2) return 0
    return Math.max(0, failedAt + entry.delay - now)
  }

  /** Another try has begun since this failure. */
  triedSince(key: string, failedAt: Micros): boolean {
    const entry = this.#entries.get(key)
    return entry !== undefined && entry.updated >= failedAt
  }

  /** The delay that counts for the next failure. */
  delay(key: string): Micros {
    return this.#entries.get(key)?.delay ?? 0
  }

  /** Another try begins, for a failure at `failedAt`. */
  next(key: string, failedAt: Micros, now: Micros): void {
    const entry = this.#entries.get(key)
    const expired = !entry || failedAt - entry.updated > backoffMax * 2
    const delay = expired ? backoffInitial : Math.min(entry.delay * 2, backoffMax)
    this.#entries.set(key, { delay, updated: now })
  }

  forget(prefix: string): void {
    for (const key of [...this.#entries.keys()]) {
      if (key.startsWith(prefix)) this.#entries.delete(key)
    }
  }
}

/** `10s`, `1m20s`, `5m0s`: Go's way to print a duration of whole seconds. */
export function goSeconds(delay: Micros): string {
  return formatGoDuration(Math.round(delay / 1e6) * 1e9)
}

/** `1.234s`, `432ms`: how long a pull took, as the kubelet prints it (whole milliseconds). */
export function goMillis(took: Micros): string {
  return formatGoDuration(Math.round(took / 1e3) * 1e6)
}
