import type { Container } from '../../api/generated/core-v1'
import type { Random } from '../../sim/random'
import { type Micros, minutes, seconds } from '../../sim/time'
import { formatGoDuration } from '../../std/go-duration'

const backoffInitial: Micros = seconds(10)
const backoffMax: Micros = seconds(300)

/** The kubelet's default delay before it retries a failed pod sync. */
const retryPeriod: Micros = seconds(10)
/** The kubelet's default `syncFrequency`: the period between syncs of a healthy pod. */
const resyncPeriod: Micros = minutes(1)

/**
 * Returns the delay until a failed pod sync is retried: the shortest remaining crash back-off (at
 * most a minute), or else ten seconds. Jitter adds up to 50 %, so that pods don't all retry at
 * once.
 */
export function syncRetryDelay(backOffs: readonly Micros[], random: Random): Micros {
  const delay = backOffs.length > 0 ? Math.min(resyncPeriod, ...backOffs) : retryPeriod
  return addJitter(delay, random)
}

export function addJitter(delay: Micros, random: Random): Micros {
  return delay + random.below(Math.floor(delay / 2) + 1)
}

/**
 * Returns the key of a container's crash back-off. It includes the image, so that a corrected image
 * starts at once. The kubelet's `GetBackoffKey`.
 */
export function crashBackoffKey(podUid: string, { name, image }: Container): string {
  return `${podUid}_${name}_${image}`
}

interface Entry {
  readonly delay: Micros
  readonly updated: Micros
}

/**
 * client-go's `flowcontrol.Backoff`: the delay doubles from 10 s to a maximum, and is reset after
 * 10 min without a failure.
 */
export class Backoff {
  readonly #entries = new Map<string, Entry>()
  readonly #max: Micros

  constructor(max = backoffMax) {
    this.#max = max
  }

  /**
   * Returns how long after `now` the work that failed at `failedAt` may be retried; 0 if it may be
   * retried now.
   */
  remaining(key: string, failedAt: Micros, now: Micros): Micros {
    const entry = this.#entries.get(key)
    if (!entry || failedAt - entry.updated > backoffMax * 2) return 0
    return Math.max(0, failedAt + entry.delay - now)
  }

  /** Whether a retry has started since the failure at `failedAt`. */
  triedSince(key: string, failedAt: Micros): boolean {
    const entry = this.#entries.get(key)
    return entry !== undefined && entry.updated >= failedAt
  }

  /**
   * Returns the key's current back-off delay, which applies to its next failure; 0 for an unknown
   * key.
   */
  delay(key: string): Micros {
    return this.#entries.get(key)?.delay ?? 0
  }

  /**
   * Records a retry of the failure at `failedAt`, and doubles the delay, or resets it if it has
   * expired.
   */
  next(key: string, failedAt: Micros, now: Micros): void {
    const entry = this.#entries.get(key)
    const expired = !entry || failedAt - entry.updated > backoffMax * 2
    const delay = Math.min(expired ? backoffInitial : entry.delay * 2, this.#max)
    this.#entries.set(key, { delay, updated: now })
  }

  forget(prefix: string): void {
    for (const key of [...this.#entries.keys()]) {
      if (key.startsWith(prefix)) this.#entries.delete(key)
    }
  }
}

/** Formats a duration as Go does, rounded to seconds: `10s`, `1m20s`, `5m0s`. */
export function formatGoSeconds(delay: Micros): string {
  return formatGoDuration(Math.round(delay / 1e6) * 1e9)
}

/**
 * Formats a duration as Go does, rounded to milliseconds: `1.234s`, `432ms`. The kubelet reports
 * image pull times this way.
 */
export function formatGoMillis(duration: Micros): string {
  return formatGoDuration(Math.round(duration / 1e3) * 1e6)
}
