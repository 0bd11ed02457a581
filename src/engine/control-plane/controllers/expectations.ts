import type { Clock } from '../../sim/process'
import { type Micros, minutes } from '../../sim/time'

/** After this long, an unmet expectation expires and no longer blocks its controller. */
export const expectationsTimeout: Micros = minutes(5)

interface Expected {
  creations: number
  readonly deletions: Set<string>
  readonly since: Micros
}

/**
 * Tracks the pod creations and deletions that a controller has requested but not yet observed in
 * its cache, by the owner's key. A sync creates or deletes pods only when they have all been
 * observed. Upstream's `UIDTrackingControllerExpectations`.
 */
export class Expectations {
  readonly #clock: Clock
  readonly #expected = new Map<string, Expected>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /**
   * Expects `creations` new pods and the deletion of the pods in `deletions`, each as
   * `namespace/name`. Replaces the owner's earlier expectations.
   */
  expect(key: string, creations: number, deletions: readonly string[]): void {
    const since = this.#clock.monotonic()
    this.#expected.set(key, { creations, deletions: new Set(deletions), since })
  }

  creationObserved(key: string): void {
    const expected = this.#expected.get(key)
    if (expected && expected.creations > 0) expected.creations--
  }

  deletionObserved(key: string, pod: string): void {
    this.#expected.get(key)?.deletions.delete(pod)
  }

  satisfied(key: string): boolean {
    const expected = this.#expected.get(key)
    if (!expected) return true
    if (expected.creations === 0 && expected.deletions.size === 0) return true
    return this.#clock.monotonic() - expected.since > expectationsTimeout
  }

  forget(key: string): void {
    this.#expected.delete(key)
  }
}
