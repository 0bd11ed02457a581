import type { KubeObject } from '../../api/object'
import { type Micros, millis } from '../../sim/time'

/** An object as a list or a watch delivered it. */
export interface Arrival {
  readonly object: KubeObject
  readonly isDeleted: boolean
  /** False if the object came from a list request. Changes that only a list reveals get no captions. */
  readonly isWatchEvent: boolean
  /** Microseconds since the Unix epoch, by the API server's clock. */
  readonly time: Micros
}

/** How long an arrival waits for earlier writes that other watches have yet to deliver. */
const reorderDelay: Micros = millis(250)

/**
 * Puts the events of different watches into the order of their writes. It compares the resource
 * versions of different kinds, which works while one etcd stores them all. Otherwise only the order
 * within each kind is right.
 */
export class ArrivalQueue {
  #waiting: Arrival[] = []

  add(arrival: Arrival): void {
    this.#waiting.push(arrival)
  }

  /** Removes and returns the arrivals that have waited long enough, and those that precede them. */
  take(now: Micros): readonly Arrival[] {
    const sorted = this.#waiting.sort((a, b) => versionOf(a) - versionOf(b))
    // A correction of the clock can put an arrival into the future.
    const last = sorted.findLastIndex(({ time }) => Math.abs(now - time) >= reorderDelay)
    this.#waiting = sorted.slice(last + 1)
    return sorted.slice(0, last + 1)
  }
}

function versionOf({ object }: Arrival): number {
  return Number(object.metadata.resourceVersion) || 0
}
