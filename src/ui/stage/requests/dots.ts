// Samples the requests that the engine counted, as dots that travel along the wires.
import type { RequestCount, RequestResult } from '../../../lab/traffic/requests'

/** The longest time that a dot takes for its leg. It doesn't depend on the leg's latency. */
export const TRAVEL_MS = 2600
/** The minimum interval between two dots to the same destination: just below that of updates at rest. */
const INTERVAL_MS = 430
const DOTS_MAX = 60

export interface Dot {
  readonly leg: RequestResult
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
  #dots: Dot[] = []

  /** The requests in `counts` have already happened, and get no dots. */
  constructor(counts: readonly RequestCount[]) {
    this.#tallies = new Map(counts.map((count) => [keyOf(count), { count, skipped: 0 }]))
  }

  get all(): readonly Dot[] {
    return this.#dots
  }

  /**
   * Adds at most one dot for each leg whose total has grown. The first request of an idle leg is
   * exempt from the interval, so that a single request shows beside a stream. `ageOf` returns a new
   * dot's age in milliseconds, or undefined for a leg that isn't drawn.
   */
  sample(counts: readonly RequestCount[], ageOf: (leg: RequestCount) => number | undefined): void {
    const tallies = new Map<string, Tally>()
    const grown: { readonly tally: Tally; readonly isSingle: boolean }[] = []
    for (const count of counts) {
      const key = keyOf(count)
      const before = this.#tallies.get(key)
      const growth = Math.max(0, count.total - (before?.count.total ?? 0))
      const tally = { count, skipped: (before?.skipped ?? 0) + growth }
      tallies.set(key, tally)
      if (growth > 0) grown.push({ tally, isSingle: growth === 1 && !before?.count.recent })
    }
    this.#tallies = tallies
    for (const { tally, isSingle } of grown.sort((a, b) => b.tally.skipped - a.tally.skipped)) {
      if (this.#dots.length >= DOTS_MAX) return
      const leg = tally.count
      const ageMs = ageOf(leg)
      if (ageMs === undefined || ageMs >= TRAVEL_MS) continue
      const isNear = (dot: Dot) =>
        destinationOf(dot.leg) === destinationOf(leg) && Math.abs(dot.ageMs - ageMs) < INTERVAL_MS
      if (!isSingle && this.#dots.some(isNear)) continue
      this.#dots.push({ leg, ageMs })
      tally.skipped = 0
    }
  }

  advance(elapsedMs: number): void {
    for (const dot of this.#dots) dot.ageMs += elapsedMs
    this.#dots = this.#dots.filter(({ ageMs }) => ageMs < TRAVEL_MS)
  }
}
