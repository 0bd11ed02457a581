import { type Micros, seconds } from '#engine/sim/time'

/** A cluster is at rest once it has had no input and no recorded step for this long. */
const quietMin = seconds(3)
/** Updates follow the virtual clock's seconds, so that the shown clock ticks evenly. */
const restInterval = seconds(1)

/** Thins out the periodic updates while only the clock and the counts of requests change. */
export class Rest {
  isResting = false
  #activityCount = -1
  #activeAt: Micros = 0
  #interval = 0

  /** Call it after each slice. `activityCount` grows with each input and each step of the cause record. */
  skipsUpdate(now: Micros, activityCount: number): boolean {
    if (activityCount !== this.#activityCount) this.#activeAt = now
    this.#activityCount = activityCount
    const before = this.#interval
    this.#interval = Math.floor(now / restInterval)
    this.isResting = now - this.#activeAt >= quietMin
    return this.isResting && this.#interval === before
  }
}
