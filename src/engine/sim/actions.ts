// Numbers what the user does. Like the cause record, nothing here influences a run.
import { type Micros, seconds } from './time'

/** An action's position in the run, from 1. A replay of the run assigns the same ids. */
export type ActionId = number

/** Whether an input begins an action, or belongs to that of the input before. */
export type ActionMark = 'new' | 'same'

/**
 * - `user`: a typed line, or inputs with an `ActionMark`.
 * - `requests`, `commands`: inputs without a mark, from an outside client or an older stored run.
 * - `kubarium`: the page's own writes, such as those of the demo.
 */
export type ActionOrigin = 'user' | 'requests' | 'commands' | 'kubarium'

/** A client's writes for one command are at most this far apart. */
const inputGapMax = seconds(3)

/** The only rule that groups inputs by time. */
export const followsClosely = (previous: Micros, time: Micros): boolean =>
  time - previous <= inputGapMax

/** A click, an Apply or a typed line. The steps that it causes refer to it. */
export class Action {
  readonly id: ActionId
  readonly origin: ActionOrigin
  readonly beganAt: Micros
  // These are private, because an action travels in messages, which tests freeze.
  #actedAt: Micros
  #hasEnded = false

  constructor(id: ActionId, origin: ActionOrigin, time: Micros) {
    this.id = id
    this.origin = origin
    this.beganAt = this.#actedAt = time
  }

  /** The time of its latest write or lab command, or of its beginning. */
  get actedAt(): Micros {
    return this.#actedAt
  }

  noteInput(time: Micros): void {
    this.#actedAt = time
  }

  /** Whether its command has exited. An outside client doesn't report that. */
  get hasEnded(): boolean {
    return this.#hasEnded
  }

  end(): void {
    if (this.origin === 'user') this.#hasEnded = true
  }

  /** Whether more of its writes are likely. A line that only keeps running makes none. */
  isWriting(now: Micros): boolean {
    return !this.#hasEnded && followsClosely(this.actedAt, now)
  }
}

export class Actions {
  /** Undefined before the first input. */
  latest: Action | undefined
  readonly #now: () => Micros
  /** The latest action of each origin, apart from typed lines. */
  readonly #byOrigin = new Map<ActionOrigin, Action>()

  constructor(now: () => Micros) {
    this.#now = now
  }

  begin(origin: ActionOrigin = 'user'): Action {
    this.latest = new Action((this.latest?.id ?? 0) + 1, origin, this.#now())
    return this.latest
  }

  /** Returns the action of a request or a lab command. `unmarked` is its origin if it has no mark. */
  of(mark: ActionMark | undefined, unmarked: ActionOrigin): Action {
    const origin = mark ? 'user' : unmarked
    const last = this.#byOrigin.get(origin)
    const isClose = last && last === this.latest && followsClosely(last.actedAt, this.#now())
    const action = last && (mark ? mark === 'same' : isClose) ? last : this.begin(origin)
    this.#byOrigin.set(origin, action)
    return action
  }
}
