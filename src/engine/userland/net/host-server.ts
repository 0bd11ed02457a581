import type { Future } from '../../sim/task'
import type { HttpRequest, HttpResponse } from './network'

/** An HTTP server of a systemd unit, such as the kubelet, on a TCP port of its machine. */
export interface HostServer {
  /** Whether the server listens only on 127.0.0.1. */
  readonly isLoopbackOnly?: boolean
  /** Whether the server listens only on the address of its machine or pod. */
  readonly refusesLoopback?: boolean
  /** `from` is the client's IP address. */
  handle(request: HttpRequest, from: string): Future<HttpResponse> | HttpResponse
}

/** The name under which a process provides the `HostServer` of a port to its machine. */
export const hostServerName = (port: number): string => `tcp:${port}`

/** A pod's HTTP server in the read-only loop, where it answers the user's reads without changing the run. */
export interface ReadOnlyServer {
  handle(request: HttpRequest): Future<HttpResponse>
}

/** The name under which a pod's program provides a `ReadOnlyServer` to its machine. */
export const readOnlyServerName = (ip: string, port: number): string => `read-only:${ip}:${port}`
