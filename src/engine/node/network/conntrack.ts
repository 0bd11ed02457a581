import { type Micros, minutes, seconds } from '../../sim/time'
import type { TcpConnection } from '../../userland/net/connection'
import { connectionOf, type NetworkPayload, transportOf } from '../../userland/net/network'
import type { Packet } from './packet'

interface Entry<Flow> {
  readonly flow: Flow
  readonly lastSeenAt: Micros
}

/** The longest time between a client's `connect` and the request that it sends right after it. */
const firstMessageTimeout = seconds(1)
const idleTimeout = minutes(15)
const entriesMax = 4096

const isConnectOnly = ({ http, protocolMessage }: NetworkPayload): boolean =>
  http === undefined && protocolMessage === undefined

/**
 * A connection tracking table, like the Linux kernel's conntrack. One simulated TCP connection can
 * carry several messages. All of them reach the backend that was chosen for the first, even if that
 * backend no longer gets new connections.
 */
export class Conntrack<Flow> {
  readonly #entries = new Map<string, Entry<Flow>>()
  /** The flows of kept connections, which last until the connection closes. */
  readonly #kept = new WeakMap<TcpConnection, Flow>()

  /**
   * Returns the flow that a packet belongs to. Undefined if the packet starts a new connection, or
   * if its flow has expired.
   */
  find(packet: Packet, now: Micros): Flow | undefined {
    const { payload } = packet
    const connection = connectionOf(payload)
    const kept = connection && this.#kept.get(connection)
    if (kept) return kept
    if (this.#entries.size === 0 || isConnectOnly(payload)) return undefined
    if (transportOf(payload) !== 'tcp') return undefined
    const open = this.#entries.get(sessionKeyOf(packet) ?? '')
    if (open) return now - open.lastSeenAt < idleTimeout ? open.flow : undefined
    const connected = this.#entries.get(connectKeyOf(packet))
    // `nc` and `telnet` connect first, and then wait for the user to type a line.
    const timeout = payload.protocolMessage?.protocol === 'text' ? idleTimeout : firstMessageTimeout
    if (!connected || now - connected.lastSeenAt >= timeout) return undefined
    this.#entries.delete(connectKeyOf(packet))
    return connected.flow
  }

  track(packet: Packet, now: Micros, flow: Flow): void {
    const connection = connectionOf(packet.payload)
    if (connection) this.#kept.set(connection, flow)
    const key = keyOf(packet)
    if (key === undefined || connection) return
    this.#entries.delete(key)
    if (this.#entries.size >= entriesMax) {
      this.#entries.delete(this.#entries.keys().next().value ?? '')
    }
    this.#entries.set(key, { flow, lastSeenAt: now })
  }

  /** Removes the entry of a failed connection, so that the client's next message opens a new one. */
  delete(packet: Packet): void {
    if (this.#entries.size > 0) this.#entries.delete(keyOf(packet) ?? '')
  }
}

const keyOf = (packet: Packet): string | undefined =>
  isConnectOnly(packet.payload) ? connectKeyOf(packet) : sessionKeyOf(packet)

const connectKeyOf = ({ source, ip, port }: Packet): string => `${source} ${ip}:${port}`

/**
 * Returns the key of a message in a TCP session. Undefined for messages that are each a separate
 * connection, such as HTTP requests and UDP datagrams.
 */
function sessionKeyOf(packet: Packet): string | undefined {
  const { payload } = packet
  const session = payload.protocolMessage?.session
  return session && transportOf(payload) === 'tcp'
    ? `${connectKeyOf(packet)} ${session}`
    : undefined
}
