import { expect, it } from 'vitest'
import type { AutoPause } from '../../lab/explanations/auto'
import { millis, seconds } from '../../sim/time'
import type { PendingAutoPause } from './auto-pause-queue'
import { leadMs, type PaceFacts, type PendingTimer, planPace } from './plan'

const now = seconds(100)
const autoPause = (changes: Partial<PendingAutoPause> = {}): PendingAutoPause => ({
  autoPause: {} as AutoPause,
  visibleAt: now,
  ...changes,
})
const wait = (lengthSeconds: number, changes: Partial<PendingTimer> = {}): PendingTimer => ({
  type: 'podEviction',
  until: now + seconds(lengthSeconds),
  isBlocking: true,
  actionTime: seconds(50),
  skipCount: 0,
  isWatched: false,
  ...changes,
})
const gathering = { gathersUntil: now + millis(40) }
const step = { beganAt: seconds(40), hasOpenGoal: true }

function plan(changes: Partial<PaceFacts>): string {
  const facts = { now, autoPauses: [], waits: [], quietMs: leadMs, skipsWaits: 'always' } as const
  const pace = planPace({ ...facts, ...changes })
  if (pace.type === 'hold') return `hold ${pace.durationMs} ms`
  if (pace.type === 'skip') return `skip ${pace.wait.type} at ${pace.speed}×`
  if (!pace.wait) return 'play'
  return pace.skipsInMs === undefined ? `offer ${pace.wait.type}` : `skip in ${pace.skipsInMs} ms`
}

it.each<[string, Partial<PaceFacts>, string]>([
  ['nothing', {}, 'play'],
  ['a decision', { autoPauses: [autoPause()] }, 'hold 700 ms'],
  ['a later round', { autoPauses: [autoPause({ isRepeat: true })] }, 'hold 500 ms'],
  [
    "a write that the stage doesn't show yet",
    { autoPauses: [autoPause({ visibleAt: now + 1 })] },
    'play',
  ],
  ['more like decisions to come', { autoPauses: [autoPause(gathering)] }, 'play'],
  [
    'an unlike decision meanwhile',
    { autoPauses: [autoPause(gathering), autoPause()] },
    'hold 700 ms',
  ],
  [
    'a sync in progress',
    { autoPauses: [autoPause({ ...gathering, isMidSync: true }), autoPause()] },
    'play',
  ],
  ['a decision during a wait', { autoPauses: [autoPause(gathering)], waits: [wait(300)] }, 'play'],
])('holds: %s', (_, facts, expected) => expect(plan(facts)).toBe(expected))

it.each<[string, Partial<PaceFacts>, string]>([
  ['five minutes take four seconds', { waits: [wait(300)] }, 'skip podEviction at 75×'],
  ['a short wait', { waits: [wait(12)] }, 'skip podEviction at 10×'],
  [
    'a wait without a deadline',
    { waits: [wait(590, { type: 'boot', isOpenEnded: true })] },
    'skip boot at 30×',
  ],
  ['the twelfth pull', { waits: [wait(12, { type: 'pull', skipCount: 11 })] }, 'skip pull at 10×'],
  ['a very short wait', { waits: [wait(4)] }, 'play'],
  ['the situation comes first', { waits: [wait(300)], quietMs: 1000 }, 'skip in 2000 ms'],
  [
    'the earliest of two',
    { waits: [wait(300), wait(40, { type: 'nodeNotReady' })] },
    'skip nodeNotReady at 10×',
  ],
  [
    'a timer that holds up no action',
    { waits: [wait(300, { isBlocking: false })] },
    'offer podEviction',
  ],
  [
    'such a timer in a lesson',
    { waits: [wait(300, { isBlocking: false })], step },
    'skip podEviction at 75×',
  ],
  ['a busy user', { waits: [wait(300)], skipsWaits: 'onRequest' }, 'offer podEviction'],
  [
    'a busy user who asks',
    { waits: [wait(300)], skipsWaits: 'onRequest', request: 'wait', quietMs: 0 },
    'skip podEviction at 75×',
  ],
  ['hidden explanations', { waits: [wait(300)], skipsWaits: 'never', request: 'wait' }, 'play'],
  ['real time by choice', { waits: [wait(300, { isWatched: true })] }, 'offer podEviction'],
  [
    'a wait from before a reload',
    { waits: [wait(300, { actionTime: undefined })] },
    'offer podEviction',
  ],
  [
    'the third of a series',
    { waits: [wait(40, { type: 'backOff', skipCount: 2 })] },
    'offer backOff',
  ],
  [
    'an eviction beside an endless series',
    { waits: [wait(40, { type: 'backOff', skipCount: 2 }), wait(300)] },
    'skip podEviction at 75×',
  ],
])('skips: %s', (_, facts, expected) => expect(plan(facts)).toBe(expected))

it.each<[string, Partial<PaceFacts>, string]>([
  ["the step's own wait", { step, waits: [wait(300)] }, 'skip podEviction at 75×'],
  ['all goals hold', { step: { ...step, hasOpenGoal: false }, waits: [wait(300)] }, 'play'],
  [
    "an earlier step's wait",
    { step: { ...step, beganAt: seconds(60) }, waits: [wait(300)] },
    'offer podEviction',
  ],
  [
    'a goal without a timer',
    { step, waits: [wait(600, { type: 'goal' })], skipsWaits: 'never', request: 'goal' },
    'skip goal at 60×',
  ],
  [
    'a goal with a timer',
    { step, waits: [wait(30, { type: 'goal' }), wait(300)], skipsWaits: 'never', request: 'goal' },
    'skip podEviction at 75×',
  ],
])('in a lesson: %s', (_, facts, expected) => expect(plan(facts)).toBe(expected))
