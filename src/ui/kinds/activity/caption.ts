import { durationText } from '../../base/time'
import type { Subject } from '../../session/ui-state'

export type CaptionTone = 'plain' | 'good' | 'warn' | 'bad' | 'leader'

/** The category of a mark on the timeline strip. */
export type MarkKind = 'you' | 'fault' | 'failure' | 'election' | 'rollout' | 'recovery'

/**
 * An event that will happen at a known virtual time unless something changes, such as `Its 2 pods
 * will be replaced`.
 */
export interface Forecast {
  /** The forecast's sentence, without the countdown and the final period. */
  readonly text: string
  readonly endMicros: number
}

/**
 * A plain-language account, for the user, of what happened and why. Times are virtual microseconds.
 */
export interface Caption {
  /** The caption's identity: a later caption with the same topic replaces the earlier one. */
  readonly topic: string
  readonly time: number
  readonly tone: CaptionTone
  /** A label of one or two words, like an Event's `reason`. */
  readonly reason: string
  /** The caption's text, in complete sentences. */
  readonly text: string
  readonly ahead?: Forecast
  /** The machines and objects that the caption mentions, the main subject first. */
  readonly subjects: readonly Subject[]
  readonly namespace?: string
  /** The caption's mark on the timeline strip. Undefined if it gets none. */
  readonly mark?: MarkKind
  /**
   * Whether the caption is a progress report, which is removed once its narrator stops returning
   * it.
   */
  readonly interim?: boolean
}

/**
 * Returns a caption's text at the virtual time `now`, followed by the forecast and its countdown
 * until that is due.
 */
export function textAt({ text, ahead }: Pick<Caption, 'text' | 'ahead'>, now: number): string {
  if (!ahead || ahead.endMicros <= now) return text
  return `${text} ${ahead.text} in ${countdownText(ahead.endMicros - now)}.`
}

/**
 * Formats a countdown as `4:58`, or as a plain duration such as `40 s` below a minute and from an
 * hour up.
 */
function countdownText(micros: number): string {
  const seconds = Math.ceil(micros / 1_000_000)
  if (seconds < 60) return durationText(seconds * 1_000_000)
  if (seconds >= 3600) return durationText(micros)
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}
