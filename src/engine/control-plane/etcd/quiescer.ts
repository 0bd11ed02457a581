import type { ProcessEnv } from '../../sim/process'
import type { QuiescedHeartbeat } from '../../sim/quiescence'
import type { Micros } from '../../sim/time'
import { type Message, makeMessage } from '../raft'

/**
 * Ticks to wait after a failed attempt to quiesce, so that a link that stays slow isn't checked on
 * every tick.
 */
const retryTicks = 5

interface QuiescerOptions {
  readonly env: Pick<ProcessEnv, 'network'>
  readonly address: (memberId: number) => string | undefined
  /** Returns a message as it is sent over the network. */
  readonly wrap: (message: Message) => unknown
  readonly interval: Micros
  /** Called when quiescence ends and the member must tick Raft again. */
  readonly onUnquiesce: () => void
}

/**
 * Tracks the quiesced heartbeats of an idle Raft group: on a leader those to all followers, on a
 * follower the one it receives. They are quiesced all together or not at all. etcd itself doesn't
 * quiesce; CockroachDB does.
 */
export class Quiescer {
  readonly #options: QuiescerOptions
  #heartbeats: QuiescedHeartbeat[] = []
  #isQuiesced = false
  #ticksUntilRetry = 0

  constructor(options: QuiescerOptions) {
    this.#options = options
  }

  get isQuiesced(): boolean {
    return this.#isQuiesced
  }

  /** Tries to quiesce the heartbeats that the leader has just sent and would keep sending. */
  quiesceLeader(heartbeats: readonly Message[]): void {
    if (this.#ticksUntilRetry > 0) {
      this.#ticksUntilRetry--
      return
    }
    const { env, address, wrap, interval } = this.#options
    this.#isQuiesced = true
    for (const message of heartbeats) {
      const to = address(message.to)
      const kinds = { kind: 'raft.MsgHeartbeat', responseKind: 'raft.MsgHeartbeatResp' }
      const response = wrap(heartbeatResponseTo(message))
      const exchange = { ...kinds, interval, message: wrap(message), response }
      const heartbeat =
        to === undefined ? undefined : env.network.quiesce(to, exchange, this.unquiesce)
      if (!heartbeat) {
        this.#ticksUntilRetry = retryTicks
        this.unquiesce()
        return
      }
      this.#heartbeats.push(heartbeat)
    }
  }

  /** Quiesces a follower on its leader's heartbeat. Returns the callback that ends quiescence. */
  quiesceFollower(heartbeat: QuiescedHeartbeat): () => void {
    this.unquiesce()
    this.#heartbeats = [heartbeat]
    this.#isQuiesced = true
    return this.unquiesce
  }

  /** Ends quiescence for all heartbeats, so that they are sent as real messages again. */
  readonly unquiesce = (): void => {
    if (!this.#isQuiesced) return
    this.#isQuiesced = false
    const heartbeats = this.#heartbeats
    this.#heartbeats = []
    for (const heartbeat of heartbeats) heartbeat.unquiesce()
    this.#options.onUnquiesce()
  }
}

function heartbeatResponseTo({ from, to, term, context }: Message): Message {
  return makeMessage({ type: 'MsgHeartbeatResp', from: to, to: from, term, context })
}
