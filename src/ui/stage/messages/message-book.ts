import type { WireMessage } from '../../../lab/inspection'

/** A message as it is drawn: `part` of its way lies behind it. */
export interface DrawnMessage {
  readonly message: WireMessage
  part: number
  /** Milliseconds since a lost one was seen to end. */
  lostMs: number
}

/** A message takes at least this long across the stage, however fast it really is. */
const CROSSING_MS = 700
/** More than this at once tell nothing. */
const MESSAGES_MAX = 160
/** A lost message gets this far, and its cross stays this long. */
const LOST_AT = 0.55
const CROSS_MS = 900
/** What arrived longer ago than this when it was told of is not shown, in virtual microseconds. */
const STALE_MICROS = 400_000

/** The messages that are on their way on the screen. Drawn time follows virtual time, never ahead. */
export class MessageBook {
  #messages: DrawnMessage[] = []

  get messages(): readonly DrawnMessage[] {
    return this.#messages
  }

  add(messages: readonly WireMessage[], now: number): void {
    for (const message of messages) {
      if (message.from === message.to || message.arrivesAt < now - STALE_MICROS) continue
      if (this.#messages.length >= MESSAGES_MAX) return
      this.#messages.push({ message, part: 0, lostMs: 0 })
    }
  }

  /** Moves all by some milliseconds of wall time. `still`: each is where it is in virtual time. */
  advance(now: number, elapsedMs: number, still: boolean): void {
    for (const drawn of this.#messages) {
      const { sentAt, arrivesAt, lost } = drawn.message
      const real = (now - sentAt) / Math.max(1, arrivesAt - sentAt)
      const eased = drawn.part + elapsedMs / CROSSING_MS
      const most = lost ? LOST_AT : 1.01
      drawn.part = Math.max(0, Math.min(most, real, still ? most : eased))
      if (lost && drawn.part >= LOST_AT) drawn.lostMs += elapsedMs
    }
    this.#messages = this.#messages.filter(({ part, lostMs }) => part < 1 && lostMs < CROSS_MS)
  }
}
