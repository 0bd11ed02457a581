// The group that the narrator shows, and an earlier one whose healing goes on behind it.
import type { Diagnosis } from '../../lab/diagnosis/diagnosis'
import type { CauseStep } from '../../sim/causes'
import type { Micros } from '../../sim/time'
import { ActionGroup, readingTime } from './action-group'
import { continuesHealing, sharesResult, unfinishedIds } from './own-facts'

interface Sources {
  now(): Micros
  /** As of the latest assessment. Undefined before the first. */
  diagnosis(): Diagnosis | undefined
  hasRecentFailure(time: Micros): boolean
}

export class Groups {
  readonly #sources: Sources
  /** Undefined before the first action. */
  front: ActionGroup | undefined
  /** When that took its place. */
  shownAt: Micros = 0
  /** Undefined unless an unrelated action began during a healing. */
  behind: ActionGroup | undefined

  constructor(sources: Sources) {
    this.#sources = sources
  }

  get all(): readonly ActionGroup[] {
    return [this.front, this.behind].filter((one) => one !== undefined)
  }

  clear(): void {
    this.front = this.behind = undefined
  }

  /**
   * Whether a request that was blocked at `time` has the result line. It loses that to the next input,
   * and after a while to a result that wasn't finished or had a fresh loss.
   */
  yieldsTo(time: Micros): boolean {
    if (!this.front) return true
    const { step, state, to, churn } = this.front
    if (time < Math.max(this.shownAt, step.time)) return false
    const hasNews = state === 'working' || to > time || churn.lostAt + readingTime > time
    return !hasNews || this.#sources.now() < time + readingTime
  }

  /** Returns the group that an input belongs to, which is then in front. */
  forInput(step: CauseStep): ActionGroup {
    const diagnosis = this.#sources.diagnosis()
    if (this.front && sharesResult(this.front, step, diagnosis)) return this.front
    const healing = this.all.find((group) => continuesHealing(group, step, diagnosis))
    return healing?.isOpen ? this.#show(healing) : this.begin(step, healing)
  }

  /** Begins a group for what has happened without an input. It goes on with a healing that was stuck. */
  beginUnasked(step: CauseStep): ActionGroup {
    return this.begin(
      step,
      this.all.find(({ isHealing, isOpen }) => isHealing && !isOpen),
    )
  }

  /** `healing` is the settled group whose healing the new one goes on with. */
  begin(step: CauseStep, healing?: ActionGroup): ActionGroup {
    const diagnosis = this.#sources.diagnosis()
    const others = this.all.filter((one) => one !== healing)
    const group = new ActionGroup(step, {
      diagnosis,
      healing,
      unfinished: healing ? new Set() : unfinishedIds(diagnosis, others),
      isBesideFault: !healing && others.some(({ isHealing }) => isHealing),
      hadFailures: this.#sources.hasRecentFailure(step.time),
    })
    if (healing) this.clear()
    return this.#show(group)
  }

  /** Shows a healing that has settled meanwhile. If that has to wait, returns for how long. */
  returnToHealing(): Micros | undefined {
    const { front, behind } = this
    if (!front || !behind || behind.isOpen || front.isOpen) return undefined
    const delay = front.settledAt + readingTime - this.#sources.now()
    // A healing that was stuck before has had its turn, and only waits for a repair.
    const isNews = behind.settledAt > this.shownAt
    if (isNews && delay > 0) return delay
    if (isNews) this.#show(behind)
    else if (!behind.isHealing) this.behind = undefined
    return undefined
  }

  #show(group: ActionGroup): ActionGroup {
    // A recovery that finished while it was hidden stays queued until it has been shown.
    this.behind = this.all.find((one) => one !== group && (one.isHealing || one === this.behind))
    this.front = group
    this.shownAt = this.#sources.now()
    return group
  }
}
