import type { LinkMessage } from '#engine/lab/inspections/inspection'

/** A message that is being animated. `progress` is the fraction of its path that it has covered. */
export interface DrawnMessage {
  readonly message: LinkMessage
  progress: number
  /** Milliseconds since a lost message reached the point where it is shown as dropped. */
  lostMs: number
}

/** The minimum duration of a message's animation, however low its simulated latency is. */
const MIN_TRAVEL_MS = 700
/** The maximum number of messages animated at once. More would be unreadable. */
const MESSAGES_MAX = 160
/** A lost message stops at this fraction of its path, where a cross is shown for CROSS_MS. */
const LOST_AT = 0.55
const CROSS_MS = 900
/**
 * A message is not shown if it is reported more than this many virtual microseconds after its
 * arrival.
 */
const STALE_MICROS = 400_000

/**
 * Tracks the messages that are being animated. An animation may lag behind virtual time, but never
 * runs ahead of it.
 */
export class InFlightMessages {
  #messages: DrawnMessage[] = []

  get messages(): readonly DrawnMessage[] {
    return this.#messages
  }

  /** Whether every animation has caught up with `now`, so that only the clock can move it on. */
  isAtRest(now: number): boolean {
    return this.#messages.every(
      ({ message, progress }) =>
        progress >= progressAt(message, now) && !(message.lost && progress >= LOST_AT),
    )
  }

  add(messages: readonly LinkMessage[], now: number): void {
    for (const message of messages) {
      if (message.from === message.to || message.arrivesAt < now - STALE_MICROS) continue
      if (this.#messages.length >= MESSAGES_MAX) return
      this.#messages.push({ message, progress: 0, lostMs: 0 })
    }
  }

  /**
   * Advances all animations by `elapsedMs` of wall time. With `reducedMotion`, each message jumps
   * to its position in virtual time instead.
   */
  advance(now: number, elapsedMs: number, reducedMotion: boolean): void {
    for (const drawn of this.#messages) {
      const { lost } = drawn.message
      const actual = progressAt(drawn.message, now)
      const eased = drawn.progress + elapsedMs / MIN_TRAVEL_MS
      const limit = lost ? LOST_AT : 1.01
      drawn.progress = Math.max(0, Math.min(limit, actual, reducedMotion ? limit : eased))
      if (lost && drawn.progress >= LOST_AT) drawn.lostMs += elapsedMs
    }
    this.#messages = this.#messages.filter(
      ({ progress, lostMs }) => progress < 1 && lostMs < CROSS_MS,
    )
  }
}

function progressAt({ sentAt, arrivesAt }: LinkMessage, now: number): number {
  return (now - sentAt) / Math.max(1, arrivesAt - sentAt)
}
