import type { Clock } from '../sim/process'
import type { Micros } from '../sim/time'

/**
 * A client's rate limit: requests per second, and the burst allowed after an idle period. A
 * negative `qps` disables the limit.
 */
export interface ClientLimit {
  readonly qps: number
  readonly burst: number
}

/**
 * A token bucket that gains `qps` tokens a second and holds at most `burst`: client-go's
 * `NewTokenBucketRateLimiter`.
 */
export class TokenBucket {
  readonly #clock: Clock
  readonly #interval: Micros
  readonly #burst: number
  /** The time at which the bucket will be full again if no more tokens are taken. */
  #fullAt: Micros = 0

  constructor(clock: Clock, qps: number, burst: number) {
    this.#clock = clock
    this.#interval = Math.max(1, Math.floor(1_000_000 / qps))
    this.#burst = burst
  }

  /** Takes a token, even a future one. Returns how long the caller must wait before using it. */
  reserve(): Micros {
    const now = this.#clock.monotonic()
    this.#fullAt = Math.max(this.#fullAt, now) + this.#interval
    return Math.max(0, this.#fullAt - now - this.#burst * this.#interval)
  }

  /** Takes a token if one is available now. Returns false otherwise. */
  tryTake(): boolean {
    const now = this.#clock.monotonic()
    const fullAt = Math.max(this.#fullAt, now) + this.#interval
    if (fullAt - now > this.#burst * this.#interval) return false
    this.#fullAt = fullAt
    return true
  }
}
