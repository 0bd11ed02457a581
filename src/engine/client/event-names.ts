import type { Random } from '../sim/random'
import type { Micros } from '../sim/time'

/** The nanoseconds that the last four hexadecimal digits of a name cover. */
const tickNanos = 0x1_0000

/**
 * Names one recorder's Events as client-go does: the object's name and a hexadecimal timestamp in
 * nanoseconds. The simulated clock is coarser, so the last four digits are random. They rise among
 * simultaneous events, because `kubectl get events` lists an object's events by name.
 */
export class EventNames {
  readonly #random: Random
  #tick = -1
  #nanos = 0

  constructor(random: Random) {
    this.#random = random
  }

  next(objectName: string, at: Micros): string {
    const tick = Math.floor((at * 1000) / tickNanos)
    this.#nanos =
      tick === this.#tick
        ? (this.#nanos + 1 + this.#random.below(16)) % tickNanos
        : this.#random.below(tickNanos / 2)
    this.#tick = tick
    // Formatted in parts, because formatting large numbers is slow.
    const high = Math.floor(tick / 0x100_0000).toString(16)
    return `${objectName}.${high}${hex(tick % 0x100_0000, 6)}${hex(this.#nanos, 4)}`
  }
}

function hex(value: number, digits: number): string {
  return value.toString(16).padStart(digits, '0')
}
