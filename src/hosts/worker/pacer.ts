import { type Micros, seconds } from '#engine/sim/time'

/** The part of the simulation that the pacer drives. */
export interface PacedSimulation {
  readonly now: Micros
  readonly nextEventTime: Micros | undefined
  /** Whether the clock can't advance until the host has imported a part of the engine. */
  readonly isWaiting?: boolean
  /** Handles at most `eventsMax` events up to `time`. Returns true if the clock reached `time`. */
  runUntil(time: Micros, eventsMax: number): boolean
}

/**
 * A request to advance virtual time as fast as possible, regardless of the chosen speed, until a
 * deadline or until a condition holds.
 */
export interface ClockGoal {
  readonly deadline: Micros
  /**
   * Returns true to stop advancing virtual time before `deadline`. It is called at fixed intervals
   * of virtual time (`every`) or after each event, so the stopping point never depends on the
   * host's speed.
   */
  readonly reached?: () => boolean
  readonly every?: Micros | 'event'
  done(inTime: boolean): void
}

/**
 * A condition that a lab command waits for while it advances virtual time, with the error message
 * for a timeout.
 */
export interface WaitCondition {
  readonly reached: () => boolean
  readonly every: Micros | 'event'
  readonly timeoutError: string
}

export type Speed = number | 'max'

/**
 * How long the simulation runs before it yields to the host's event loop: one time slice, in wall
 * time.
 */
export const sliceMs = 8
/** The longest sleep between two time slices of the simulation. */
const sleepMaxMs = 100
/**
 * The shortest sleep between two time slices of the simulation: about one display frame, because
 * waking up has a cost.
 */
const sleepMinMs = 16
/**
 * The shortest sleep between two time slices of the simulation while the user is waiting for a
 * response.
 */
const urgentSleepMinMs = 1
/**
 * The number of events between two reads of the wall clock. One event of a busy program can take
 * milliseconds.
 */
const chunkEvents = 50
/** At max speed, virtual time advances at most this far past the last event. */
const strideMax = seconds(1)
/** The wall time over which the reached speed is measured. */
const measureMs = 2000
/** A host that reaches less than this share of the chosen speed is too slow. */
const reachedShareMin = 0.8

/**
 * Advances virtual time at a multiple of the wall clock, or as fast as possible. A host that is too
 * slow, or was frozen, falls behind and catches up on at most one sleep.
 */
export class Pacer {
  /** The speed that the host has reached lately. Undefined unless it is too slow for the chosen one. */
  reachedSpeed: number | undefined
  /** If true, every sleep is the longest, because no client is waiting for the next event. */
  isResting = false
  readonly #sim: PacedSimulation
  readonly #wallMs: () => number
  readonly #isBlocked: () => boolean
  #speed: Speed = 0
  #anchorWallMs = 0
  #anchorTime: Micros = 0
  #goal: ClockGoal | undefined
  #hasWaited = false
  #measuredFrom = { wallMs: 0, time: 0 }
  /** The virtual time of the next call to `Goal.reached`. */
  #nextCheck: Micros = 0

  /**
   * While `isBlocked`, the simulation waits for the host, so a goal doesn't advance: its deadline
   * would pass in an instant.
   */
  constructor(sim: PacedSimulation, wallMs: () => number, isBlocked = () => false) {
    this.#isBlocked = isBlocked
    this.#sim = sim
    this.#wallMs = wallMs
  }

  get speed(): Speed {
    return this.#speed
  }

  set speed(speed: Speed) {
    this.#speed = speed
    this.#anchor()
  }

  get hasGoal(): boolean {
    return this.#goal !== undefined
  }

  runTo(goal: ClockGoal): void {
    this.#goal?.done(false)
    this.#goal = goal
    this.#scheduleCheck(goal)
  }

  /** Cancels the `runTo` in progress, if any, and calls its `done` with false. */
  abandon(): void {
    if (this.#goal) this.#finish(this.#goal, false)
  }

  /**
   * Runs the simulation for one time slice of at most `sliceMs`, and returns the milliseconds to
   * sleep before the next. If `isUserWaiting`, the sleep ends when the next event is due.
   */
  slice(isUserWaiting = false): number {
    if (this.#sim.isWaiting) {
      this.#hasWaited = true
      return Number.POSITIVE_INFINITY
    }
    // The clock continues where it stopped, instead of making up for the download.
    if (this.#hasWaited) this.#anchor()
    this.#hasWaited = false
    const sliceEndMs = this.#wallMs() + sliceMs
    if (this.#goal) {
      if (this.#isBlocked()) return Number.POSITIVE_INFINITY
      if (this.#goal.every === 'event') this.#stepTowardGoal(this.#goal, sliceEndMs)
      else this.#runTowardGoal(this.#goal, sliceEndMs)
      return 0
    }
    if (this.#speed === 0) return Number.POSITIVE_INFINITY
    if (this.#speed === 'max') return this.#runAtMaxSpeed(sliceEndMs)
    this.#measure(this.#speed)
    const elapsedMs = this.#wallMs() - this.#anchorWallMs
    const target = this.#anchorTime + Math.floor(elapsedMs * 1000 * this.#speed)
    const sleepMs = this.isResting ? sleepMaxMs : sleepMinMs
    if (!this.#run(target, sliceEndMs)) {
      // The simulation can't keep up with the chosen speed. Keep at most `sleepMs` of the
      // backlog and drop the rest, because an overloaded host never sleeps.
      if (target - this.#sim.now > sleepMs * 1000 * this.#speed) this.#anchor(sleepMs)
      return 0
    }
    const next = this.#sim.nextEventTime
    if (next === undefined) return sleepMaxMs
    const wait = (next - target) / (1000 * this.#speed)
    return Math.min(sleepMaxMs, Math.max(isUserWaiting ? urgentSleepMinMs : sleepMs, wait))
  }

  #measure(speed: number): void {
    const [wallMs, time] = [this.#wallMs(), this.#sim.now]
    const elapsedMs = wallMs - this.#measuredFrom.wallMs
    if (elapsedMs < measureMs) return
    const reached = (time - this.#measuredFrom.time) / (1000 * elapsedMs)
    // A much longer interval means that the host was frozen.
    const isSlow = reached < speed * reachedShareMin && elapsedMs < 2 * measureMs
    this.reachedSpeed = isSlow ? reached : undefined
    this.#measuredFrom = { wallMs, time }
  }

  /**
   * Runs at max speed. Time moves from event to event, so that it doesn't race ahead when there are
   * none.
   */
  #runAtMaxSpeed(sliceEndMs: number): number {
    do {
      const next = this.#sim.nextEventTime
      if (next === undefined) return sleepMaxMs
      if (!this.#run(next + strideMax, sliceEndMs)) return 0
    } while (this.#wallMs() < sliceEndMs)
    return 0
  }

  #runTowardGoal(goal: ClockGoal, sliceEndMs: number): void {
    do {
      if (!this.#run(this.#nextCheck, sliceEndMs)) return
      if (goal.reached?.()) {
        this.#finish(goal, true)
        return
      }
      if (this.#sim.now >= goal.deadline) {
        this.#finish(goal, goal.reached === undefined)
        return
      }
      this.#scheduleCheck(goal)
    } while (this.#wallMs() < sliceEndMs && !this.#isBlocked())
  }

  /** Runs the simulation one event at a time, and checks `goal.reached` after each event. */
  #stepTowardGoal(goal: ClockGoal, sliceEndMs: number): void {
    do {
      for (let n = 0; n < chunkEvents; n++) {
        if (this.#sim.isWaiting) return
        const next = this.#sim.nextEventTime
        if (next === undefined || next > goal.deadline) {
          this.#sim.runUntil(goal.deadline, chunkEvents)
          this.#finish(goal, false)
          return
        }
        this.#sim.runUntil(next, 1)
        if (goal.reached?.()) {
          this.#finish(goal, true)
          return
        }
      }
    } while (this.#wallMs() < sliceEndMs)
  }

  #scheduleCheck({ deadline, every }: ClockGoal): void {
    this.#nextCheck =
      typeof every === 'number' ? Math.min(deadline, this.#sim.now + every) : deadline
  }

  #finish(goal: ClockGoal, inTime: boolean): void {
    this.#goal = undefined
    this.#anchor()
    goal.done(inTime)
  }

  #run(time: Micros, sliceEndMs: number): boolean {
    while (!this.#sim.runUntil(time, chunkEvents)) {
      if (this.#sim.isWaiting || this.#wallMs() >= sliceEndMs) return false
    }
    return true
  }

  /**
   * Resets the reference point from which the pacer measures elapsed time: the current virtual time
   * corresponds to the wall time `agoMs` ago. Without a backlog, `reachedSpeed` is measured anew.
   */
  #anchor(agoMs = 0): void {
    this.#anchorWallMs = this.#wallMs() - agoMs
    this.#anchorTime = this.#sim.now
    if (agoMs > 0) return
    this.reachedSpeed = undefined
    this.#measuredFrom = { wallMs: this.#anchorWallMs, time: this.#anchorTime }
  }
}
