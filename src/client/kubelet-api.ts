/** The port of the kubelet's API. */
export const kubeletPort = 10_250

/**
 * A request from the API server to a kubelet. It is a single call, or a stream when following a
 * log. A POST opens a connection to a program, with the messages of `connection.ts`.
 */
export interface KubeletRequest {
  readonly method: 'GET' | 'POST'
  /**
   * The kubelet API path: `/containerLogs/<namespace>/<pod>/<container>`, `/exec/…` or
   * `/portForward/<namespace>/<pod>`.
   */
  readonly path: string
  readonly query: { readonly [name: string]: string }
  /** The command and arguments of an exec request. */
  readonly command?: readonly string[]
}

export interface KubeletResponse {
  readonly status: number
  readonly body: string
}

/** A frame that the kubelet sends on a log stream. `end` is the last frame. */
export type KubeletFrame =
  | { readonly type: 'text'; readonly text: string }
  | ({ readonly type: 'end' } & KubeletResponse)
