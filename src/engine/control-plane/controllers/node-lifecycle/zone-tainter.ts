import type { Deadline } from '../../../api/deadline'
import type { Clock, Timer } from '../../../sim/process'
import type { Future } from '../../../sim/task'
import { type Micros, millis, seconds } from '../../../sim/time'

/**
 * The minimum delay before a queued node is tainted, which lets the cache catch up with the node's
 * new conditions.
 */
const period: Micros = millis(100)

/**
 * Queues a zone's nodes for the NoExecute taint, and taints them one at a time at the zone's
 * eviction rate. Upstream's `RateLimitedTimedQueue`.
 */
export class ZoneTainter {
  readonly #clock: Clock
  /** Taints a node. Resolves to false if the node must be queued again. */
  readonly #taint: (node: string) => Future<boolean>
  /** When each waiting node was queued, in the order of the queue. */
  readonly #waiting = new Map<string, Micros>()
  #interval: Micros
  #nextAt: Micros = 0
  #timer: Timer | undefined
  #timerAt: Micros = 0

  constructor(clock: Clock, rate: number, taint: (node: string) => Future<boolean>) {
    this.#clock = clock
    this.#interval = intervalOf(rate)
    this.#taint = taint
  }

  add(node: string): void {
    if (!this.#waiting.has(node)) this.#waiting.set(node, this.#clock.monotonic())
    this.#schedule()
  }

  remove(node: string): void {
    this.#waiting.delete(node)
  }

  /** Sets the rate of tainting, in nodes per second. A rate of 0 stops it. */
  setRate(rate: number): void {
    this.#interval = intervalOf(rate)
    this.#timer?.cancel()
    this.#timer = undefined
    this.#schedule()
  }

  /** Returns when each waiting node is tainted at the present rate. Empty while that rate is 0. */
  deadlines(): readonly Deadline[] {
    if (!this.#timer) return []
    return [...this.#waiting].map(([machine, since], position) => {
      const at = this.#timerAt + position * Math.max(period, this.#interval)
      return { type: 'nodeTaint', machine, since, at }
    })
  }

  #schedule(): void {
    if (this.#timer || this.#waiting.size === 0 || this.#interval === 0) return
    const delay = Math.max(period, this.#nextAt - this.#clock.monotonic())
    this.#timerAt = this.#clock.monotonic() + delay
    this.#timer = this.#clock.after(delay, () => this.#taintNext(), 'node.taint')
  }

  #taintNext(): void {
    this.#timer = undefined
    const { value: node } = this.#waiting.keys().next()
    if (node === undefined) return
    this.#waiting.delete(node)
    this.#nextAt = this.#clock.monotonic() + this.#interval
    this.#taint(node).onDone((done) => {
      if (!done) this.add(node)
    })
    this.#schedule()
  }
}

const intervalOf = (rate: number): Micros => (rate > 0 ? Math.round(seconds(1) / rate) : 0)
