// Bounds the work that one client request causes among stand-ins, also in circles and diamonds.
import { Future } from '../../sim/task'

/** The most calls that one client request causes. Stand-ins beyond that respond without calling. */
export const visitCallsMax = 128
/** The most retries that one client request causes. Each may cause `visitCallsMax` more calls. */
export const visitRetriesMax = 64

interface VisitState {
  readonly stops: Map<object, Stop>
  readonly retries: { count: number }
  callCount: number
}

/**
 * One stand-in's part in a client request. The stand-in makes its calls when the request first
 * reaches it, and gives the same result to every later caller.
 */
export class Stop {
  /** Why a required call failed. Undefined if none did. */
  readonly failure = new Future<string | undefined>()
  readonly #standIn: object
  readonly #caller: Stop | undefined
  readonly #waitsFor = new Set<Stop>()
  #visit: VisitState

  constructor(standIn: object, caller?: Stop) {
    this.#standIn = standIn
    this.#caller = caller
    this.#visit = caller ? caller.#visit : { stops: new Map(), retries: { count: 0 }, callCount: 0 }
    if (!this.#visit.stops.has(standIn)) this.#visit.stops.set(standIn, this)
    if (caller) caller.#waitsFor.add(this)
  }

  /**
   * Returns the stop for a repeated call, behind which the stand-ins call again. Undefined if the
   * client request has caused too many retries.
   */
  retry(): Stop | undefined {
    const { retries } = this.#visit
    if (++retries.count > visitRetriesMax) return undefined
    const next = new Stop(this.#standIn, this)
    next.#visit = { stops: new Map(), retries, callCount: 0 }
    for (let stop: Stop | undefined = this; stop; stop = stop.#caller) {
      next.#visit.stops.set(stop.#standIn, stop)
    }
    return next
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
