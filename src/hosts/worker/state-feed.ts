import type { LabState } from '#engine/lab/state'

/**
 * What an engine is doing. `steady` means that the clock follows the chosen speed, or is paused.
 */
export type Activity = 'booting' | 'replaying' | 'advancing' | 'settling' | 'stepping' | 'steady'

export function publicActivity(activity: Activity, speed: number | 'max'): LabState['activity'] {
  if (activity === 'steady') return speed === 0 ? 'paused' : 'playing'
  return activity === 'stepping' ? 'advancing' : activity
}

type Listener = (state: LabState) => void

/** Publishes the lab's state to subscribers, at a limited rate. */
export class StateFeed {
  readonly #state: (mayLag: boolean) => LabState
  readonly #listeners = new Set<Listener>()
  #publishedAtMs = 0
  #publishedTime = -1

  /** `mayLag` is true for a periodic update, whose costly parts may be a moment old. */
  constructor(state: (mayLag: boolean) => LabState) {
    this.#state = state
  }

  subscribe(listener: Listener): () => void {
    this.#listeners.add(listener)
    listener(this.#state(false))
    return () => this.#listeners.delete(listener)
  }

  /**
   * Publishes the lab state if virtual time has advanced and `intervalMs` has passed since the last
   * update. `force` skips both checks.
   */
  publish({ force = false, intervalMs = 0 }): void {
    if (this.#listeners.size === 0) return
    const nowMs = performance.now()
    if (!force && nowMs - this.#publishedAtMs < intervalMs) return
    const state = this.#state(!force)
    if (!force && state.time === this.#publishedTime) return
    this.#publishedAtMs = nowMs
    this.#publishedTime = state.time
    for (const listener of this.#listeners) listener(state)
  }
}
