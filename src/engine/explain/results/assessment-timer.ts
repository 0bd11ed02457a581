// When results look at the cluster. The times depend only on the run, so every replay has the same.
import { traitsOf } from '../../lab/diagnosis/causes'
import { type Micros, millis, seconds } from '../../sim/time'
import type { ActionGroup } from './action-group'

/** A burst of steps is assessed once, this long after its first. */
const burstDelay = millis(100)
/** An open group is also assessed at this interval, because not every change is a step. */
const interval = seconds(1)
/** The interval during a long wait, which only a step can end. */
const waitInterval = seconds(30)
/** The interval while a cause holds that a later request can end. */
const requestInterval = seconds(10)
/** A diagnosis reads every pod. Each pod beyond the first hundred lengthens the pause between two. */
const pausePerPod = millis(20)
const freePodCount = 100

export interface AssessmentClock {
  now(): Micros
  /** Calls `observe` at exactly `time`. */
  observeAt(time: Micros, observe: () => void): void
}

export class AssessmentTimer {
  readonly #clock: AssessmentClock
  readonly #assess: () => void
  #pauseMin = 0
  #dueAt = Number.POSITIVE_INFINITY

  constructor(clock: AssessmentClock, assess: () => void) {
    this.#clock = clock
    this.#assess = assess
  }

  afterStep(groups: readonly ActionGroup[]): void {
    this.schedule(groups.some(({ isOpen }) => isOpen) ? burstDelay : interval)
  }

  /** A small cluster is assessed at once, so that a paused clock shows what a fault has done. */
  afterCommand(): void {
    if (this.#pauseMin > 0) this.schedule(burstDelay)
    else this.#assess()
  }

  afterAssessment(groups: readonly ActionGroup[], podCount: number): void {
    this.#pauseMin = pausePerPod * (podCount - freePodCount)
    for (const group of groups) this.#follow(group)
  }

  #follow(group: ActionGroup): void {
    if (group.state === 'settling') this.schedule(interval / 2)
    if (group.problems.some(({ cause }) => traitsOf(cause).endsByRequest))
      this.schedule(requestInterval)
    if (group.state !== 'working') return
    // No step marks the end of a hook.
    const hasDeadlines = group.problems.every(
      ({ wait }) => !wait || (wait.until && (!wait.timer || wait.timer.at)),
    )
    this.schedule(hasDeadlines ? waitInterval : interval)
  }

  schedule(delay: Micros): void {
    const time = this.#clock.now() + Math.max(delay, this.#pauseMin)
    if (this.#dueAt <= time) return
    this.#dueAt = time
    this.#clock.observeAt(time, () => {
      if (this.#dueAt !== time) return
      this.#dueAt = Number.POSITIVE_INFINITY
      this.#assess()
    })
  }
}
