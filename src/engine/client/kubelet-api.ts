import type { NodeStats } from '../api/kubelet-stats'
import type { Certificate } from '../api/pki/certificate'
import type { Jwt } from '../api/pki/jwt'

/** The port of the kubelet's API. */
export const kubeletPort = 10_250

/**
 * A request from the API server to a kubelet. It is a single call, or a stream when following a
 * log. A POST opens a connection to a program, with the messages of `connection.ts`.
 */
export interface KubeletRequest {
  readonly method: string
  /**
   * The kubelet API path: `/containerLogs/<namespace>/<pod>/<container>`, `/exec/…` or
   * `/portForward/<namespace>/<pod>`.
   */
  readonly path: string
  readonly query: { readonly [name: string]: string }
  /** The command and arguments of an exec request. */
  readonly command?: readonly string[]
  /** As in `ApiRequest`. */
  readonly guesses?: boolean | undefined
  /** The client's certificate. Undefined if it presented none. */
  readonly certificate?: Certificate | undefined
  /** The client's bearer token. Undefined if it sent none. */
  readonly token?: string | Jwt | undefined
  /** Whether `/metrics/resource` responds with `stats` instead of Prometheus text. */
  readonly acceptsStats?: boolean
}

export interface KubeletResponse {
  readonly status: number
  readonly body: string
  /** The body's media type. Undefined for plain text. */
  readonly contentType?: string
  /** The usage in place of a body. Undefined unless the request has `acceptsStats`. */
  readonly stats?: NodeStats
}

/** What a client receives in place of a response if the kubelet has no serving certificate. */
export const handshakeFailure = { status: 0, body: 'remote error: tls: internal error' }

/** A frame that the kubelet sends on a log stream. `end` is the last frame. */
export type KubeletFrame =
  { readonly type: 'text'; readonly text: string } | ({ readonly type: 'end' } & KubeletResponse)
