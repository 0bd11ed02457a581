// Samples the requests that the engine counted, as dots that travel along the wires.
import type { RequestCount, RequestResult } from '#engine/lab/traffic/requests'

/** The longest time that a dot takes for one leg (client to server) of a request. It doesn't depend on the latency. */
export const TRAVEL_MS = 2600
/** The minimum interval between two dots to the same destination. */
const INTERVAL_MS = 430
/** In a quiet cluster, one update covers a whole second of requests, so a second dot starts this much later. */
const DELAY_MS = 500
const DOTS_MAX = 60

export interface RequestDot {
  readonly leg: RequestResult
  /** Negative while it waits for its start. */
  ageMs: number
}

interface Tally {
  readonly count: RequestCount
  /** The requests since the leg's last dot. The leg with the most gets the next dot. */
  skipped: number
}

const keyOf = ({ route, outcome, policies }: RequestResult) =>
  JSON.stringify([route, outcome, policies])
const destinationOf = ({ route }: RequestResult) => route.service ?? route.pod

export class Dots {
  #tallies: ReadonlyMap<string, Tally>
  #dots: RequestDot[] = []

  /** The requests in `counts` have already happened, and get no dots. */
  constructor(counts: readonly RequestCount[]) {
    this.#tallies = new Map(counts.map((count) => [keyOf(count), { count, skipped: 0 }]))
  }

  get all(): readonly RequestDot[] {
    return this.#dots
  }

  /**
   * Adds dots for the legs whose totals have grown in `spanMs`. The first request of an idle leg is
   * exempt from the interval, so that a single request shows beside a stream. `ageOf` returns a new
   * dot's age in milliseconds, or undefined for a leg that isn't drawn.
   */
  sample(
    counts: readonly RequestCount[],
    ageOf: (leg: RequestCount) => number | undefined,
    spanMs = 0,
  ): void {
    const tallies = new Map<string, Tally>()
    const grown: { readonly tally: Tally; readonly growth: number; readonly isSingle: boolean }[] =
      []
    for (const count of counts) {
      const key = keyOf(count)
      const before = this.#tallies.get(key)
      const growth = Math.max(0, count.total - (before?.count.total ?? 0))
      const tally = { count, skipped: (before?.skipped ?? 0) + growth }
      tallies.set(key, tally)
      if (growth > 0) grown.push({ tally, growth, isSingle: growth === 1 && !before?.count.recent })
    }
    this.#tallies = tallies
    for (const delayMs of spanMs > DELAY_MS ? [0, DELAY_MS] : [0]) {
      for (const { tally, isSingle, growth } of grown.sort(
        (a, b) => b.tally.skipped - a.tally.skipped,
      )) {
        if (this.#dots.length >= DOTS_MAX) return
        const leg = tally.count
        const ageMs = (ageOf(leg) ?? Number.POSITIVE_INFINITY) - delayMs
        if (ageMs >= TRAVEL_MS || (tally.skipped === 0 && growth === 1)) continue
        const isNear = (dot: RequestDot) =>
          destinationOf(dot.leg) === destinationOf(leg) && Math.abs(dot.ageMs - ageMs) < INTERVAL_MS
        if (!isSingle && this.#dots.some(isNear)) continue
        this.#dots.push({ leg, ageMs })
        tally.skipped = 0
      }
    }
  }

  advance(elapsedMs: number): void {
    for (const dot of this.#dots) dot.ageMs += elapsedMs
    this.#dots = this.#dots.filter(({ ageMs }) => ageMs < TRAVEL_MS)
  }
}
