import type { Micros } from '../../sim/time'
import { type HttpResponse, type NetworkPayload, transportOf } from '../../userland/net/network'
import type { PodIdentity } from './policies'
import type { Way } from './way'

/** A request on its way through the cluster's network. */
export interface Packet {
  readonly source: string
  readonly ip: string
  readonly port: number
  /** The source that the server sees, if a pod sent the packet to its own loopback address. */
  readonly loopback?: string
  readonly question: NetworkPayload
  /** How long the sender waits for an answer. */
  readonly patience: Micros
  /** The destination was rewritten already: no service rule applies twice. */
  readonly translated: boolean
  /**
   * From the internet: it reaches only what is exposed. `stray`: no machine has the address, and it
   * came to a node, which may know it as one of the `externalIPs` of a Service.
   */
  readonly foreign?: 'routed' | 'stray'
  /** By way of this machine, from a computer beside the cluster. */
  readonly isGuest?: true
  /** The pod that sent it, as a plugin's overlay tells the other end. */
  readonly sender?: PodIdentity
  /**
   * The sender's address gives way to a machine's: `due` when it leaves this machine or arrives, `done`
   * when another machine did it.
   */
  readonly masquerade?: 'due' | 'done'
  /** Of a request whose way somebody wants to see. */
  readonly way?: Way
}

export type Reply =
  | {
      readonly type: 'answer'
      readonly given: HttpResponse
      /** Missing: the machine itself. */
      readonly pod?: string
      readonly node: string
    }
  | { readonly type: 'failed'; readonly error: string }

/** The transport as API objects spell it. */
export const protocolNameOf = (question: NetworkPayload): 'TCP' | 'UDP' | 'SCTP' =>
  names[transportOf(question)]

const names = { tcp: 'TCP', udp: 'UDP', sctp: 'SCTP' } as const
