import type { Action } from './action'
import type { Owner } from './simulation'
import type { Ground, Station } from './station'
import type { KernelTime, Micros } from './time'

/** An operation that expires at its deadline unless it is done by then. */
export interface Pending {
  readonly done: boolean
  readonly deadline: KernelTime
  giveUp(): void
}

/** The queue length at which finished operations are first removed from behind a slow one. */
const untidiedMin = 256

/**
 * One process's operations that have the same timeout, in the order they started. Only the oldest
 * has a timeout event, because an event for each operation would almost never fire.
 */
export class Deadlines implements Action {
  readonly patience: Micros
  readonly #ground: Ground
  readonly #station: Station
  readonly #owner: Owner
  #pending: Pending[] = []
  /** Index of the oldest operation that may still be pending. All earlier operations are done. */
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
    // Expiring an operation may synchronously add another one or end the process.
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
