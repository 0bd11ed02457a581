// The source and content of a request that a machine's datapath sends.
import type { Micros } from '../../sim/time'
import type { NetworkPayload } from '../../userland/net/network'
import type { HopTrace } from './request-trace'

/**
 * The sender of a request: a pod (by its address), the machine itself, or a client on the internet.
 */
export type HttpSource = { readonly ip: string } | 'node' | 'internet'

/** A request's payload, timeout and optional trace. */
export interface OutgoingRequest {
  readonly payload: NetworkPayload
  readonly timeout: Micros
  readonly trace?: HopTrace
}
