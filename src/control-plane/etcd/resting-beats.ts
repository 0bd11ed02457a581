import type { Beat } from '../../sim/beat'
import type { ProcessEnv } from '../../sim/process'
import type { Micros } from '../../sim/time'
import { type Message, makeMessage } from '../raft'

/**
 * Ticks to wait after a failed attempt to quiesce, so that a link that stays slow isn't checked on
 * every tick.
 */
const ticksBetweenTries = 5

interface Place {
  readonly env: Pick<ProcessEnv, 'network'>
  readonly address: (memberId: number) => string | undefined
  readonly every: Micros
  /** Called when quiescence ends and the member must tick Raft again. */
  readonly onEnd: () => void
}

/**
 * Tracks the quiesced heartbeats of an idle Raft group: on a leader those to all followers, on a
 * follower the one it receives. They are quiesced all together or not at all. etcd itself doesn't
 * quiesce; CockroachDB does.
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

  /** Tries to quiesce the heartbeats that the leader has just sent and would keep sending. */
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

  /** Quiesces a follower on its leader's heartbeat. Returns the callback that ends quiescence. */
  hear(beat: Beat): () => void {
    this.end()
    this.#beats = [beat]
    this.#isResting = true
    return this.end
  }

  /** Ends quiescence for all heartbeats, so that they are sent as real messages again. */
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
