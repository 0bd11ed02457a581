import type { Owner } from './simulation'
import type { Station } from './station'
import type { Micros } from './time'

/** A periodic datagram and its response, neither of which ever changes. */
export interface BeatWords {
  readonly every: Micros
  readonly kind: string
  readonly message: unknown
  readonly answerKind: string
  readonly answer: unknown
}

interface End {
  readonly owner: Owner
  readonly onBreak: () => void
}

/**
 * A periodic heartbeat between two processes that is not sent, because its content doesn't change
 * and the link can't lose or delay it (K22). When either condition stops holding, both processes
 * resume sending real messages. CockroachDB calls this quiescence.
 */
export class Beat {
  readonly from: Station
  readonly to: Station
  readonly words: BeatWords
  readonly since: Micros
  readonly #ends: End[] = []
  #isWhole = true

  constructor(from: Station, to: Station, words: BeatWords, since: Micros) {
    this.from = from
    this.to = to
    this.words = words
    this.since = since
  }

  get isWhole(): boolean {
    return this.#isWhole
  }

  /** Registers a process whose `onUnquiesce` is called once, when quiescence ends. */
  addEnd(owner: Owner, onBreak: () => void): void {
    this.#ends.push({ owner, onBreak })
  }

  isOf(owner: Owner): boolean {
    return this.#ends.some((end) => end.owner === owner)
  }

  touches(station: Station): boolean {
    return this.from === station || this.to === station
  }

  /** Ends quiescence and notifies the participants that are still alive. Later calls do nothing. */
  break(): void {
    if (!this.#isWhole) return
    this.#isWhole = false
    this.from.sim.wires.beats.delete(this)
    for (const { owner, onBreak } of this.#ends) if (owner.alive) onBreak()
  }
}
