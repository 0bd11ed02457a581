// The source, target and outcome of a request that a machine's datapath sends.
import type { Micros } from '../../sim/time'
import type { HttpResponse, NetworkPayload } from '../../userland/net/network'
import type { RequestTrace } from './request-trace'

/**
 * The result of one simulated request. If there was no response, `status` is 0 and `error` has the
 * reason in curl's wording.
 */
export interface HttpOutcome {
  readonly status: number
  readonly headers?: HttpResponse['headers']
  readonly certificate?: HttpResponse['certificate']
  readonly tlsAlert?: HttpResponse['tlsAlert']
  /** The response body, with one character per byte. */
  readonly body: string
  /** The pod that responded, as `namespace/name`. */
  readonly pod?: string
  readonly node?: string
  readonly error?: string
  readonly latencyMicros: Micros
}

/**
 * The sender of a request: a pod (by its address), the machine itself, or a client on the internet.
 */
export type HttpSource = { readonly ip: string } | 'node' | 'internet'

/** A request's payload, timeout and optional trace. */
export interface OutgoingRequest {
  readonly payload: NetworkPayload
  readonly timeout: Micros
  readonly trace?: RequestTrace
}
