// Auto's state between two plans. The host supplies the wall time, and runs the clock.
import type { AutoOptions, AutoRequest, AutoState, Beat } from '../../lab/explanations/auto'
import type { StepStatus } from '../../lab/lessons/lesson-step'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { LabState } from '../../lab/state'
import type { CauseStep } from '../../sim/causes'
import { type Micros, millis, minutes, seconds } from '../../sim/time'
import { BeatQueue, type BeatSources } from './beat-queue'
import { nextStop, type Pace, planPace, type Wait, waitMin } from './plan'
import { type Action, type PodWait, UserActions } from './user-actions'

/** A goal without a timer is skipped toward slowly at first. The lessons' bot allows ten minutes. */
const goalLimits = [seconds(30), minutes(10)]

/** Deferred beats also wait for the controllers to act on the last object. */
const lastSyncs = millis(100)

export interface AutoSources extends Omit<BeatSources, 'actions'> {
  now(): Micros
  /** The latest step of a lesson that has begun in the run. Undefined if there is none. */
  step(): StepStatus | undefined
}

type Timers = Pick<LabState, 'deadlines' | 'rescales' | 'detachWaits'>
type TimedWait = Wait & { readonly action: Action }

/** What the clock does until `untilMs` of wall time, or until a beat or the end of a skip. */
export interface Tempo {
  readonly speed: number
  readonly untilMs: number
}

/** Paces a run. It only reads the cause record and the timers, so it can't change the run. */
export class Auto {
  readonly #sources: AutoSources
  readonly #actions = new UserActions()
  readonly #beats: BeatQueue
  #options: AutoOptions = { holdsBeats: false, skipsWaits: 'never' }
  #timers: Timers = {}
  #isPacing = false
  #deferredUntil: Micros = 0
  #quietSinceMs = 0
  #held: { readonly beat: Beat; readonly time: Micros; readonly untilMs: number } | undefined
  #skip: (Extract<Pace, { type: 'skip' }> & { readonly from: Micros }) | undefined
  /** The user's latest action at the time of the previous plan. */
  #plannedAction: Action | undefined
  #isWaitRequested = false
  /** The step whose goals the user has asked to skip to, and when. */
  #goal: { readonly beganAt: Micros; readonly since: Micros } | undefined
  #state: AutoState = {}

  constructor(sources: AutoSources) {
    this.#sources = sources
    this.#beats = new BeatQueue({ ...sources, actions: this.#actions })
  }

  /** Keeps its identity until it changes. */
  get state(): AutoState {
    return this.#state
  }

  /** The virtual time that the clock must not pass before the next `plan`. It can change with any event. */
  get stopTime(): Micros {
    const skip = this.#skip
    const endsSkip = skip && (this.#beats.pending.length > 0 || !this.#hasOpenGoal())
    if (endsSkip) return this.#sources.now()
    const stop = nextStop(this.#beats.pending)
    if (stop !== undefined) return Math.max(stop, this.#deferredUntil)
    return skip?.wait.until ?? Number.POSITIVE_INFINITY
  }

  read(step: CauseStep): void {
    const action = this.#actions.read(step)
    const { holdsBeats, defersBeats } = this.#options
    // A later object of the same manifest often removes the reason for a refusal.
    if (defersBeats && step.verb === 'refuse') return
    if (this.#isPacing && holdsBeats) this.#beats.read(step, action)
  }

  setTimers({ deadlines, rescales, detachWaits }: Timers): void {
    this.#timers = { deadlines, rescales, detachWaits }
  }

  request(request: AutoRequest, wallMs: number): void {
    if (request.type === 'configure') {
      const isStricter = request.skipsWaits !== 'always' && this.#options.skipsWaits === 'always'
      if (request.skipsWaits !== this.#options.skipsWaits) this.#quietSinceMs = wallMs
      if (!this.#goal && (isStricter || request.skipsWaits === 'never')) this.#skip = undefined
      if (request.defersBeats) this.#deferredUntil = Number.POSITIVE_INFINITY
      else if (this.#options.defersBeats) this.#deferredUntil = this.#sources.now() + lastSyncs
      this.#options = request
      if (request.holdsBeats) return
      this.#beats.clear()
      this.#held = undefined
      return
    }
    if (this.#isPacing) this.#held = undefined
    this.#skip = undefined
    this.#isWaitRequested = request.type === 'skip'
    this.#quietSinceMs = wallMs
    if (request.type === 'interrupt') return
    for (const { action } of this.#waits()) action.isWatched = request.type === 'watch'
    const step = this.#step()
    if (request.type === 'watch') this.#goal = undefined
    else if (request.type === 'skipToGoal' && step) {
      this.#goal = { beganAt: step.beganAt, since: this.#sources.now() }
    }
  }

  /** Call this instead of `plan` while the clock follows another speed or a command. */
  standBy(wallMs: number): void {
    this.#isPacing = false
    this.#quietSinceMs = wallMs
    this.#skip = undefined
    this.#isWaitRequested = false
    // A pause keeps the beats, so that a teacher can stop at one.
    if (this.#held?.time !== this.#sources.now()) {
      this.#held = undefined
      this.#beats.clear()
    }
    this.#publish({ beat: this.#held?.beat })
  }

  plan(wallMs: number): Tempo {
    const now = this.#sources.now()
    this.#isPacing = true
    if (this.#options.isAsleep) return { speed: 0, untilMs: Number.POSITIVE_INFINITY }
    if (this.#held && wallMs < this.#held.untilMs) return { speed: 0, untilMs: this.#held.untilMs }
    const isSkipOver = this.#skip && now >= this.stopTime
    if (this.#held || isSkipOver || this.#actions.latest !== this.#plannedAction) {
      this.#quietSinceMs = wallMs
      // A skip that only stopped for a beat goes on after it.
      const remaining = isSkipOver ? (this.#skip?.wait.until ?? 0) - now : 0
      if (remaining >= waitMin && this.#beats.pending.length > 0) this.#isWaitRequested = true
      this.#held = this.#skip = undefined
    }
    this.#plannedAction = this.#actions.latest
    const pace = this.#skip ?? this.#planPace(now, wallMs)
    this.#isWaitRequested &&= this.#beats.pending.length > 0
    if (pace.type === 'hold') {
      const beat = this.#beats.shift(now)
      this.#held = { beat, time: now, untilMs: wallMs + pace.durationMs }
      this.#publish({ beat })
      return { speed: 0, untilMs: this.#held.untilMs }
    }
    if (pace.type === 'skip') return this.#runSkip(pace, now)
    const { wait, skipsInMs = Number.POSITIVE_INFINITY } = pace
    const state = pace.skipsInMs === undefined ? 'offered' : 'planned'
    this.#publish({ wait: wait && { ...this.#describe(wait), state } })
    return { speed: 1, untilMs: wallMs + skipsInMs }
  }

  #runSkip(pace: Extract<Pace, { type: 'skip' }>, now: Micros): Tempo {
    const { type, until, action } = pace.wait as TimedWait
    if (!this.#skip) action.skips.set(type, [...otherSkips(action, type, until), until])
    this.#skip ??= { ...pace, from: now }
    this.#publish({
      wait: { ...this.#describe(pace.wait), state: 'skipping', from: this.#skip.from },
    })
    return { speed: pace.speed, untilMs: Number.POSITIVE_INFINITY }
  }

  #describe({ type, until }: Wait) {
    return { type, until: this.#step() ? undefined : until }
  }

  #planPace(now: Micros, wallMs: number): Pace {
    if (now < this.#deferredUntil) return { type: 'play' }
    const step = this.#step()
    const hasOpenGoal = this.#hasOpenGoal()
    const isGoalOver = this.#goal?.beganAt !== step?.beganAt || step?.doneAt !== undefined
    if (isGoalOver || now >= (this.#goal?.since ?? 0) + Math.max(...goalLimits)) {
      this.#goal = undefined
    }
    return planPace({
      now,
      beats: this.#beats.pending,
      waits: this.#waits(),
      quietMs: wallMs - this.#quietSinceMs,
      skipsWaits: this.#options.skipsWaits,
      request: this.#isWaitRequested ? 'wait' : this.#goal && 'goal',
      step: step && { beganAt: step.beganAt, hasOpenGoal },
    })
  }

  /** The open step of a lesson. Undefined outside a lesson. */
  #step(): StepStatus | undefined {
    return this.#options.isInLesson ? this.#sources.step() : undefined
  }

  /** True outside a lesson. */
  #hasOpenGoal(): boolean {
    const step = this.#step()
    return !step || (step.doneAt === undefined && step.goals.some(({ holds }) => !holds))
  }

  /** The components' timers have no recorded cause until they expire, so they count for the latest action. */
  #waits(): readonly TimedWait[] {
    const { deadlines = [], rescales = [], detachWaits = [] } = this.#timers
    const { masters } = this.#sources.topology
    const action = this.#actions.latest
    const since = this.#goal?.since
    const timers: Omit<PodWait, 'action'>[] = [
      ...deadlines.flatMap((deadline) => {
        const isHidden =
          deadline.type === 'podEviction'
            ? isSystemNamespace(deadline.pod.split('/')[0])
            : deadline.type !== 'leaseExpiry' && masters.includes(deadline.machine)
        return isHidden ? [] : { type: deadline.type, until: deadline.at }
      }),
      ...rescales.map(({ at }) => ({ type: 'rescale', until: at }) as const),
      ...detachWaits.map(({ until }) => ({ type: 'detach', until }) as const),
      ...(since === undefined ? [] : goalLimits).map(
        (limit) => ({ type: 'goal', until: (since ?? 0) + limit }) as const,
      ),
    ]
    return [...timers.map((timer) => ({ ...timer, action })), ...this.#actions.podWaits].map(
      ({ type, until, action }) => ({
        type,
        until,
        action,
        actionTime: action.time,
        skipCount: otherSkips(action, type, until).length,
        isWatched: action.isWatched,
      }),
    )
  }

  #publish(state: AutoState): void {
    const isSame =
      state.beat === this.#state.beat &&
      JSON.stringify(state.wait) === JSON.stringify(this.#state.wait)
    if (!isSame) this.#state = state
  }
}

/** A skip that was interrupted doesn't count against its own wait. */
function otherSkips(action: Action, type: Wait['type'], until: Micros): readonly Micros[] {
  return action.skips.get(type)?.filter((end) => end !== until) ?? []
}
