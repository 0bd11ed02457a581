// What the container runtime and the node's datapath exchange about a pod.
import type { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { HttpResponse, IpProtocol, NetworkPayload } from './network'

/**
 * A pod's name resolution settings: the contents of its `/etc/resolv.conf`, and its `hostAliases`.
 */
export interface PodNames {
  readonly resolvConf: string
  aliases(): string
}

/** The pod behind an IP address, which receives the packets for that address. */
export interface PodPort {
  readonly namespace: string
  readonly name: string
  /** The pod's labels at the time when it started. */
  readonly labels?: { readonly [name: string]: string }
  listens(port: number, protocol: IpProtocol, onPodAddress?: boolean): boolean
  /** Called after a connection to a closed port, for the gap record. */
  noteRefusal?(port: number): void
  /**
   * Delivers a payload to the server on a port. Undefined if the server accepts the connection but
   * doesn't understand the protocol.
   */
  handle(
    port: number,
    payload: NetworkPayload,
    from: string,
  ): Future<HttpResponse> | HttpResponse | undefined
  readonly names?: PodNames
}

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
  /** Whether the server had received the request when it timed out. */
  readonly wasReceived?: boolean
  readonly latencyMicros: Micros
}
