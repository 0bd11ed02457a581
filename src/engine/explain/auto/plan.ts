// Decides what Auto does next: hold an auto-pause, skip a wait, or let the clock run in real time.
import type { AutoOptions, SkippedWaitType } from '../../lab/explanations/auto'
import { type Micros, seconds } from '../../sim/time'
import type { PendingAutoPause } from './auto-pause-queue'

export const holdMs = 700
/** The shorter hold for later rounds of a rollout or a loop, and for the rest of a long lesson step. */
const repeatHoldMs = 500
/** How long the clock runs in real time before a skip, so that the user sees what is being waited for. */
export const leadMs = 3000
/** In a long lesson step, skips come sooner and are faster, because the learner has already seen the situation. */
const later = { leadMs: 300, speedFactor: 2 }
const skipMs = 4000
const skipSpeedMin = 10
/** The top speed toward a lesson's goal. Its time is unknown, so the stage must still be able to show what happens. */
const goalSpeedMax = 60
/** A wait without a deadline can end at any moment, and the clock must not run far past that. */
const openEndedSpeedMax = 30
/** A shorter wait runs in real time. */
export const waitMin = seconds(6)
/** The most skips per action and wait type: `endless` for waits that can recur forever, such as back-offs. */
const skipsMax = { endless: 2, finite: 30 }

export interface PendingTimer {
  readonly type: SkippedWaitType
  readonly until: Micros
  /** True if the wait has no deadline, so that `until` only limits the skip. */
  readonly isOpenEnded?: true
  /** Whether the user's unfinished action is waiting for this timer. */
  readonly isBlocking: boolean
  /** The time of the user's action that led to the timer. Undefined if that was before a reload. */
  readonly actionTime: Micros | undefined
  /** How many other waits of this type and action were skipped. */
  readonly skipCount: number
  /** Whether the user chose to watch the wait in real time. */
  readonly isWatched: boolean
}

export interface PaceFacts {
  readonly now: Micros
  readonly autoPauses: readonly PendingAutoPause[]
  readonly waits: readonly PendingTimer[]
  /** The wall time since the latest auto-pause, skip or input of the user. */
  readonly quietMs: number
  readonly skipsWaits: AutoOptions['skipsWaits']
  /** What the user has asked to skip: the next wait, or all up to the goals of the lesson's step. */
  readonly request?: 'wait' | 'goal' | undefined
  /** The open step of a lesson. Undefined outside a lesson. */
  readonly step?:
    | { readonly beganAt: Micros; readonly hasOpenGoal: boolean; readonly isLong?: boolean }
    | undefined
}

export type Pace =
  | { readonly type: 'hold'; readonly durationMs: number }
  | { readonly type: 'skip'; readonly wait: PendingTimer; readonly speed: number }
  /** Real time. `wait` is the next one, and `skipsInMs` is undefined unless Auto will skip it. */
  | { readonly type: 'play'; readonly wait?: PendingTimer; readonly skipsInMs?: number }

/** Returns the virtual time at which the clock stops for the first auto-pause. Undefined if there is none. */
export function nextStop([first, second]: readonly PendingAutoPause[]): Micros | undefined {
  if (!first) return undefined
  // If another auto-pause is queued, stop gathering: the stage must not show its decision before its own pause.
  const stopsEarly = second !== undefined && !first.isMidSync
  return Math.max(first.visibleAt, stopsEarly ? 0 : (first.gathersUntil ?? 0))
}

export function planPace(facts: PaceFacts): Pace {
  const { now, autoPauses, quietMs, request, step } = facts
  const [pending] = autoPauses
  if (pending) {
    const durationMs = pending.isRepeat || step?.isLong ? repeatHoldMs : holdMs
    return now >= (nextStop(autoPauses) ?? 0) ? { type: 'hold', durationMs } : { type: 'play' }
  }
  if (step?.hasOpenGoal === false || (facts.skipsWaits === 'never' && request !== 'goal')) {
    return { type: 'play' }
  }
  const wait = nextWait(facts)
  if (!wait) return { type: 'play' }
  if (!request && !isSkippedUnasked(wait, facts)) return { type: 'play', wait }
  const skipsInMs = (step?.isLong ? later.leadMs : leadMs) - quietMs
  if (request !== 'wait' && skipsInMs > 0) return { type: 'play', wait, skipsInMs }
  const factor = step?.isLong ? later.speedFactor : 1
  const speed = factor * Math.max(skipSpeedMin, Math.round((wait.until - now) / (skipMs * 1000)))
  const speedMax =
    wait.type === 'goal' ? goalSpeedMax : wait.isOpenEnded ? openEndedSpeedMax : speed
  return { type: 'skip', wait, speed: Math.min(speed, speedMax) }
}

/**
 * Returns the wait that ends first, among those that are long enough. One that Auto skips comes before
 * one that it only offers, so that an old crash loop doesn't keep it from skipping to an eviction.
 */
function nextWait(facts: PaceFacts): PendingTimer | undefined {
  const goalRank = facts.request === 'goal' ? 3 : 1
  const rank = (wait: PendingTimer) =>
    wait.type === 'goal' ? goalRank : isSkippable(wait, facts) ? 0 : 2
  let next: PendingTimer | undefined
  for (const wait of facts.waits) {
    if (wait.until - facts.now < waitMin) continue
    if (!next || (rank(wait) - rank(next) || wait.until - next.until) < 0) next = wait
  }
  return next
}

/** Whether Auto may skip a wait unasked. In a lesson it needn't block an action: a goal can depend on any timer. */
function isSkippable(wait: PendingTimer, { step }: PaceFacts): boolean {
  const { type, isBlocking, actionTime = 0, skipCount } = wait
  if (!isBlocking && !step) return false
  const hasEnd = type === 'goal' || (isBlocking && type !== 'backOff' && type !== 'rescale')
  return actionTime > (step?.beganAt ?? 0) && skipCount < skipsMax[hasEnd ? 'finite' : 'endless']
}

function isSkippedUnasked(wait: PendingTimer, facts: PaceFacts): boolean {
  return facts.skipsWaits === 'always' && !wait.isWatched && isSkippable(wait, facts)
}
