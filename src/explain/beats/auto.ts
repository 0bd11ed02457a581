// Auto's state between two plans. The host supplies the wall time, and runs the clock.
import type { Diagnosis } from '../../lab/diagnosis/diagnosis'
import type { AutoOptions, AutoRequest, AutoState, Beat } from '../../lab/explanations/auto'
import type { StepStatus } from '../../lab/lessons/lesson-step'
import type { CauseStep } from '../../sim/causes'
import { type Micros, millis, minutes, seconds } from '../../sim/time'
import { BeatQueue, type BeatSources } from './beat-queue'
import { nextStop, type Pace, planPace, type Wait, waitMin } from './plan'
import { componentTimers, diagnosedWaits, type Timers } from './timers'
import { type Action, type PodWait, UserActions } from './user-actions'

/** A goal without a timer is skipped toward slowly at first. The lessons' bot allows ten minutes. */
const goalLimits = [seconds(30), minutes(10)]

/** Deferred beats also wait for the controllers to act on the last object. */
const lastSyncs = millis(100)

export interface AutoSources extends Omit<BeatSources, 'actions'> {
  now(): Micros
  /** The diagnosis that the page shows. It is read for every plan, so it must be cached. */
  diagnose(): Diagnosis
  /** The latest step of a lesson that has begun in the run. Undefined if there is none. */
  step(): StepStatus | undefined
}

type TimedWait = Wait & { readonly action: Action }

/** What the clock does until `untilMs` of wall time, or until a beat or the end of a skip. */
export interface Tempo {
  readonly speed: number
  readonly untilMs: number
}

/** Paces a run. It only reads the cause record, the diagnosis and the timers, so it can't change the run. */
export class Auto {
  readonly #sources: AutoSources
  readonly #actions = new UserActions()
  readonly #beats: BeatQueue
  #options: AutoOptions = { holdsBeats: false, skipsWaits: 'never' }
  #timers: Timers = {}
  #diagnosis: Diagnosis | undefined
  #isPacing = false
  #deferredUntil: Micros = 0
  #quietSinceMs = 0
  #held: { readonly beat: Beat; readonly time: Micros; readonly untilMs: number } | undefined
  #skip: (Extract<Pace, { type: 'skip' }> & { readonly from: Micros }) | undefined
  /** The user's latest action at the time of the previous plan. */
  #plannedAction: Action | undefined
  /** The wait that is skipped without a lead: `next` on request, or the one that stopped for a beat. */
  #requested: Wait | 'next' | undefined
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
    this.#requested = request.type === 'skip' ? 'next' : undefined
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
    this.#requested = undefined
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
    this.#diagnosis = this.#sources.diagnose()
    const isSkipOver = this.#skip && (now >= this.stopTime || !this.#isPending(this.#skip.wait))
    if (this.#held || isSkipOver || this.#actions.latest !== this.#plannedAction) {
      this.#quietSinceMs = wallMs
      // A skip that only stopped for a beat goes on after it.
      if (isSkipOver && this.#beats.pending.length > 0) this.#requested = this.#skip?.wait
      this.#held = this.#skip = undefined
    }
    this.#plannedAction = this.#actions.latest
    const pace = this.#skip ?? this.#planPace(now, wallMs)
    if (this.#beats.pending.length === 0) this.#requested = undefined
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
    const requested = this.#requested
    const isRequested =
      requested === 'next' ||
      (requested && requested.until - now >= waitMin && this.#isPending(requested))
    return planPace({
      now,
      beats: this.#beats.pending,
      waits: this.#waits(),
      quietMs: wallMs - this.#quietSinceMs,
      skipsWaits: this.#options.skipsWaits,
      request: isRequested ? 'wait' : this.#goal && 'goal',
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

  /** False once a wait has ended or is canceled. Its deadline may have moved. */
  #isPending({ type, isDiagnosed }: Wait): boolean {
    return this.#waits().some((wait) => wait.type === type && wait.isDiagnosed === isDiagnosed)
  }

  /** Most timers have no recorded cause until they expire, so they count for the latest action. */
  #waits(): readonly TimedWait[] {
    const action = this.#actions.latest
    const { masters } = this.#sources.topology
    const diagnosis = this.#diagnosis
    const since = this.#goal?.since
    const goals = (since === undefined ? [] : goalLimits).map(
      (limit) => ({ type: 'goal', until: (since ?? 0) + limit }) as const,
    )
    const timers = [...componentTimers(this.#timers, diagnosis, masters), ...goals].map(
      (timer) => ({ ...timer, action }),
    )
    return [
      ...diagnosedWaits(diagnosis).map((wait) => timedWait({ ...wait, action }, true)),
      ...[...timers, ...this.#actions.podWaits].map((wait) => timedWait(wait, false)),
    ]
  }

  #publish(state: AutoState): void {
    const isSame =
      state.beat === this.#state.beat &&
      JSON.stringify(state.wait) === JSON.stringify(this.#state.wait)
    if (!isSame) this.#state = state
  }
}

function timedWait({ type, until, action }: PodWait, isDiagnosed: boolean): TimedWait {
  const { time: actionTime, isWatched } = action
  const skipCount = otherSkips(action, type, until).length
  return { type, until, isDiagnosed, action, actionTime, skipCount, isWatched }
}

/** A skip that was interrupted doesn't count against its own wait. */
function otherSkips(action: Action, type: Wait['type'], until: Micros): readonly Micros[] {
  return action.skips.get(type)?.filter((end) => end !== until) ?? []
}
