import type { LinkEndpoint } from './link-endpoint'
import type { Owner } from './simulation'
import type { Micros } from './time'

/** A heartbeat message and its response, which repeat unchanged at every interval. */
export interface HeartbeatExchange {
  readonly interval: Micros
  readonly kind: string
  readonly message: unknown
  readonly responseKind: string
  readonly response: unknown
}

interface Participant {
  readonly owner: Owner
  readonly onUnquiesce: () => void
}

/**
 * A periodic heartbeat between two processes that is not sent, because its content doesn't change
 * and the link can't lose or delay it (K22). When either condition stops holding, both processes
 * resume sending real messages. CockroachDB calls this quiescence.
 */
export class QuiescedHeartbeat {
  readonly from: LinkEndpoint
  readonly to: LinkEndpoint
  readonly exchange: HeartbeatExchange
  readonly since: Micros
  readonly #participants: Participant[] = []
  #isQuiesced = true

  constructor(from: LinkEndpoint, to: LinkEndpoint, exchange: HeartbeatExchange, since: Micros) {
    this.from = from
    this.to = to
    this.exchange = exchange
    this.since = since
  }

  get isQuiesced(): boolean {
    return this.#isQuiesced
  }

  /**
   * Registers a process whose `onUnquiesce` is called once, when this heartbeat must really be sent
   * again.
   */
  addParticipant(owner: Owner, onUnquiesce: () => void): void {
    this.#participants.push({ owner, onUnquiesce })
  }

  hasParticipant(owner: Owner): boolean {
    return this.#participants.some((participant) => participant.owner === owner)
  }

  hasEndpoint(endpoint: LinkEndpoint): boolean {
    return this.from === endpoint || this.to === endpoint
  }

  /** Ends quiescence and notifies the participants that are still alive. Later calls do nothing. */
  unquiesce(): void {
    if (!this.#isQuiesced) return
    this.#isQuiesced = false
    this.from.sim.links.quiesced.delete(this)
    for (const { owner, onUnquiesce } of this.#participants.splice(0))
      if (owner.alive) onUnquiesce()
  }
}
