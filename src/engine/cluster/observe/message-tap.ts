import type { LinkMessage, MessageKind } from '../../lab/inspections/inspection'
import type { Transmission } from '../../sim/link-layer'
import type { Simulation } from '../../sim/simulation'
import type { Micros } from '../../sim/time'
import { frameLabel, requestTopic, responseLabel, type Topic } from './message-labels'

/**
 * The maximum number of captured network messages that are buffered between two calls of `take`.
 * Further messages are dropped.
 */
export const messagesMax = 2_000

const responseKinds = new Set(['net.reply', 'net.refuse', 'net.reset'])

/**
 * Captures the messages on the links between machines, for the page to show. It is passive: a run
 * is identical with the tap open or closed.
 */
export class MessageTap {
  readonly #sim: Simulation
  readonly #topics = new WeakMap<object, Topic>()
  #buffer: LinkMessage[] = []
  #lastId = 0
  /**
   * The virtual time up to which messages have been synthesized for the heartbeats that the
   * simulation kernel skips.
   */
  #heartbeatsUntil: Micros = 0

  constructor(sim: Simulation) {
    this.#sim = sim
  }

  get open(): boolean {
    return this.#sim.links.tap !== undefined
  }

  set open(isOpen: boolean) {
    if (isOpen === this.open) return
    const capture = (transmission: Transmission, arrivesAt: Micros) =>
      this.#capture(transmission, arrivesAt)
    this.#sim.links.tap = isOpen ? capture : undefined
    this.#heartbeatsUntil = this.#sim.now
  }

  /** Returns the messages captured since the last call, oldest first, and clears the buffer. */
  take(): readonly LinkMessage[] {
    if (this.open) this.#addHeartbeats()
    const messages = this.#buffer
    if (messages.length > 0) this.#buffer = []
    return messages
  }

  /**
   * Synthesizes the heartbeat messages that the simulation kernel skips on quiesced links, so that
   * the page can still show them.
   */
  #addHeartbeats(): void {
    const { now, links } = this.#sim
    const from = this.#heartbeatsUntil
    this.#heartbeatsUntil = now
    if (links.quiesced.size === 0) return
    for (const autoPause of links.quiesced) {
      const { kind, message, responseKind, response, interval } = autoPause.exchange
      const outbound = {
        ...requestTopic(kind, message),
        from: autoPause.from.id,
        to: autoPause.to.id,
      }
      const inbound = {
        ...requestTopic(responseKind, response),
        from: autoPause.to.id,
        to: autoPause.from.id,
      }
      this.#addPeriodic(outbound, autoPause.since + interval, interval, from)
      this.#addPeriodic(inbound, autoPause.since + interval + links.latency, interval, from)
    }
    this.#buffer.sort((a, b) => a.sentAt - b.sentAt)
  }

  /**
   * Buffers the occurrences of a periodic message, sent at the times `first + n * interval`, that
   * fall after `from` and no later than the current time.
   */
  #addPeriodic(
    route: Pick<LinkMessage, 'kind' | 'label' | 'from' | 'to'>,
    first: Micros,
    interval: Micros,
    from: Micros,
  ): void {
    const { now, links } = this.#sim
    const passed = Math.max(0, Math.floor((from - first) / interval) + 1)
    for (let sentAt = first + passed * interval; sentAt <= now; sentAt += interval) {
      if (this.#buffer.length >= messagesMax) return
      const arrivesAt = sentAt + links.latency
      this.#buffer.push({ id: ++this.#lastId, ...route, sentAt, arrivesAt, lost: false })
    }
  }

  #capture(transmission: Transmission, arrivesAt: Micros): void {
    if (this.#buffer.length >= messagesMax) return
    const { from, to, isDropped } = transmission
    this.#buffer.push({
      id: ++this.#lastId,
      ...this.#topicOf(transmission),
      from: from.id,
      to: to.id,
      sentAt: this.#sim.now,
      arrivesAt,
      lost: isDropped || !from.sim.links.canDeliver(from, to),
    })
  }

  #topicOf({ kind: sent, payload, connection }: Transmission): Topic {
    const requestedTopic = connection && this.#topics.get(connection)
    const kind: MessageKind = requestedTopic?.kind ?? (sent.endsWith('.watch') ? 'watch' : 'other')
    if (responseKinds.has(sent)) {
      if (payload === undefined)
        return { kind, label: `connection refused${topicSuffix(requestedTopic)}` }
      return { kind, label: responseLabel(requestedTopic, sent, payload) }
    }
    if (sent === 'net.end') return { kind, label: `end${topicSuffix(requestedTopic)}` }
    if (isFrame(sent, payload)) return { kind, label: frameLabel(sent, requestedTopic, payload) }
    const topic = requestTopic(sent, payload)
    if (connection) this.#topics.set(connection, topic)
    return topic
  }
}

const topicSuffix = (topic: Topic | undefined): string => (topic ? ` ${topic.label}` : '')

/**
 * Whether a message is a frame on an open stream. Frames have a `type` field, and the request that
 * opens a stream doesn't.
 */
function isFrame(sent: string, content: unknown): boolean {
  if (!/\.(watch|connect)$/.test(sent)) return false
  return typeof (content as { type?: unknown } | undefined)?.type === 'string'
}
