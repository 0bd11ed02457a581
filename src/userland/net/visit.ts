// Bounds the work that one client request causes among stand-ins, also in circles and diamonds.
import { Future } from '../../sim/task'

/** The most calls that one client request causes. Stand-ins beyond that respond without calling. */
export const visitCallsMax = 128

interface VisitState {
  readonly stops: Map<object, Stop>
  callCount: number
}

/**
 * One stand-in's part in a client request. The stand-in makes its calls when the request first
 * reaches it, and gives the same result to every later caller.
 */
export class Stop {
  /** Why a required call failed. Undefined if none did. */
  readonly failure = new Future<string | undefined>()
  readonly #visit: VisitState
  readonly #waitsFor = new Set<Stop>()

  constructor(standIn: object, caller?: Stop) {
    this.#visit = caller ? caller.#visit : { stops: new Map(), callCount: 0 }
    this.#visit.stops.set(standIn, this)
    if (caller) caller.#waitsFor.add(this)
  }

  /** Returns the stop of a stand-in that the same client request has reached before, if any. */
  find(standIn: object): Stop | undefined {
    return this.#visit.stops.get(standIn)
  }

  /** Records that this stop waits for another. Returns false if the two would wait for each other. */
  waitFor(other: Stop): boolean {
    const reached = new Set([other])
    for (const stop of reached) {
      if (stop.failure.done) continue
      if (stop === this) return false
      for (const next of stop.#waitsFor) reached.add(next)
    }
    this.#waitsFor.add(other)
    return true
  }

  /** Counts a call. Returns false if the client request has caused too many. */
  takeCall(): boolean {
    return ++this.#visit.callCount <= visitCallsMax
  }
}
