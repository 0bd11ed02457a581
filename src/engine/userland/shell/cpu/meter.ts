import { type Micros, seconds } from '../../../sim/time'

/** The shortest period that `recentRate` covers: the housekeeping interval of cAdvisor. */
const recentWindow: Micros = seconds(10)

/**
 * A counter that grows at a piecewise-constant rate. It needs no timer, and reading it changes
 * nothing, not even the rounding of later readings.
 */
export class Meter {
  #at: Micros
  #total = 0
  #rate: number
  /** Two earlier readings, at least `recentWindow` apart, from which `recentRate` is measured. */
  #olderAt: Micros
  #olderTotal = 0
  #newerAt: Micros
  #newerTotal = 0

  /** `rate` is the growth per microsecond. */
  constructor(startedAt: Micros, rate = 0) {
    this.#at = startedAt
    this.#olderAt = startedAt
    this.#newerAt = startedAt
    this.#rate = rate
  }

  read(now: Micros): number {
    return this.#total + this.#rate * (now - this.#at)
  }

  /** Returns the mean rate of the last 10 to 30 seconds, or since the start if that is shorter. */
  recentRate(now: Micros): number {
    if (now - this.#at >= recentWindow || now === this.#olderAt) return this.#rate
    const isNewerUsable = now - this.#newerAt >= recentWindow
    const since = isNewerUsable ? this.#newerAt : this.#olderAt
    const before = isNewerUsable ? this.#newerTotal : this.#olderTotal
    return (this.read(now) - before) / (now - since)
  }

  setRate(now: Micros, rate: number): void {
    if (rate === this.#rate) return
    this.#advance(now)
    this.#rate = rate
  }

  add(now: Micros, amount: number): void {
    this.#advance(now)
    this.#total += amount
  }

  #advance(now: Micros): void {
    const total = this.read(now)
    if (now - this.#newerAt >= recentWindow) {
      const wasConstant = now - this.#at >= recentWindow
      this.#olderAt = wasConstant ? now - recentWindow : this.#newerAt
      this.#olderTotal = wasConstant ? this.read(now - recentWindow) : this.#newerTotal
      this.#newerAt = now
      this.#newerTotal = total
    }
    this.#total = total
    this.#at = now
  }
}
