import type { EventLoop, LinkEndpoint } from './link-endpoint'
import type { Runnable } from './runnable'
import type { Owner } from './simulation'
import type { KernelTime, Micros } from './time'

/** An operation that expires at its deadline unless it is done by then. */
export interface PendingOperation {
  readonly done: boolean
  readonly deadline: KernelTime
  expire(): void
}

/**
 * The minimum queue length that triggers a compaction, which removes the finished operations queued
 * behind a pending one.
 */
const compactThresholdMin = 256

/**
 * One process's operations that have the same timeout, in the order they started. Only the oldest
 * has a timeout event, because an event for each operation would almost never fire.
 */
export class TimeoutQueue implements Runnable {
  readonly timeout: Micros
  readonly #loop: EventLoop
  readonly #endpoint: LinkEndpoint
  readonly #owner: Owner
  #pending: PendingOperation[] = []
  /** Index of the oldest operation that may still be pending. All earlier operations are done. */
  #head = 0
  #compactThreshold = compactThresholdMin
  #isArmed = false

  constructor(loop: EventLoop, endpoint: LinkEndpoint, owner: Owner, timeout: Micros) {
    this.#loop = loop
    this.#endpoint = endpoint
    this.#owner = owner
    this.timeout = timeout
  }

  add(pending: PendingOperation): void {
    this.#skipDone()
    if (this.#pending.length - this.#head >= this.#compactThreshold) this.#compact()
    this.#pending.push(pending)
    if (!this.#isArmed) this.#arm(this.timeout)
  }

  run(): void {
    const { kernelTime } = this.#loop
    // Expiring an operation may synchronously add another one or end the process.
    while (this.#owner.alive) {
      this.#skipDone()
      const oldest = this.#pending[this.#head]
      if (!oldest) break
      if (oldest.deadline > kernelTime) {
        this.#arm(oldest.deadline - kernelTime)
        return
      }
      oldest.expire()
    }
    this.#isArmed = false
  }

  #arm(delay: Micros): void {
    this.#isArmed = true
    this.#loop.schedule(this.#endpoint, this.#owner, delay, 'net.timeout', this)
  }

  #skipDone(): void {
    const pending = this.#pending
    while (this.#head < pending.length && pending[this.#head]?.done) this.#head++
    if (this.#head === pending.length) {
      if (this.#head > 0) this.#pending = []
      this.#head = 0
    } else if (this.#head >= compactThresholdMin) {
      this.#pending = pending.slice(this.#head)
      this.#head = 0
    }
  }

  #compact(): void {
    this.#pending = this.#pending.filter(({ done }) => !done)
    this.#head = 0
    this.#compactThreshold = Math.max(compactThresholdMin, 2 * this.#pending.length)
  }
}
