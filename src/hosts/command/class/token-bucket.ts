/** Allows `burst` events at once, and then `perSecond`. */
export class RelayTokenBucket {
  readonly #burst: number
  readonly #perSecond: number
  #tokens: number
  #updatedAtMs = performance.now()

  constructor(burst: number, perSecond: number) {
    this.#burst = burst
    this.#perSecond = perSecond
    this.#tokens = burst
  }

  hasToken(): boolean {
    const nowMs = performance.now()
    const earned = ((nowMs - this.#updatedAtMs) * this.#perSecond) / 1000
    this.#tokens = Math.min(this.#burst, this.#tokens + earned)
    this.#updatedAtMs = nowMs
    return this.#tokens >= 1
  }

  /** False if the event is over the limit. */
  take(): boolean {
    if (!this.hasToken()) return false
    this.#tokens -= 1
    return true
  }
}
