import type { LabState } from '../../lab/state'
import { bootPublishIntervalMs, publishIntervalMs } from './timeouts'

/**
 * What a session is doing. `steady` means that the clock follows the chosen speed, or is paused.
 */
export type Activity = 'booting' | 'replaying' | 'advancing' | 'settling' | 'stepping' | 'steady'

export function publicActivity(activity: Activity, speed: number | 'max'): LabState['activity'] {
  if (activity === 'steady') return speed === 0 ? 'paused' : 'playing'
  return activity === 'stepping' ? 'advancing' : activity
}

type Listener = (state: LabState) => void

/** Publishes the lab's state to subscribers, at a limited rate. */
export class StateFeed {
  readonly #state: () => LabState
  readonly #listeners = new Set<Listener>()
  #publishedAtMs = 0
  #publishedTime = -1

  constructor(state: () => LabState) {
    this.#state = state
  }

  subscribe(listener: Listener): () => void {
    this.#listeners.add(listener)
    listener(this.#state())
    return () => this.#listeners.delete(listener)
  }

  /**
   * `anew`: something has changed that everybody should know of at once. `seldom`: to show it would take
   * time from what they wait for.
   */
  publish(how?: 'anew' | 'seldom'): void {
    if (this.#listeners.size === 0) return
    const nowMs = performance.now()
    const every = how === 'seldom' ? bootPublishIntervalMs : publishIntervalMs
    if (how !== 'anew' && nowMs - this.#publishedAtMs < every) return
    const state = this.#state()
    if (how !== 'anew' && state.time === this.#publishedTime) return
    this.#publishedAtMs = nowMs
    this.#publishedTime = state.time
    for (const listener of this.#listeners) listener(state)
  }
}
