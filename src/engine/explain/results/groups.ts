// Keeps the action group that the narrator shows, and an earlier, hidden one whose incident may still be going on.
import type { Diagnosis } from '../../lab/diagnosis/diagnosis'
import type { CauseStep } from '../../sim/causes'
import type { Micros } from '../../sim/time'
import { ActionGroup, readingTime } from './action-group'
import { continuesHealing, sharesResult, unfinishedIds } from './own-facts'

interface Sources {
  now(): Micros
  /** Returns the diagnosis of the latest assessment. Undefined before the first. */
  diagnosis(): Diagnosis | undefined
  hasRecentFailure(time: Micros): boolean
}

export class Groups {
  readonly #sources: Sources
  /** The group that the narrator shows. Undefined before the first action. */
  front: ActionGroup | undefined
  /** When the narrator began to show the `front` group. */
  shownAt: Micros = 0
  /** A group that was hidden during its incident, because an unrelated action began. Undefined if there is none. */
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
   * Whether the result line shows a request that was blocked at `time`. The next input replaces that request. After
   * `readingTime`, so does the front group, if it was unfinished or had just lost a pod or a claim.
   */
  yieldsTo(time: Micros): boolean {
    if (!this.front) return true
    const { step, state, to, churn } = this.front
    if (time < Math.max(this.shownAt, step.time)) return false
    const hasNews = state === 'working' || to > time || churn.lostAt + readingTime > time
    return !hasNews || this.#sources.now() < time + readingTime
  }

  /** Returns the group that an input belongs to, and makes it the one that the narrator shows. */
  forInput(step: CauseStep): ActionGroup {
    const diagnosis = this.#sources.diagnosis()
    if (this.front && sharesResult(this.front, step, diagnosis)) return this.front
    const healing = this.all.find((group) => continuesHealing(group, step, diagnosis))
    return healing?.isOpen ? this.#show(healing) : this.begin(step, healing)
  }

  /** Begins a group for a change without a user input. It takes over the incident of a group that was stuck. */
  beginUnasked(step: CauseStep): ActionGroup {
    return this.begin(
      step,
      this.all.find(({ isHealing, isOpen }) => isHealing && !isOpen),
    )
  }

  /** `healing` is a settled group whose unfinished incident the new group takes over. */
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

  /** Shows the hidden group again once it has settled. If it is too early for that, returns the time left. */
  returnToHealing(): Micros | undefined {
    const { front, behind } = this
    if (!front || !behind || behind.isOpen || front.isOpen) return undefined
    const delay = front.settledAt + readingTime - this.#sources.now()
    // If the hidden group settled as stuck before it was hidden, the user has seen that, so it isn't shown again.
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
