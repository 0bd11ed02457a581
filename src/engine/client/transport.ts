import type { Connection, ConnectionFrame } from './connection'
import type { ApiRequest, ApiResponse, WatchEvent } from './request'

export interface WatchSink<T = unknown> {
  /** Called when the server has accepted the watch. */
  onOpen?(): void
  onEvent(event: WatchEvent<T>): void
  /** Called with each chunk of a pod's log that is being followed. */
  onText?(text: string): void
  /**
   * Called once, after all events. A rejected watch has the server's response; a broken stream has
   * status 0.
   */
  onClose(end: ApiResponse): void
}

export interface WatchHandle {
  close(): void
}

/**
 * The interface through which the page, kubectl and Node.js code reach an API server. It is small
 * enough to implement for a real one, through `kubectl proxy`. `send` never rejects: a request
 * without a response has `status` 0.
 */
export interface Transport {
  send<T = unknown>(request: ApiRequest, signal?: AbortSignalLike): Promise<ApiResponse<T>>
  /** Opens a watch, or streams a pod's log with `follow=true`. */
  watch<T = unknown>(request: ApiRequest, sink: WatchSink<T>): WatchHandle
  /** Opens a connection with a POST to a pod's exec, attach or portforward subresource. */
  connect(request: ApiRequest, onFrame: (frame: ConnectionFrame) => void): Connection
}

/** The part of the host's AbortSignal that a transport needs. */
export interface AbortSignalLike {
  readonly aborted: boolean
  addEventListener(type: 'abort', listener: () => void): void
}
