import { type Micros, minutes, seconds } from '../../sim/time'
import { type NetworkPayload, transportOf } from '../../userland/net/network'
import type { Backend } from './endpoints'
import type { Packet } from './packet'
import type { Connection } from './virtual-servers'

interface Flow {
  readonly backend: Backend
  /** The IPVS connection entry of the flow. Undefined in the other proxy modes. */
  readonly connection: Connection | undefined
  readonly until: Micros
}

/**
 * How long the flow of a bare connection attempt waits for its first message, which a client sends
 * right after it connects.
 */
const speaksWithin = seconds(1)
const silenceMax = minutes(15)
const flowsMax = 4096

const isBare = ({ http, talk }: NetworkPayload): boolean => http === undefined && talk === undefined

/**
 * The Linux kernel's conntrack table. One simulated TCP connection can carry several messages, and
 * all of them must reach the backend that was chosen for the first.
 */
export class Conntrack {
  readonly #flows = new Map<string, Flow>()

  /**
   * Returns the flow that a packet belongs to. Undefined if the packet starts a new connection, or
   * if its flow has expired.
   */
  find(packet: Packet, now: Micros): Flow | undefined {
    if (this.#flows.size === 0 || isBare(packet.question)) return undefined
    const [own, begun] = [sessionOf(packet), keyOf(packet)]
    const flow = (own && this.#flows.get(own)) || this.#flows.get(begun)
    this.#flows.delete(begun)
    return flow && flow.until > now ? flow : undefined
  }

  note(packet: Packet, now: Micros, made: Omit<Flow, 'until'>): void {
    const bare = isBare(packet.question)
    const key = bare ? keyOf(packet) : sessionOf(packet)
    if (key === undefined) return
    this.#flows.delete(key)
    if (this.#flows.size >= flowsMax) this.#flows.delete(this.#flows.keys().next().value ?? '')
    this.#flows.set(key, { ...made, until: now + (bare ? speaksWithin : silenceMax) })
  }
}

const keyOf = ({ source, ip, port }: Packet): string => `${source} ${ip}:${port}`

/**
 * Returns the flow key of a message in a TCP session. Undefined for messages that are each a
 * separate connection, such as HTTP requests and UDP datagrams.
 */
function sessionOf(packet: Packet): string | undefined {
  const { question } = packet
  const session = question.talk?.session
  return session && transportOf(question) === 'tcp' ? `${keyOf(packet)} ${session}` : undefined
}
