import type { PodIdentity } from '../../api/networking/network-policies'
import type { Micros } from '../../sim/time'
import { type HttpResponse, type NetworkPayload, transportOf } from '../../userland/net/network'
import type { HopTrace } from './request-trace'

/** A request in transit through the cluster's network. One packet carries the entire request. */
export interface Packet {
  readonly source: string
  readonly ip: string
  readonly port: number
  /** The source that the server sees, if a pod sent the packet to its own loopback address. */
  readonly loopback?: string
  readonly payload: NetworkPayload
  /** How long the sender waits for a response. */
  readonly timeout: Micros
  /**
   * Whether DNAT has already rewritten the destination, in which case Service rules are not applied
   * again.
   */
  readonly translated: boolean
  /**
   * Set if the packet comes from the internet, and can therefore reach only exposed addresses.
   * `stray` means that no machine owns or advertises the address and the packet was sent to some
   * node, whose rules may match it as one of a Service's `externalIPs`.
   */
  readonly fromInternet?: 'routed' | 'stray'
  /**
   * Set if this node sends the packet on behalf of a machine outside the cluster, which tunneled
   * the request here.
   */
  readonly isFromTunnel?: true
  /**
   * The identity of the sending pod, which a network plugin's overlay carries to the destination
   * node.
   */
  readonly sender?: PodIdentity
  /**
   * The state of source NAT. `due`: the source must be replaced with this machine's address when
   * the packet leaves or is delivered. `done`: another machine has replaced it.
   */
  readonly masquerade?: 'due' | 'done'
  /** The trace in which hops are recorded. Undefined unless the request is traced. */
  readonly trace?: HopTrace
}

export type PacketReply =
  | {
      readonly type: 'answer'
      readonly response: HttpResponse
      /** The pod that responded, as `namespace/name`. Undefined if the machine itself responded. */
      readonly pod?: string
      readonly node: string
    }
  | { readonly type: 'failed'; readonly error: string }

/** Returns a payload's transport protocol as the Kubernetes API spells it. */
export const protocolNameOf = (payload: NetworkPayload): 'TCP' | 'UDP' | 'SCTP' =>
  names[transportOf(payload)]

const names = { tcp: 'TCP', udp: 'UDP', sctp: 'SCTP' } as const
