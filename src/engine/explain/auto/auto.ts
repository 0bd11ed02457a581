// Auto is the clock mode that pauses for decisions and skips waits. This file keeps its state between calls of `plan`.
// The host supplies the wall time, and runs the clock.

import type { Diagnosis, Entry } from '../../lab/diagnosis/diagnosis'
import type { AutoOptions, AutoRequest, AutoState } from '../../lab/explanations/auto'
import { type ActionReport, newsKeyOf } from '../../lab/explanations/result'
import type { StepStatus } from '../../lab/lessons/lesson-step'
import type { CauseStep } from '../../sim/causes'
import { type Micros, millis, minutes, seconds } from '../../sim/time'
import {
  AutoPauseQueue,
  type AutoPauseSources,
  burstWindow,
  changedPodsMax,
} from './auto-pause-queue'
import { nextStop, type Pace, type PendingTimer, planPace, waitMin } from './plan'
import { goalSkipEnd } from './step-goal'
import {
  blockingWaits,
  componentTimers,
  diagnosedWaits,
  type SkippableTimer,
  type Timers,
} from './timers'
import { ActionWatcher, type PacedAction } from './user-actions'

/** Skips toward a lesson's goal are slower at first. They end after ten minutes, the limit of the lessons' test bot. */
const slowSkip = seconds(30)
const goalLimits = [slowSkip, minutes(10)]

/** A lesson step counts as long, and is paced faster, after a skip or this many auto-pauses (one pod's start). */
const longStepAutoPausesMin = 8

/** Deferred auto-pauses wait this much longer, so that the controllers can act on an Apply's last object. */
const lastSyncs = millis(100)

/** How long the clock is held for a new narrator line, and for how many lines per action. */
const lineMs = 1200
const linesPerActionMax = 5
/** A narrator line whose wait lasts at least this much longer stays readable without holding the clock. */
const lastingWaitMin = seconds(2)

/** Waits this long are left to the teacher. It is under a minute, because Auto notices a wait a moment late. */
const teacherWaitMin = seconds(59)

export interface AutoSources extends Omit<AutoPauseSources, 'actions'> {
  now(): Micros
  /** The diagnosis that the page shows. It is read for every plan, so it must be cached. */
  diagnose(): Diagnosis
  /** The report of the user's latest action, also cached. Undefined if there is none. */
  report(): ActionReport | undefined
  /** The latest step of a lesson that has begun in the run. Undefined if there is none. */
  step(): StepStatus | undefined
  /** The number of the user's commands that are running, and don't wait for input. */
  commandCount(): number
}

type TimedWait = PendingTimer & { readonly action: PacedAction }

/** What the clock does until `untilMs` of wall time, or until an auto-pause or the end of a skip. */
export interface Tempo {
  readonly speed: number
  readonly untilMs: number
}

/** The wait to skip without the usual delay: `next` if the user asked, or a wait whose skip a hold interrupted. */
type Requested = PendingTimer | 'next' | undefined

/** What Auto does with the clock. A transition replaces the whole phase. */
type Phase = Readonly<
  /** Auto is off: another speed or a command runs the clock. Auto-pauses are kept while the time stays `heldAt`. */
  | { type: 'standBy'; heldAt?: Micros | undefined; requested?: Requested }
  /** Real time. `action` is the user's latest, and the delay before the next skip counts from `sinceMs`. */
  | { type: 'play'; action: PacedAction; sinceMs: number; requested: Requested }
  | { type: 'hold'; heldAt: Micros; untilMs: number; sinceMs: number; requested: Requested }
  | { type: 'skip'; action: PacedAction; wait: PendingTimer; speed: number; commandCount: number }
>
type PhaseOf<T> = Extract<Phase, { type: T }>

/** Paces a run. It only reads the cause record, the diagnosis and the timers, so it can't change the run. */
export class Auto {
  readonly #sources: AutoSources
  readonly #actions = new ActionWatcher()
  readonly #autoPauses: AutoPauseQueue
  #options: AutoOptions = { holdsAutoPauses: false, skipsWaits: 'never' }
  #timers: Timers = {}
  #phase: Phase = { type: 'standBy' }
  #deferredUntil: Micros = 0
  /** The lesson step (by its start time) to whose goals the user has asked to skip, and when they asked. */
  #goal: { readonly beganAt: Micros; readonly since: Micros } | undefined
  /** The key of the narrator's current progress line, and the wall time until which the clock is held for it. */
  #line = { key: '', untilMs: 0 }
  /** What Auto has done in the current lesson step since the user's latest input. */
  #inStep: { readonly beganAt: Micros; autoPauseCount: number; hasSkipped?: true } | undefined
  /** The types of the long waits that Auto skips only if the teacher asks. They stay so in their last minute. */
  #teacherWaits: ReadonlySet<PendingTimer['type']> = new Set()
  #state: AutoState = {}

  constructor(sources: AutoSources) {
    this.#sources = sources
    this.#autoPauses = new AutoPauseQueue({ ...sources, actions: this.#actions })
  }

  /** Returns the same object until the state changes, so that callers can compare by identity. */
  get state(): AutoState {
    return this.#state
  }

  get isPacing(): boolean {
    return this.#phase.type !== 'standBy'
  }

  /** The virtual time that the clock must not pass before the next `plan`. It can change with any event. */
  get stopTime(): Micros {
    const skip = this.#phase.type === 'skip' ? this.#phase : undefined
    const endsSkip = skip && (this.#autoPauses.pending.length > 0 || !this.#hasOpenGoal())
    // When a command ends, the page types the script's next line, and the clock must not race ahead meanwhile.
    const hasCommandEnded = skip?.commandCount && this.#sources.commandCount() < skip.commandCount
    if (endsSkip || hasCommandEnded) return this.#sources.now()
    const stop = nextStop(this.#autoPauses.pending)
    if (stop !== undefined) return Math.max(stop, this.#deferredUntil)
    return skip?.wait.until ?? Number.POSITIVE_INFINITY
  }

  read(step: CauseStep): void {
    const action = this.#actions.read(step)
    if (this.isPacing && this.#options.holdsAutoPauses) this.#autoPauses.read(step, action)
  }

  setTimers({ deadlines, rescales, detachWaits }: Timers): void {
    this.#timers = { deadlines, rescales, detachWaits }
  }

  request(request: AutoRequest, wallMs: number): void {
    if (request.type === 'configure') {
      this.#configure(request, wallMs)
      return
    }
    const requested = request.type === 'skip' ? 'next' : undefined
    const phase = this.#phase
    this.#phase = phase.type === 'standBy' ? { ...phase, requested } : this.#play(wallMs, requested)
    this.#line.untilMs = 0
    this.#inStep = undefined
    if (request.type === 'interrupt') return
    for (const { action } of this.#waits()) action.isWatched = request.type === 'watch'
    const step = this.#step()
    if (request.type === 'watch') this.#goal = undefined
    else if (request.type === 'skipToGoal' && step) {
      this.#goal = { beganAt: step.beganAt, since: this.#sources.now() }
    }
  }

  #configure(options: AutoOptions, wallMs: number): void {
    const { holdsAutoPauses, defersAutoPauses, skipsWaits } = options
    const [phase, old] = [this.#phase, this.#options]
    this.#options = options
    if (defersAutoPauses) this.#deferredUntil = Number.POSITIVE_INFINITY
    else if (old.defersAutoPauses) this.#deferredUntil = this.#sources.now() + lastSyncs
    if (skipsWaits !== old.skipsWaits) {
      const endsSkip = phase.type === 'skip' && skipsWaits !== 'always' && !this.#goal
      if (endsSkip) this.#phase = this.#play(wallMs)
      if (phase.type === 'play') this.#phase = this.#play(wallMs, phase.requested)
    }
    if (holdsAutoPauses) return
    this.#line.untilMs = 0
    this.#autoPauses.clear()
    if (phase.type === 'hold') this.#phase = this.#play(wallMs)
    if (phase.type === 'standBy') this.#phase = { ...phase, heldAt: undefined }
  }

  /** Call this instead of `plan` while the clock follows another speed or a command. */
  standBy(): void {
    const heldAt = 'heldAt' in this.#phase ? this.#phase.heldAt : undefined
    this.#phase = { type: 'standBy', heldAt }
    // Pausing the clock during an auto-pause keeps the queue, so that a teacher can stop there and continue.
    if (heldAt === this.#sources.now()) return
    this.#autoPauses.clear()
    this.#publish({})
  }

  plan(wallMs: number): Tempo {
    const [old, now] = [this.#phase, this.#sources.now()]
    if (this.#options.isAsleep) return { speed: 0, untilMs: Number.POSITIVE_INFINITY }
    if (old.type === 'hold' && wallMs < old.untilMs) return { speed: 0, untilMs: old.untilMs }
    this.#readLine(now, wallMs)
    const waits = this.#leaveToTeacher(this.#waits(), now)
    const phase = this.#continue(waits, wallMs)
    if (phase.type === 'skip') return { speed: phase.speed, untilMs: Number.POSITIVE_INFINITY }
    const pace = this.#planPace(phase, waits, wallMs)
    if (pace.type === 'hold' || wallMs < this.#line.untilMs) {
      const untilMs = pace.type === 'hold' ? wallMs + pace.durationMs : this.#line.untilMs
      const autoPause = pace.type === 'hold' ? this.#autoPauses.shift(now) : this.#state.autoPause
      if (this.#inStep && pace.type === 'hold') this.#inStep.autoPauseCount++
      // The user sees the situation while a narrator line is held, so that time counts toward the delay before a skip.
      const sinceMs = pace.type === 'hold' ? untilMs : phase.sinceMs
      this.#phase = { type: 'hold', heldAt: now, untilMs, sinceMs, requested: phase.requested }
      // Always a new object, because the host then publishes the state at once, and the narrator's line with it.
      this.#state = { autoPause, isHeld: true }
      return { speed: 0, untilMs }
    }
    if (pace.type === 'skip') return this.#beginSkip(pace, now)
    this.#phase = this.#autoPauses.pending.length > 0 ? phase : this.#play(phase.sinceMs)
    const { wait, skipsInMs = Number.POSITIVE_INFINITY } = pace
    const state = pace.skipsInMs === undefined ? 'offered' : 'planned'
    const awaitsTeacher = (wait?.isBlocking && this.#teacherWaits.has(wait.type)) || undefined
    this.#publish({ wait: wait && { ...this.#describe(wait), state, awaitsTeacher } })
    return { speed: 1, untilMs: wallMs + skipsInMs }
  }

  /** In presenter mode, marks the long waits as `isWatched`, so that Auto skips them only on request. */
  #leaveToTeacher(waits: readonly TimedWait[], now: Micros): readonly TimedWait[] {
    const isLong = ({ type, until, isOpenEnded }: PendingTimer) =>
      type !== 'goal' &&
      !isOpenEnded &&
      (until - now >= teacherWaitMin || this.#teacherWaits.has(type))
    const long = this.#options.awaitsTeacher ? waits.filter(isLong) : []
    this.#teacherWaits = new Set(long.map(({ type }) => type))
    return waits.map((wait) => (long.includes(wait) ? { ...wait, isWatched: true } : wait))
  }

  /** Holds the clock for a new progress line of the narrator, if it could otherwise vanish before it is read. */
  #readLine(now: Micros, wallMs: number): void {
    // If an auto-pause is about to stop the clock, the user can read the narrator's line then.
    const untilAutoPause = (nextStop(this.#autoPauses.pending) ?? now) - now
    if (now < this.#deferredUntil || (untilAutoPause > 0 && untilAutoPause <= burstWindow)) return
    const [report, action] = [this.#sources.report(), this.#actions.latest]
    const key = report?.isOpen ? newsKeyOf(report) : ''
    if (key === this.#line.key) return
    // A line with a long countdown stays on the screen long enough without a hold.
    const isNear = (time: Micros) => time > now && time < now + lastingWaitMin
    const isFleeting = report?.isOpen && report.waits.every(({ until }) => !until || isNear(until))
    const hasAutoPauses = this.#options.holdsAutoPauses && action.size <= changedPodsMax
    const isHeld = isFleeting && hasAutoPauses && action.lineCount < linesPerActionMax
    if (isHeld) action.lineCount++
    this.#line = { key, untilMs: isHeld ? wallMs + lineMs : 0 }
  }

  #play(sinceMs: number, requested?: Requested): PhaseOf<'play'> {
    return { type: 'play', action: this.#actions.latest, sinceMs, requested }
  }

  /** Returns the current phase if it continues, or else a new `play` phase. */
  #continue(waits: readonly PendingTimer[], wallMs: number): PhaseOf<'play' | 'skip'> {
    const [phase, { latest }] = [this.#phase, this.#actions]
    if (phase.type === 'play' && phase.action === latest) return phase
    if (phase.type === 'hold') return this.#play(phase.sinceMs, phase.requested)
    if (phase.type !== 'skip') return this.#play(wallMs, phase.requested)
    const isPending = waits.some((wait) => isAlike(wait, phase.wait))
    if (!isPending || phase.action !== latest) return this.#play(wallMs)
    const isHoldDue = this.#autoPauses.pending.length > 0 || wallMs < this.#line.untilMs
    // A skip resumes right after a hold, unless its wait has no deadline: then the hold often means that it is ending.
    if (isHoldDue) return this.#play(wallMs, phase.wait.isOpenEnded ? undefined : phase.wait)
    return this.#sources.now() < this.stopTime ? phase : this.#play(wallMs)
  }

  #beginSkip(pace: Extract<Pace, { type: 'skip' }>, from: Micros): Tempo {
    const { type, until, action } = pace.wait as TimedWait
    action.skips.set(type, [...otherSkips(action, type, until), until])
    const step = this.#step()
    const commandCount = step ? this.#sources.commandCount() : 0
    this.#phase = { ...pace, action: this.#actions.latest, commandCount }
    if (this.#inStep) this.#inStep.hasSkipped = true
    this.#publish({ wait: { ...this.#describe(pace.wait), state: 'skipping', from } })
    return { speed: pace.speed, untilMs: Number.POSITIVE_INFINITY }
  }

  #describe({ type, until, isOpenEnded }: PendingTimer) {
    return { type, until: isOpenEnded || this.#step() ? undefined : until }
  }

  #planPace(
    { sinceMs, requested }: PhaseOf<'play'>,
    waits: readonly PendingTimer[],
    wallMs: number,
  ): Pace {
    const now = this.#sources.now()
    if (now < this.#deferredUntil) return { type: 'play' }
    const step = this.#step()
    const hasOpenGoal = this.#hasOpenGoal()
    const isGoalOver = this.#goal?.beganAt !== step?.beganAt || step?.doneAt !== undefined
    if (isGoalOver || now >= (this.#goal?.since ?? 0) + Math.max(...goalLimits)) {
      this.#goal = undefined
    }
    const resumes = typeof requested === 'object' && requested.until - now >= waitMin
    const resumed = resumes ? waits.filter((wait) => isAlike(wait, requested)) : []
    const isRequested = requested === 'next' || resumed.length > 0
    return planPace({
      now,
      autoPauses: this.#autoPauses.pending,
      waits: resumed.length > 0 ? resumed : waits,
      quietMs: wallMs - sinceMs,
      skipsWaits: this.#options.skipsWaits,
      request: isRequested ? 'wait' : this.#goal && 'goal',
      step: step && {
        beganAt: step.beganAt,
        hasOpenGoal,
        isLong: this.#isLong(step),
      },
    })
  }

  #isLong({ beganAt }: StepStatus): boolean {
    if (this.#inStep?.beganAt !== beganAt) this.#inStep = { beganAt, autoPauseCount: 0 }
    return this.#inStep.hasSkipped ?? this.#inStep.autoPauseCount >= longStepAutoPausesMin
  }

  /** The open step of a lesson. Undefined outside a lesson. */
  #step(): StepStatus | undefined {
    return this.#options.isInLesson ? this.#sources.step() : undefined
  }

  /** Whether the current lesson step has a goal that isn't met yet. Always true outside a lesson. */
  #hasOpenGoal(): boolean {
    const step = this.#step()
    return !step || (step.doneAt === undefined && step.goals.some(({ holds }) => !holds))
  }

  /** Returns the times at which skips toward the lesson step's goals end. The first skip is short, and so slower. */
  #goalEnds(isQuiet: boolean): readonly Micros[] {
    const [step, goal] = [this.#step(), this.#goal]
    if (goal) return goalLimits.map((limit) => goal.since + limit)
    if (!step) return []
    const actedAt = this.#actions.latest.time ?? 0
    const end = goalSkipEnd({
      step,
      actedAt,
      changedAt: Math.max(this.#sources.report()?.actedAt ?? 0, this.#actions.commandedAt),
      isCommandRunning: this.#sources.commandCount() > 0,
      isQuiet,
      awaitsLearner: this.#options.awaitsLearner === true,
    })
    return end === undefined ? [] : [actedAt + slowSkip, end]
  }

  /** Returns all skippable waits. Most timers have no recorded cause yet, so they count for the latest action. */
  #waits(): readonly TimedWait[] {
    const action = this.#actions.latest
    const { masters } = this.#sources.topology
    const diagnosis = this.#sources.diagnose()
    const report = this.#sources.report()
    const blocking = blockingWaits(report, action, this.#sources.now())
    const timers = [
      ...diagnosedWaits(diagnosis),
      ...(report?.retryAt ? [{ type: 'backOff', until: report.retryAt } as const] : []),
      ...componentTimers(this.#timers, diagnosis, masters),
    ]
    const podWaits = [...this.#actions.podWaits]
    const isQuiet =
      timers.length + podWaits.length === 0 &&
      report?.isOpen === false &&
      report.actedAt > (this.#step()?.beganAt ?? 0) &&
      !diagnosis.entries.some(actsByItself)
    const goals = this.#goalEnds(isQuiet).map((until) => ({ type: 'goal', until }) as const)
    return [
      ...blocking.map((timer) => timedWait(timer, action, true)),
      ...[...timers, ...goals].map((timer) => timedWait(timer, action, false)),
      ...podWaits.map((timer) => timedWait(timer, timer.action, false)),
    ]
  }

  #publish(state: AutoState): void {
    if (JSON.stringify(state) !== JSON.stringify(this.#state)) this.#state = state
  }
}

const actsByItself = ({ type, object }: Entry) =>
  type === 'autoscaler' || object?.kind.endsWith('Job')

/** Whether two timers are the same wait. It ignores the deadlines, because one can move during a wait. */
const isAlike = (a: PendingTimer, b: PendingTimer) =>
  a.type === b.type && a.isBlocking === b.isBlocking && a.isOpenEnded === b.isOpenEnded

function timedWait(timer: SkippableTimer, action: PacedAction, isBlocking: boolean): TimedWait {
  const { time: actionTime, isWatched } = action
  const skipCount = otherSkips(action, timer.type, timer.until).length
  return { ...timer, isBlocking, action, actionTime, skipCount, isWatched }
}

/** Returns the ends of the action's other skips of this type. An interrupted skip of the same wait is left out. */
function otherSkips(
  action: PacedAction,
  type: PendingTimer['type'],
  until: Micros,
): readonly Micros[] {
  return action.skips.get(type)?.filter((end) => end !== until) ?? []
}
