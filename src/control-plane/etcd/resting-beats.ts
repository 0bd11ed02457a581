import type { Beat } from '../../sim/beat'
import type { ProcessEnv } from '../../sim/process'
import type { Micros } from '../../sim/time'
import { type Message, makeMessage } from '../raft'

/** Where a wire stays slow, it is not looked at again at each tick. */
const ticksBetweenTries = 5

interface Place {
  readonly env: Pick<ProcessEnv, 'network'>
  readonly address: (memberId: number) => string | undefined
  readonly every: Micros
  /** The member has to tick again. */
  readonly onEnd: () => void
}

/**
 * The heartbeats of an idle group, which are left to the wires: a leader's to all its followers, or those
 * that a follower hears. All rest or none.
 */
export class RestingBeats {
  readonly #place: Place
  #beats: Beat[] = []
  #isResting = false
  #ticksToTry = 0

  constructor(place: Place) {
    this.#place = place
  }

  get isResting(): boolean {
    return this.#isResting
  }

  /** A leader sent these just now, and would again. */
  rest(heartbeats: readonly Message[]): void {
    if (this.#ticksToTry > 0) {
      this.#ticksToTry--
      return
    }
    const { env, address, every } = this.#place
    this.#isResting = true
    for (const message of heartbeats) {
      const to = address(message.to)
      const kinds = { kind: 'raft.MsgHeartbeat', answerKind: 'raft.MsgHeartbeatResp' }
      const words = { ...kinds, every, message, answer: answerTo(message) }
      const beat = to === undefined ? undefined : env.network.beat(to, words, this.end)
      if (!beat) {
        this.#ticksToTry = ticksBetweenTries
        this.end()
        return
      }
      this.#beats.push(beat)
    }
  }

  /** A follower hears nothing but this from now on; gives what to do when it breaks. */
  hear(beat: Beat): () => void {
    this.end()
    this.#beats = [beat]
    this.#isResting = true
    return this.end
  }

  /** Everybody speaks again. */
  readonly end = (): void => {
    if (!this.#isResting) return
    this.#isResting = false
    const beats = this.#beats
    this.#beats = []
    for (const beat of beats) beat.break()
    this.#place.onEnd()
  }
}

function answerTo({ from, to, term, context }: Message): Message {
  return makeMessage({ type: 'MsgHeartbeatResp', from: to, to: from, term, context })
}
