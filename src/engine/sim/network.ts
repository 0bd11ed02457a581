import type { HeartbeatExchange, QuiescedHeartbeat } from './quiescence'
import type { Future } from './task'
import type { Micros } from './time'

/** The machine and process at the other end of a message or stream. */
export interface Peer {
  readonly machine: string
  readonly process: string
  readonly ip: string
}

/** `dropped` is a timeout while connecting, because of `Network.filter`. */
export type CallFailure = 'refused' | 'reset' | 'timeout' | 'no route' | 'dropped'

export type CallResult =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly error: CallFailure }

/** One end of an ordered, reliable stream of messages. No message arrives after `onClose`. */
export interface StreamEnd {
  readonly peer: Peer
  readonly open: boolean
  send(message: unknown): void
  /** Closes the stream and notifies the other end. This end's `onClose` is not called. */
  close(): void
  onMessage: ((message: unknown) => void) | undefined
  /**
   * Called when the stream ends. The reason is `closed` if the peer closed it, `reset` if the
   * peer's process died, and `timeout` if the peer stopped responding to pings.
   */
  onClose: ((reason: 'closed' | CallFailure) => void) | undefined
}

export interface Service {
  onDatagram?(message: unknown, peer: Peer): void
  /**
   * Handles a call. The server calls `reply` once, now or later. If the server dies before it
   * replies, the call is reset.
   */
  onCall?(request: unknown, reply: (response: unknown) => void, peer: Peer): void
  onStream?(request: unknown, stream: StreamEnd, peer: Peer): void
  /**
   * Decides whether a sender may stop sending the periodic `message` and treat it as delivered
   * (quiescence). That is allowed if every copy would get the response that the sender expects.
   * Returns the callback for the end of quiescence, or undefined if the message must really be
   * sent. Must not process the message itself.
   */
  onQuiesce?(message: unknown, heartbeat: QuiescedHeartbeat): (() => void) | undefined
}

/**
 * A process's interface to the network. An address is `host:port`, where the host is a machine's
 * name, its IP or `localhost`. Messages are frozen data, passed by reference, and a link never
 * reorders them. A cut link or a dead machine produces no error, so only timeouts detect them.
 */
export interface Network {
  /**
   * Decides whether a new call or stream may leave the process. One that may not fails with
   * `dropped` after its timeout, or after 30 s (K31). Undefined allows all.
   */
  filter?: (ip: string, port: number) => boolean
  listen(port: number, service: Service): void
  unlisten(port: number): void
  /** Every port on this machine that a process listens on. */
  readonly listening: readonly { readonly port: number; readonly process: string }[]
  /** Sends a datagram once. It is lost if the link is cut or drops it. */
  send(to: string, message: unknown, kind?: string): void
  /**
   * Quiesces a periodic datagram, so that both ends treat it as delivered without it being sent
   * (K22). Undefined if the link is unhealthy or the receiver declines.
   */
  quiesce(
    to: string,
    exchange: HeartbeatExchange,
    onUnquiesce: () => void,
  ): QuiescedHeartbeat | undefined
  /**
   * Sends a request and resolves with its response. Lost messages are retransmitted until
   * `timeout`.
   */
  call(to: string, request: unknown, timeout: Micros, kind?: string): Future<CallResult>
  stream(to: string, request: unknown, kind?: string): StreamEnd
}

/** A fault that is injected into a one-way link. */
export interface LinkFault {
  readonly cut?: boolean
  /** Latency added to every message on the link. */
  readonly extraLatencyMicros?: Micros
  readonly lossPermille?: number
}
