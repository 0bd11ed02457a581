// The captions that explain a run in plain sentences. `captions/narration.ts` writes them.
import type { ActionId } from '../../sim/actions'
import type { StepId, StepObject } from '../../sim/causes'
import { isSystemNamespace } from '../spec/system-namespaces'
import { durationText } from './words'

export type CaptionTone = 'plain' | 'good' | 'warn' | 'bad' | 'leader'

/** The category of a mark on the timeline. */
export type MarkKind = 'you' | 'fault' | 'failure' | 'election' | 'rollout' | 'recovery'

/** A prediction that holds unless something changes, such as `Its 2 pods will be replaced`. */
export interface Forecast {
  /** The forecast's sentence, without the countdown and the final period. */
  readonly text: string
  readonly endMicros: number
}

/** An API object that a caption mentions. A machine is referenced as its Node. */
export interface CaptionSubject extends StepObject {
  readonly apiVersion: string
}

/** What the user did, without its consequences, so that two runs can be compared. */
export interface UserAction {
  /** The predicate of a sentence about one object: `was powered off`. */
  readonly verb: string
  /** Each can begin that sentence: `worker-1`, `Deployment web`. */
  readonly objects: readonly string[]
}

/** The `reason` of the caption that reports failing requests. */
export const requestsFailReason = 'Requests fail'
/** The `reason`s of the inputs that the guide of a first visit recognizes. */
export const inputReasons = {
  powerOff: 'Powered off',
  powerOn: 'Powered on',
  scale: 'Scaled',
  traffic: 'Traffic',
} as const

/** A plain-language account of one happening. Times are virtual microseconds. */
export interface Caption {
  /** The caption's position in the run, from 1. A revision of the caption keeps it. */
  readonly id: number
  readonly time: number
  /** The step that the caption reports, from which Explain starts. */
  readonly step: StepId
  readonly tone: CaptionTone
  /** A label of one or two words, like an Event's `reason`. */
  readonly reason: string
  /** What happened, in complete sentences. */
  readonly text: string
  /** How far the consequences have come, in a sentence. Undefined once they are complete. */
  readonly progress?: string | undefined
  /** Undefined if nothing is predicted, or if the prediction no longer holds. */
  readonly ahead?: Forecast | undefined
  /** The machines and objects that the caption mentions, the main subject first. */
  readonly subjects: readonly CaptionSubject[]
  readonly namespace?: string | undefined
  /** Undefined if the caption gets no mark on the timeline. */
  readonly mark?: MarkKind | undefined
  /** Whether the caption reports an action of the user. */
  readonly isInput?: boolean
  /** The action of an input. Undefined for other captions, and on a real cluster. */
  readonly actionId?: ActionId
  /** Every input has one, unless the API server refused it. */
  readonly action?: UserAction | undefined
  /** Whether the caption appears only in the transcript, and never as the latest news. */
  readonly isMinor?: boolean
  /** Whether it reports something that has no entry in the diagnosis, so that no result names it. */
  readonly isUndiagnosed?: boolean
}

/** Whether a caption is news: it appears in the bottom bar, and stepping stops at it. */
export function isNews(caption: Pick<Caption, 'isMinor' | 'namespace'>): boolean {
  return !caption.isMinor && !isSystemNamespace(caption.namespace)
}

/** Returns a caption's text at the virtual time `now`, with its progress and its countdown. */
export function textAt(caption: Pick<Caption, 'text' | 'progress' | 'ahead'>, now: number): string {
  const { text, progress, ahead } = caption
  const isAhead = ahead !== undefined && ahead.endMicros > now
  const forecast = isAhead && `${ahead.text} in ${countdownText(ahead.endMicros - now)}.`
  return [text, progress, forecast].filter(Boolean).join(' ')
}

/** Formats a countdown as `4:58`, or as a duration such as `40 s` below a minute and from an hour. */
export function countdownText(micros: number): string {
  const seconds = Math.ceil(micros / 1_000_000)
  if (seconds < 60) return durationText(seconds * 1_000_000)
  if (seconds >= 3600) return durationText(micros)
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}
