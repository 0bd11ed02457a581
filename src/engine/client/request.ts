import type { Status } from '../api/generated/meta-v1'
import type { ActionId, ActionMark } from '../sim/actions'

/** One HTTP request to a Kubernetes API server, as plain data. */
export interface ApiRequest {
  /** The HTTP method. HEAD and OPTIONS occur only on proxy subresources. */
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE' | 'HEAD' | 'OPTIONS'
  /** The absolute path, without the query: `/api/v1/namespaces/default/pods/web`. */
  readonly path: string
  /** The decoded query parameters. `watch: 'true'` turns a GET of a collection into a watch. */
  readonly query?: { readonly [name: string]: string }
  /** The values of exec's `command` parameter, the only query parameter that can repeat. */
  readonly command?: readonly string[]
  /**
   * The body's content type; defaults to `application/json`. For a patch, this selects the patch
   * type.
   */
  readonly contentType?: string
  /** The Accept header. `application/json;as=Table;v=v1;g=meta.k8s.io` requests a Table. */
  readonly accept?: string
  /**
   * The request body: a frozen object passed by reference, or the raw string from a real HTTP
   * request. A proxy request has a binary string.
   */
  readonly body?: unknown
  /**
   * The error from decoding the body of a real HTTP request. The API server responds with a 400
   * that has this message.
   */
  readonly bodyFault?: string
  readonly userAgent?: string
  /**
   * The bearer token from the Authorization header. The API server uses it unless the client also
   * presented a valid certificate.
   */
  readonly token?: string
  /**
   * The certificate chain, in PEM, that a client outside the simulation presented over TLS. Empty if
   * it presented none. Undefined without TLS, where a request without a token is the admin's.
   */
  readonly clientCertificate?: string
  readonly impersonate?: Impersonation
  /** Set if a simulated program's HTTP request is for the proxy to a pod. Never stored. */
  readonly proxied?: {
    /** All of the request's headers, with names in lower case. */
    readonly headers: { readonly [name: string]: string }
    /** The query as it was sent, with its `?`. Empty if there is none. */
    readonly search: string
    /** The lab's `HopSink`, which the API server only passes on. */
    readonly trace?: object | undefined
  }
  /** Makes a read or a dry run from outside part of the run, because it calls a webhook. */
  readonly isInput?: true
  /** Set for a write of the page's own controls. */
  readonly action?: ActionMark
  /**
   * Set for an exec, an attach or a shell in which a program that isn't simulated counts as a success:
   * that of a pod's script, of a lesson's `Start`, or of a run of version 1.4 or earlier.
   */
  readonly guesses?: boolean | undefined
}

/** The `userAgent` of what the page does by itself. The cause record then names Kubarium, and not the user. */
export const ownUserAgent = 'kubarium-itself'

/** The `Impersonate-User`, `Impersonate-Group`, `Impersonate-Uid` and `Impersonate-Extra-*` headers. */
export interface Impersonation extends Omit<Identity, 'groups'> {
  readonly groups?: readonly string[]
}

/**
 * An API server's response. `status` is 0 if there was none; `body.message` then has the cause,
 * such as a refused connection, a reset or a timeout.
 */
export interface ApiResponse<T = unknown> {
  readonly status: number
  readonly body: T | Status
  readonly headers?: { readonly [name: string]: string }
  /** The action of a request with a mark, or of a program that has exited. */
  readonly action?: ActionId | undefined
}

/**
 * The user and groups that a client certificate or a token authenticates: the API server's
 * `user.Info`.
 */
export interface Identity {
  readonly user: string
  readonly groups: readonly string[]
  readonly uid?: string
  readonly extra?: { readonly [key: string]: readonly string[] }
}

export const anonymousUser: Identity = {
  user: 'system:anonymous',
  groups: ['system:unauthenticated'],
}

/** One event of a watch stream. An `ERROR` event carries a Status and ends the stream. */
export interface WatchEvent<T = unknown> {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR'
  readonly object: T
}

/**
 * A failed request, returned as a value instead of thrown. `code` is 0 if there was no response, in
 * which case the request may still have taken effect.
 */
export interface ApiError {
  readonly code: number
  /**
   * The machine-readable `metav1.StatusReason`, such as NotFound, Conflict, AlreadyExists, Expired
   * or Invalid.
   */
  readonly reason: string
  readonly message: string
  readonly status?: Status
}

export type Result<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: ApiError }
