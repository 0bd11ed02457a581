import type { Action } from './action'
import type { Owner } from './simulation'
import type { Ground, Station } from './station'
import type { KernelTime, Micros } from './time'

/** What is given up at its deadline unless it is done by then. */
export interface Pending {
  readonly done: boolean
  readonly deadline: KernelTime
  giveUp(): void
}

/** So many may wait behind one that takes long before those that are done are let go. */
const untidiedMin = 256

/**
 * What one process gives up after the same time, in the order it began: one event waits for the oldest,
 * where an event for each would nearly always be queued in vain.
 */
export class Deadlines implements Action {
  readonly patience: Micros
  readonly #ground: Ground
  readonly #station: Station
  readonly #owner: Owner
  #pending: Pending[] = []
  /** Those before it are done. */
  #head = 0
  #untidiedMax = untidiedMin
  #isArmed = false

  constructor(ground: Ground, station: Station, owner: Owner, patience: Micros) {
    this.#ground = ground
    this.#station = station
    this.#owner = owner
    this.patience = patience
  }

  add(pending: Pending): void {
    this.#skipDone()
    if (this.#pending.length - this.#head >= this.#untidiedMax) this.#tidy()
    this.#pending.push(pending)
    if (!this.#isArmed) this.#arm(this.patience)
  }

  run(): void {
    const { kernelTime } = this.#ground
    // Who is told may begin anew or end the process at once.
    while (this.#owner.alive) {
      this.#skipDone()
      const oldest = this.#pending[this.#head]
      if (!oldest) break
      if (oldest.deadline > kernelTime) {
        this.#arm(oldest.deadline - kernelTime)
        return
      }
      oldest.giveUp()
    }
    this.#isArmed = false
  }

  #arm(delay: Micros): void {
    this.#isArmed = true
    this.#ground.schedule(this.#station, this.#owner, delay, 'net.timeout', this)
  }

  #skipDone(): void {
    const pending = this.#pending
    while (this.#head < pending.length && pending[this.#head]?.done) this.#head++
    if (this.#head === pending.length) {
      if (this.#head > 0) this.#pending = []
      this.#head = 0
    } else if (this.#head >= untidiedMin) {
      this.#pending = pending.slice(this.#head)
      this.#head = 0
    }
  }

  #tidy(): void {
    this.#pending = this.#pending.filter(({ done }) => !done)
    this.#head = 0
    this.#untidiedMax = Math.max(untidiedMin, 2 * this.#pending.length)
  }
}
