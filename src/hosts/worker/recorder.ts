import type { FollowedStory } from '#engine/explain/stories/followed-story'
import type { Moment, RecordingPlan } from '#engine/lab/runs/moment'
import { isSpeed } from '#engine/lab/runs/run'
import type { Micros } from '#engine/sim/time'
import { captureMoment } from './capture-moment'
import type { Driver } from './driver'
import { captionWatchDelay } from './timeouts'

/** The number of moments that an engine keeps. Older ones are dropped. */
const momentsMax = 200

/**
 * Records the moments of a plan. It runs the simulation for the pacer, so that it can stop at the end
 * of any microsecond, as a replay does. It only reads the cluster.
 */
export class MomentRecorder {
  /** The recorded moments by virtual time, oldest first. */
  readonly moments = new Map<Micros, () => Moment>()
  readonly #driver: Driver
  readonly #plan: RecordingPlan
  /** The times that are still to be recorded, in ascending order. */
  readonly #due: Micros[]
  #story: FollowedStory | undefined
  #lastStepId = 0
  #rowCount = 0
  #newsCount = 0
  /** When the boot ended, which is the earliest end of a replay. Undefined until it is known. */
  #bootedAt: Micros | undefined

  constructor(driver: Driver, plan: RecordingPlan) {
    this.#driver = driver
    this.#plan = plan
    this.#due = [...(plan.times ?? [])]
  }

  /** Like `Simulation.runUntil`. */
  runUntil(time: Micros, eventsMax: number): boolean {
    const { sim } = this.#driver.cluster
    this.#schedule()
    for (let handled = 0; handled < eventsMax;) {
      const next = sim.nextEventTime ?? time
      const stop = Math.min(time, next, Math.max(sim.now, this.#due[0] ?? time))
      if (sim.modules.isWaiting && stop > sim.now) return false
      if (stop === next) handled++
      if (!sim.runUntil(stop, 1)) continue
      this.#schedule()
      if (this.#due.length > 0 && this.#due[0]! <= sim.now) this.#record()
      if (stop === time) return true
    }
    return false
  }

  /** Records what is due now. A caption is recorded early, so that it doesn't show a later input. */
  flush(): void {
    const { now } = this.#driver.cluster.sim
    this.#schedule()
    if (this.#plan.captions) this.#due.fill(now)
    this.runUntil(now, Number.POSITIVE_INFINITY)
  }

  #schedule(): void {
    const { cluster, captions, journal } = this.#driver
    const { now, causes } = cluster.sim
    const { anchor, times } = this.#plan
    this.#bootedAt ??= journal.inputs.find(isSpeed)?.at
    if (times || this.#bootedAt === undefined || now < this.#bootedAt) return
    if (this.#plan.captions) {
      const count = captions.countNews(now)
      if (count > this.#newsCount) this.#due[0] ??= now + captionWatchDelay
      this.#newsCount = count
    }
    if (!anchor || causes.lastId === this.#lastStepId) return
    this.#lastStepId = causes.lastId
    this.#story ??= this.#driver.stories?.follow(anchor)
    this.#story?.update()
    while (this.#story && this.#rowCount < this.#story.rowCount) {
      this.#due.push(this.#story.momentOf(this.#rowCount++)!)
    }
  }

  #record(): void {
    const { now } = this.#driver.cluster.sim
    while (this.#due.length > 0 && this.#due[0]! <= now) this.#due.shift()
    this.moments.set(now, captureMoment(this.#driver, this.#plan.anchor))
    if (this.moments.size > momentsMax) this.moments.delete(this.moments.keys().next().value!)
  }
}
