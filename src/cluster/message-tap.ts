import type { MessageKind, WireMessage } from '../lab/inspection'
import type { Transmission } from '../sim/link-layer'
import type { Simulation } from '../sim/simulation'
import type { Micros } from '../sim/time'
import { answerLabel, frameLabel, questionTopic, type Topic } from './message-labels'

/**
 * The most messages that the tap buffers between two calls of `take`. It drops any further
 * messages.
 */
export const messagesMax = 2_000

const answers = new Set(['net.reply', 'net.refuse', 'net.reset'])

/**
 * Captures the messages on the links between machines, for the page to show. It is passive: a run
 * is identical with the tap open or closed.
 */
export class MessageTap {
  readonly #sim: Simulation
  readonly #topics = new WeakMap<object, Topic>()
  #taken: WireMessage[] = []
  #lastId = 0
  /** The time up to which quiesced heartbeats have been reported. */
  #beatsUntil: Micros = 0

  constructor(sim: Simulation) {
    this.#sim = sim
  }

  get open(): boolean {
    return this.#sim.links.tap !== undefined
  }

  set open(isOpen: boolean) {
    if (isOpen === this.open) return
    const hear = (flight: Transmission, arrivesAt: Micros) => this.#hear(flight, arrivesAt)
    this.#sim.links.tap = isOpen ? hear : undefined
    this.#beatsUntil = this.#sim.now
  }

  /** Returns the messages captured since the last call, oldest first, and clears the buffer. */
  take(): readonly WireMessage[] {
    if (this.open) this.#addBeats()
    const taken = this.#taken
    if (taken.length > 0) this.#taken = []
    return taken
  }

  /**
   * Synthesizes messages for quiesced heartbeats, which the simulation kernel doesn't actually
   * send.
   */
  #addBeats(): void {
    const { now, links } = this.#sim
    const from = this.#beatsUntil
    this.#beatsUntil = now
    if (links.quiesced.size === 0) return
    for (const beat of links.quiesced) {
      const { kind, message, responseKind, response, interval } = beat.exchange
      const there = { ...questionTopic(kind, message), from: beat.from.id, to: beat.to.id }
      const back = { ...questionTopic(responseKind, response), from: beat.to.id, to: beat.from.id }
      this.#addEach(there, beat.since + interval, interval, from)
      this.#addEach(back, beat.since + interval + links.latency, interval, from)
    }
    this.#taken.sort((a, b) => a.sentAt - b.sentAt)
  }

  /**
   * Buffers one message for each time `first + n * interval` that lies after `from` and up to the
   * present.
   */
  #addEach(
    route: Pick<WireMessage, 'kind' | 'label' | 'from' | 'to'>,
    first: Micros,
    every: Micros,
    from: Micros,
  ): void {
    const { now, links } = this.#sim
    const passed = Math.max(0, Math.floor((from - first) / every) + 1)
    for (let sentAt = first + passed * every; sentAt <= now; sentAt += every) {
      if (this.#taken.length >= messagesMax) return
      const arrivesAt = sentAt + links.latency
      this.#taken.push({ id: ++this.#lastId, ...route, sentAt, arrivesAt, lost: false })
    }
  }

  #hear(flight: Transmission, arrivesAt: Micros): void {
    if (this.#taken.length >= messagesMax) return
    const { from, to, isDropped } = flight
    this.#taken.push({
      id: ++this.#lastId,
      ...this.#topicOf(flight),
      from: from.id,
      to: to.id,
      sentAt: this.#sim.now,
      arrivesAt,
      lost: isDropped || !from.sim.links.canDeliver(from, to),
    })
  }

  #topicOf({ kind: sent, payload, connection }: Transmission): Topic {
    const known = connection && this.#topics.get(connection)
    const kind: MessageKind = known?.kind ?? (sent.endsWith('.watch') ? 'watch' : 'other')
    if (answers.has(sent)) {
      if (payload === undefined) return { kind, label: `connection refused${about(known)}` }
      return { kind, label: answerLabel(known, sent, payload) }
    }
    if (sent === 'net.end') return { kind, label: `end${about(known)}` }
    if (isFrame(sent, payload)) return { kind, label: frameLabel(sent, known, payload) }
    const topic = questionTopic(sent, payload)
    if (connection) this.#topics.set(connection, topic)
    return topic
  }
}

const about = (topic: Topic | undefined): string => (topic ? ` ${topic.label}` : '')

/**
 * Whether a message is a frame on an open stream. Frames have a `type` field, and the request that
 * opens a stream doesn't.
 */
function isFrame(sent: string, content: unknown): boolean {
  if (!/\.(watch|connect)$/.test(sent)) return false
  return typeof (content as { type?: unknown } | undefined)?.type === 'string'
}
