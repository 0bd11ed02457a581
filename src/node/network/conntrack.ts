import { type Micros, minutes, seconds } from '../../sim/time'
import { type NetworkPayload, transportOf } from '../../userland/net/network'
import type { Backend } from './endpoints'
import type { Packet } from './packet'
import type { IpvsConnection } from './virtual-servers'

interface Flow {
  readonly backend: Backend
  /** The IPVS connection entry of the flow. Undefined in the other proxy modes. */
  readonly connection: IpvsConnection | undefined
  readonly until: Micros
}

/**
 * How long the conntrack entry of a new connection lasts without a first message. A client sends
 * that message right after it connects.
 */
const firstMessageTimeout = seconds(1)
const idleTimeout = minutes(15)
const flowsMax = 4096

const isConnectOnly = ({ http, protocolMessage }: NetworkPayload): boolean =>
  http === undefined && protocolMessage === undefined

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
    if (this.#flows.size === 0 || isConnectOnly(packet.payload)) return undefined
    const [sessionKey, connectKey] = [sessionKeyOf(packet), keyOf(packet)]
    const flow = (sessionKey && this.#flows.get(sessionKey)) || this.#flows.get(connectKey)
    this.#flows.delete(connectKey)
    return flow && flow.until > now ? flow : undefined
  }

  track(packet: Packet, now: Micros, flow: Omit<Flow, 'until'>): void {
    const connectOnly = isConnectOnly(packet.payload)
    const key = connectOnly ? keyOf(packet) : sessionKeyOf(packet)
    if (key === undefined) return
    this.#flows.delete(key)
    if (this.#flows.size >= flowsMax) this.#flows.delete(this.#flows.keys().next().value ?? '')
    this.#flows.set(key, {
      ...flow,
      until: now + (connectOnly ? firstMessageTimeout : idleTimeout),
    })
  }
}

const keyOf = ({ source, ip, port }: Packet): string => `${source} ${ip}:${port}`

/**
 * Returns the flow key of a message in a TCP session. Undefined for messages that are each a
 * separate connection, such as HTTP requests and UDP datagrams.
 */
function sessionKeyOf(packet: Packet): string | undefined {
  const { payload } = packet
  const session = payload.protocolMessage?.session
  return session && transportOf(payload) === 'tcp' ? `${keyOf(packet)} ${session}` : undefined
}
