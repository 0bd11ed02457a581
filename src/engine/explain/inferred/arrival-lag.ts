import type { KubeObject } from '../../api/object'
import { type Micros, seconds } from '../../sim/time'
import { timeOf, timeTolerance } from './inferred-step'

/** A measurement also applies to the writes that arrived this shortly before it. */
const lookBack: Micros = seconds(3)
/** The number of changes of the lag that are kept. The oldest are dropped first. */
const measurementsMax = 100

/**
 * Measures how long after their timestamps writes reach the page, as when a watch resumes or a clock is off. The lag is
 * used to estimate the time of the writes that leave no timestamp: scalings and removals.
 */
export class ArrivalLag {
  /** Each change of the lag by more than `timeTolerance`, oldest first. */
  readonly #measurements: { readonly arrival: Micros; readonly lag: Micros }[] = []

  /** Measures the lag with a watch event, if the write left a time in `managedFields`. */
  measure(before: KubeObject | undefined, after: KubeObject, arrival: Micros): void {
    const stamp = latestStamp(after)
    const written = stamp > latestStamp(before) ? timeOf(stamp) : undefined
    if (written === undefined) return
    const lag = arrival - written
    if (Math.abs(lag - (this.#measurements.at(-1)?.lag ?? 0)) <= timeTolerance) return
    this.#measurements.push({ arrival, lag })
    if (this.#measurements.length > measurementsMax) this.#measurements.shift()
  }

  /** Returns the API server's time of a write that arrived at `arrival`. */
  writeTime(arrival: Micros): Micros {
    const nearest = this.#measurements.findLast((one) => one.arrival <= arrival + lookBack)
    return arrival - (nearest?.lag ?? 0)
  }
}

/** The API server writes these timestamps in UTC, so they compare as strings. */
function latestStamp(object: KubeObject | undefined): string {
  let latest = ''
  for (const { time } of object?.metadata.managedFields ?? []) {
    if (time && time > latest) latest = time
  }
  return latest
}
