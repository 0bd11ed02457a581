import type { ApiRequest, ApiResponse, Identity, WatchEvent } from './request'

/**
 * A request as it reaches an API server inside the simulation, with the identity of the client's
 * TLS certificate.
 */
export interface WireRequest {
  readonly request: ApiRequest
  readonly identity: Identity
  /** The client's name and machine, for the cause record only. */
  readonly sender?: { readonly actor: string; readonly machine: string }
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

export const apiServerPort = 6443
