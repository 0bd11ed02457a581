import { type Micros, millis } from '#engine/sim/time'
import type { LearnerClock, StepPacing } from '#teaching/lessons/bot/plays'
import type { Driver } from '../worker/driver'

type Auto = ReturnType<Driver['createAuto']>

/** The most wall time between two of Auto's plans. */
const tickMs = 200

/**
 * Runs a cluster as fast as possible, and counts the wall time that Auto would have taken for it on a
 * computer that keeps up with every speed.
 */
export class FakeWallClock implements LearnerClock {
  wallMs = 0
  readonly #driver: Driver
  #auto: Auto | undefined
  #tick = { speed: 1, end: 0 }

  constructor(driver: Driver) {
    this.#driver = driver
  }

  follow(pacing: StepPacing | undefined): void {
    const driver = this.#driver
    this.#auto ??= driver.createAuto(() => driver.cluster.recentDiagnosis)
    const auto = this.#auto
    auto.standBy()
    this.#tick.end = 0
    const runUntil = (time: Micros, eventsMax: number) => {
      const { sim } = driver.cluster
      for (let count = 0; count < eventsMax && !sim.modules.isWaiting; count++) {
        if (sim.now >= Math.min(this.#tick.end, auto.stopTime)) this.#plan(auto, pacing!)
        const [before, next = Number.POSITIVE_INFINITY] = [sim.now, sim.nextEventTime]
        const end = Math.min(time, next, this.#tick.end, Math.max(before + 1, auto.stopTime))
        const isReached = sim.runUntil(Math.max(end, before), 1)
        this.wallMs += (sim.now - before) / millis(this.#tick.speed)
        if (isReached && sim.now >= time) return true
      }
      return false
    }
    driver.recorder = pacing && { runUntil, flush() {} }
  }

  /** Lets Auto's holds pass, and begins the next tick. */
  #plan(auto: Auto, pacing: StepPacing): void {
    const { cluster } = this.#driver
    auto.request({ type: 'configure', ...pacing(cluster.stepStatuses!.at(-1)!) }, this.wallMs)
    auto.setTimers(cluster.physicalState())
    let tempo = auto.plan(this.wallMs)
    while (tempo.speed === 0) {
      this.wallMs = tempo.untilMs
      tempo = auto.plan(this.wallMs)
    }
    const lengthMs = Math.ceil(Math.min(tickMs, tempo.untilMs - this.wallMs))
    this.#tick = {
      speed: tempo.speed,
      end: cluster.sim.now + millis(Math.max(1, lengthMs) * tempo.speed),
    }
  }
}
