// CFS bandwidth control, which enforces `cpu.max`.

import { cfsPeriod } from '../../../sim/cpu-weights'
import type { Micros } from '../../../sim/time'
import { Meter } from './meter'

/** The tolerance for a sum of shares, in CPUs. */
const roundingError = 1e-9

/**
 * A cgroup's CPU quota, as a token bucket. Work runs at full speed until the bucket is empty, and
 * is then throttled to the limit. The bucket holds half of a period's quota, which delays a request
 * about as much as Linux does on average.
 */
export class Bandwidth {
  /** The periods in which the cgroup had work (`nr_periods`). */
  readonly periods: Meter
  /** The periods in which it used up its quota (`nr_throttled`). */
  readonly throttledPeriods: Meter
  /** The time that its work was held back, summed over all CPUs (`throttled_usec`). */
  readonly throttledTime: Meter
  /** Whether the limit holds the cgroup's work back now. */
  isThrottled = false
  /** The CPUs that the cgroup's work may use on average. Infinity if there is no limit. */
  #limit = Number.POSITIVE_INFINITY
  /** The CPU time that the work has used beyond the limit. It is paid back while it uses less. */
  #debt: Micros = 0
  #at: Micros
  #used = 0

  constructor(startedAt: Micros) {
    this.periods = new Meter(startedAt)
    this.throttledPeriods = new Meter(startedAt)
    this.throttledTime = new Meter(startedAt)
    this.#at = startedAt - cfsPeriod
  }

  get #isLimited(): boolean {
    return this.#limit !== Number.POSITIVE_INFINITY
  }

  /** The CPU time that the cgroup may still use beyond its limit. Infinity without a limit. */
  #burstAt(now: Micros): Micros {
    return (this.#limit * cfsPeriod) / 2 - this.#debtAt(now)
  }

  #debtAt(now: Micros): Micros {
    if (!this.#isLimited) return 0
    return Math.max(0, this.#debt + (this.#used - this.#limit) * (now - this.#at))
  }

  #advance(now: Micros): void {
    this.#debt = this.#debtAt(now)
    this.#at = now
  }

  setLimit(now: Micros, cpus: number): void {
    this.#debt = Math.min(this.#debtAt(now), (cpus * cfsPeriod) / 2)
    if (this.#used > 0) this.#at = now
    this.#limit = cpus
  }

  /** Returns how many of the wanted CPUs the quota allows now. */
  allow(now: Micros, wanted: number): number {
    return this.#burstAt(now) >= 1 ? wanted : Math.min(wanted, this.#limit)
  }

  canCharge(now: Micros, time: Micros): boolean {
    return this.#burstAt(now) >= time
  }

  /** Counts CPU time that was used at once. */
  charge(now: Micros, time: Micros): void {
    if (!this.#isLimited) return
    if (this.#used === 0) this.periods.add(now, Math.min(1, (now - this.#at) / cfsPeriod))
    this.#advance(now)
    this.#debt += time
  }

  /**
   * Records that the cgroup uses `used` CPUs from now on, and could use `wanted` without a limit.
   * Returns the time until its quota runs out, or Infinity.
   */
  use(now: Micros, used: number, wanted: number): Micros {
    this.#advance(now)
    this.#used = used
    this.isThrottled = used < wanted && Math.abs(used - this.#limit) < roundingError
    this.periods.setRate(now, used > 0 && this.#isLimited ? 1 / cfsPeriod : 0)
    this.throttledPeriods.setRate(now, this.isThrottled ? 1 / cfsPeriod : 0)
    this.throttledTime.setRate(now, this.isThrottled ? wanted - used : 0)
    if (used <= this.#limit) return Number.POSITIVE_INFINITY
    return Math.max(0, this.#burstAt(now)) / (used - this.#limit)
  }
}
