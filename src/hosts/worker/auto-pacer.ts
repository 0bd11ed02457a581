import type { Auto } from '#engine/explain/auto/auto'
import type { AutoRequest } from '#engine/lab/explanations/auto'
import type { Micros } from '#engine/sim/time'
import { type PacedSimulation, Pacer, type Speed } from './pacer'

/** A pacer whose speed of 1 follows Auto, once a client has configured that. */
export class AutoPacer implements PacedSimulation {
  readonly pacer: Pacer
  readonly #sim: PacedSimulation
  readonly #wallMs: () => number
  #speed: Speed = 0
  #isSetAside = false
  #auto: Auto | undefined
  /** The latest configuration that arrived before `start`. */
  #early: AutoRequest | undefined

  constructor(sim: PacedSimulation, wallMs: () => number, isBlocked?: () => boolean) {
    this.#sim = sim
    this.#wallMs = wallMs
    this.pacer = new Pacer(this, wallMs, isBlocked)
  }

  get now(): Micros {
    return this.#sim.now
  }

  get nextEventTime(): Micros | undefined {
    return this.#sim.nextEventTime
  }

  get isWaiting(): boolean {
    return this.#sim.isWaiting === true
  }

  /** Undefined until `start`. */
  get auto(): Auto | undefined {
    return this.#auto
  }

  /** Whether a client has configured Auto, and it has yet to start. */
  get isAwaited(): boolean {
    return this.#early !== undefined
  }

  /** The chosen speed, whatever Auto makes of it. */
  get speed(): Speed {
    return this.#speed
  }

  set speed(speed: Speed) {
    this.#speed = speed
    this.pacer.speed = speed
  }

  start(auto: Auto): void {
    this.#auto = auto
    if (this.#early) this.request(this.#early)
    this.#early = undefined
  }

  request(request: AutoRequest): void {
    if (request.type === 'configure') this.#isSetAside = request.isSetAside === true
    if (this.#auto) this.#auto.request(request, this.#wallMs())
    else if (request.type === 'configure') this.#early = request
  }

  /** Like `Pacer.slice`. */
  slice(isUserWaiting = false): number {
    if (!this.#auto) return this.pacer.slice(isUserWaiting)
    this.#plan(this.#auto)
    const { speed } = this.pacer
    const sleepMs = this.pacer.slice(isUserWaiting)
    const untilMs = this.#plan(this.#auto)
    if (speed !== this.pacer.speed) return 0
    return Math.min(sleepMs, Math.max(1, untilMs - this.#wallMs()))
  }

  /** Sets the pacer's speed, and returns the wall time at which the plan ends. */
  #plan(auto: Auto): number {
    if (this.#speed !== 1 || this.pacer.hasGoal || this.#isSetAside) {
      const speed = this.#isSetAside ? 0 : this.#speed
      auto.standBy()
      if (this.pacer.speed !== speed) this.pacer.speed = speed
      return Number.POSITIVE_INFINITY
    }
    const { speed, untilMs } = auto.plan(this.#wallMs())
    if (this.pacer.speed !== speed) this.pacer.speed = speed
    return untilMs
  }

  /** Under Auto, runs one event at a time, because any event can bring its stop forward. */
  runUntil(time: Micros, eventsMax: number): boolean {
    const [sim, auto] = [this.#sim, this.#auto]
    if (!auto?.isPacing) return sim.runUntil(time, eventsMax)
    for (let count = 0; count < eventsMax && !sim.isWaiting; count++) {
      const end = Math.min(time, auto.stopTime)
      const next = sim.nextEventTime
      if (next === undefined || next > end) return sim.runUntil(Math.max(end, sim.now), 1)
      sim.runUntil(next, 1)
    }
    return false
  }
}
