// Schedules the assessments, in which `Results` diagnoses the cluster and updates the action groups. The times depend
// only on the run, so they are the same in every replay.
import { traitsOf } from '../../lab/diagnosis/causes'
import { type Micros, millis, seconds } from '../../sim/time'
import type { ActionGroup } from './action-group'

/** A burst of steps in the cause record leads to one assessment, this long after its first step. */
const burstDelay = millis(100)
/** An unfinished action is also assessed at this interval, because the cause record misses some changes. */
const interval = seconds(1)
/** The interval while all waits have deadlines. Their ends are recorded steps, which trigger an assessment anyway. */
const waitInterval = seconds(30)
/** The interval while there is a problem that a later request can end. The cause record has no steps for requests. */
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
    // The cause record has no step for the end of a lifecycle hook, so such a wait needs the short interval.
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
