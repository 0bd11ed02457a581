import { requestInfo } from '../api/machinery/request-info'
import type { Certificate } from '../api/pki/certificate'
import type { Jwt } from '../api/pki/jwt'
import type { StepActor } from '../sim/causes'
import type { ApiRequest, ApiResponse, Identity, WatchEvent } from './request'

/** A request as it reaches an API server inside the simulation, with its TLS handshake. */
export interface WireRequest {
  readonly request: ApiRequest
  /**
   * The user of a client whose credentials are not simulated, and never expire. Ignored if the
   * request has a certificate or a token.
   */
  readonly identity: Identity
  /** The client's certificate. The client has already checked that it has the key. */
  readonly certificate?: Certificate | undefined
  /** The client's bearer token, for a request that has none of its own. */
  readonly token?: string | Jwt | undefined
  /** Undefined if the client doesn't verify the server's certificate. */
  readonly trust?: ServerTrust | undefined
  /** The client's wall clock, by which it verifies the server's certificate. */
  readonly sentAt?: number | undefined
  /** The client's name and machine, for the cause record only. `machine` is empty if unknown. */
  readonly sender?: StepActor
}

/**
 * What a client requires of the server's certificate. The API server runs the check for the client
 * before it handles a request, which saves the handshake's round trip.
 */
export interface ServerTrust {
  readonly roots: readonly Certificate[]
  /** The DNS name or IP address that the certificate must be valid for. */
  readonly host: string
}

/**
 * A frame that an API server sends on a stream. The last frame is `end`, unless the stream breaks.
 */
export type WatchFrame =
  /**
   * Signals that the API server accepted the stream. The server skips this frame if it has data to
   * send immediately.
   */
  | { readonly type: 'open' }
  | { readonly type: 'events'; readonly events: readonly WatchEvent[] }
  /** A chunk of a pod's log that is being followed. Watches never send this frame. */
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'end'; readonly response: ApiResponse }

/**
 * The message kind of a stream to an API server: `api.watch` for a GET, which is read-only, and
 * `api.connect` otherwise.
 */
export const streamKind = ({ request }: WireRequest): 'api.watch' | 'api.connect' =>
  request.method === 'GET' ? 'api.watch' : 'api.connect'

const groupsWithExpressions = /(admissionregistration|apiextensions|resource)\.k8s\.io/

/** Whether a request may write a CEL expression. The add-ons that kubeadm installs have none. */
export function mayWriteExpression({ request: { method, path }, sender }: WireRequest): boolean {
  if (method === 'GET' || method === 'DELETE') return false
  // Parsing every write's path would be slower, and only an escaped one needs it.
  const text = path.includes('%') ? requestInfo(method, path, {}).group : path
  return groupsWithExpressions.test(text) && sender?.actor !== 'kubeadm'
}

export const apiServerPort = 6443
