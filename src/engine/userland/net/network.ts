// The network as programs use it: HTTP requests and responses, other protocols' messages, and
// listening ports.

import type { Certificate } from '../../api/pki/certificate'

import type { HopSink } from '../../lab/traffic/hops'
import type { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { Bytes } from '../../std/bytes'
import type { TcpConnection } from './connection'
import type { RequestChain } from './request-chain'

export type { HopSink }

export const defaultTlsVersions: readonly string[] = ['TLSv1.2', 'TLSv1.3']

export interface HttpRequest {
  readonly method: string
  /** The request's path, including the query string. */
  readonly path: string
  /** The request headers, with names in lower case. */
  readonly headers: { readonly [name: string]: string }
  readonly body: Bytes
  /**
   * The TLS server name (SNI) if the request is sent over TLS. A server without TLS ignores the
   * field and responds normally.
   */
  readonly tls?: string
  /** The client's TLS certificate. The client has already checked that it has the key. */
  readonly clientCertificate?: Certificate | undefined
  /**
   * Whether the client accepts a server's certificate. A server calls this before it changes
   * anything, because a real client would end the handshake. Undefined accepts any certificate.
   */
  readonly acceptsServer?: ((certificate: Certificate) => boolean) | undefined
  /**
   * Negotiates the TLS version, and returns whether the client has one of the server's, such as
   * `TLSv1.3`. Undefined for a client that has `defaultTlsVersions`.
   */
  readonly negotiateTls?: ((versions: readonly string[]) => boolean) | undefined
  /**
   * Records the hops of a traced request. A proxy passes it on to the request that it forwards.
   * Without the field, the sender's `Network` uses that of the request that is being served. An
   * explicit undefined starts a new trace.
   */
  readonly trace?: HopSink | undefined
  /**
   * Counts forwarding hops, to stop proxy loops. The sender's `Network` sets it. A proxy that
   * forwards asynchronously, from a task, must copy it from the incoming request.
   */
  readonly chain?: RequestChain | undefined
  /** Set on a stand-in's call. A proxy doesn't forward it. */
  readonly call?: CallOptions | undefined
  /**
   * How long the client waits for the server to receive the request. The request's own timeout then
   * counts only for a server that has. Undefined if that timeout covers both.
   */
  readonly connectTimeout?: Micros | undefined
  /** The connection that the client keeps. Undefined if it opens one for this request alone. */
  readonly connection?: TcpConnection | undefined
}

/**
 * Marks a request whose real protocol is unknown. Any server that doesn't take it as HTTP only
 * accepts the connection, so a call never fails on a password or a schema.
 */
export interface CallOptions {
  readonly isOptional: boolean
  /** Whether a simulated server should handle it as HTTP. A stand-in always does. */
  readonly isHttp: boolean
  /** Whether it only opens its connection, which is neither a request nor traced. */
  readonly isConnectOnly?: boolean
  /** The host's address. Undefined if it must be resolved first. */
  readonly address: string | undefined
}

export interface HttpResponse {
  readonly status: number
  readonly headers?: { readonly [name: string]: string }
  readonly body: Bytes
  /**
   * The certificate that the server presented. Undefined if the server has no TLS, which makes a
   * TLS handshake fail.
   */
  readonly certificate?: Certificate
  /**
   * The TLS alert with which the server refused the client, such as `certificate required`. Undefined
   * if the handshake succeeded.
   */
  readonly tlsAlert?: string
  /** Returns whether a health check that passed would still pass, so that a probe needs no request. */
  readonly isStillHealthy?: (() => boolean) | undefined
  /** The CPU time that producing the response takes, in addition to the usual time of the image. */
  readonly cpuTime?: Micros
}

/** What a client gets if the server closes the connection first, with its last words if it has any. */
export const noResponse = (reason = ''): HttpResponse => ({ status: 0, body: reason })

/** curl's wording for `noResponse`. */
export const closedError = 'Empty reply from server'

/** The reason why a network request got no response. */
export type NetworkError =
  | 'refused'
  | 'timeout'
  | 'reset'
  | 'unreachable'
  /** The host name does not exist (`EAI_NONAME`). */
  | 'name'
  /** Name resolution failed temporarily, and a retry may succeed (`EAI_AGAIN`). */
  | 'again'

export type NetworkResult<T> =
  | { readonly ok: true; readonly value: T }
  | {
      readonly ok: false
      readonly fault: NetworkError
      /** Set if the server closed the connection: its last message, which may be empty. */
      readonly reason?: string
      /** Whether the server had received the request when it timed out. */
      readonly wasReceived?: boolean
    }

/**
 * A client's message in a protocol other than HTTP, such as a `redis` command or a `mysql`
 * statement.
 */
export interface ProtocolMessage {
  /**
   * The message's protocol. Besides application protocols, there are `text` for lines as `nc` sends
   * them, `udp` for one datagram, `sctp` for one message, and `dns` for a DNS packet over TCP.
   */
  readonly protocol: string
  /** Identifies the connection: all messages sent over one connection have the same value. */
  readonly session: string
  /** Set if the server should learn when the session ends. Its `id` is then the `session`. */
  readonly connection?: TcpConnection | undefined
  readonly text: string
  /** The trace of a received message. Undefined if it is not traced. */
  readonly trace?: HopSink
  /** Counts forwarding hops, to stop proxy loops. The sender's `Network` sets it. */
  readonly chain?: RequestChain | undefined
}

/** A transport protocol. Each has its own space of port numbers. */
export type IpProtocol = 'tcp' | 'udp' | 'sctp'

export const transportOf = ({ protocolMessage }: NetworkPayload): IpProtocol =>
  protocolMessage?.protocol === 'udp' || protocolMessage?.protocol === 'sctp'
    ? protocolMessage.protocol
    : 'tcp'

export const connectionOf = ({
  http,
  protocolMessage,
}: NetworkPayload): TcpConnection | undefined => (http ?? protocolMessage)?.connection

/**
 * The handlers of a listening port. The connection is closed if a request has no matching handler.
 */
export interface PortService {
  readonly name: string
  /**
   * The transport protocol, TCP by default. Services with different protocols can share a port
   * number.
   */
  readonly protocol?: IpProtocol
  /** Whether the port is bound to 127.0.0.1, so that packets to the pod's address are refused. */
  readonly isLoopbackOnly?: boolean
  /** Whether the port is only guessed, so that another program of the pod may take it. */
  readonly isPreemptible?: boolean
  /** Whether the server makes a stand-in's calls for each request. */
  readonly isStandIn?: boolean
  /** All paths that the real program serves. Undefined unless its source shows them. */
  readonly routes?: readonly string[] | undefined
  /** The HTTP requests after which the server closes a kept connection. Undefined for no limit. */
  readonly connectionRequestsMax?: number
  /** Returns how long the server keeps a dead client's connection. Undefined for Linux's default. */
  readonly keepaliveTimeout?: () => Micros
  /**
   * Counts a stand-in's call against the server's limit on connections. Returns the server's
   * message if it refuses. `connection` is undefined if the caller doesn't keep it.
   */
  admit?(connection: TcpConnection | undefined, from: string): string | undefined
  http?(request: HttpRequest, from: string): Future<HttpResponse> | HttpResponse
  /** Handles a message of a protocol other than HTTP, and returns the reply. */
  onMessage?(protocolMessage: ProtocolMessage, from: string): Future<string> | string
}

/**
 * The data sent over a connection: an HTTP request (`http`), a message of another protocol
 * (`protocolMessage`), or neither for a bare connection attempt.
 */
export interface NetworkPayload {
  readonly http?: HttpRequest
  readonly protocolMessage?: ProtocolMessage
  /** Undefined if the request is not traced. */
  readonly trace?: HopSink | undefined
}

/** Returns a payload as its server receives it, with the trace in the request or message. */
export function withTrace(
  { http, protocolMessage }: NetworkPayload,
  trace: HopSink,
): NetworkPayload {
  if (http) return { http: { ...http, trace } }
  return protocolMessage ? { protocolMessage: { ...protocolMessage, trace } } : {}
}

/**
 * Returns the trace for a request that kubectl relays through the API server. As a leg to
 * `localhost`, it names its pod, but isn't counted or drawn as traffic between the two.
 */
export const relayedTrace = ({ trace }: HttpRequest): HopSink | undefined =>
  trace?.next().open('localhost', 'forward')

/** The parts of a request that its bytes don't hold: the TLS handshake and the trace. */
export type RequestSideband = Pick<
  HttpRequest,
  'tls' | 'clientCertificate' | 'acceptsServer' | 'negotiateTls' | 'trace'
>
export type ResponseSideband = Pick<HttpResponse, 'certificate' | 'tlsAlert'>

export interface DialOptions {
  /** Set if no request will follow, so that the lab doesn't count a failure as a failed request. */
  readonly isCheck?: true
}

export interface ResolveOptions extends DialOptions {
  /** The servers to query for the name as it is, without `/etc/hosts` and the search list. */
  readonly nameServers?: readonly string[]
  /** The trace of the request that a proxy will forward to the address. */
  readonly trace?: HopSink | undefined
}

/** A failed call that only its program knows of. The fields are those of the lab's `FailedCall`. */
export interface UnseenFailure {
  readonly host: string
  readonly port: number | undefined
  readonly isDatabase?: boolean
  readonly isSocket?: boolean
  readonly error?: NetworkError
  readonly status?: number
  readonly refusal?: string | undefined
}

export interface Socket {
  readonly protocol: IpProtocol
  readonly address: string
  readonly port: number
  /** The listening process, or 0 for a daemon that is not in the process table. */
  readonly pid: number
  /** The name of the listening daemon, if `pid` is 0. */
  readonly daemon?: string
}

export const defaultDevice = 'eth0'

/** The network of a pod or a machine, as its processes use it. */
export interface SocketNetwork {
  /** The primary IP address of the pod or machine. */
  readonly address: string
  /** The additional IPv6 address of the pod or machine. Undefined if it has none. */
  readonly address6?: string | undefined
  /** The name of the device that has these addresses. Undefined for `defaultDevice`. */
  readonly device?: string | undefined
  /**
   * Resolves a host name to at least one address: from `/etc/hosts`, or else through the name
   * servers and search list of `/etc/resolv.conf`.
   */
  resolve(
    name: string,
    timeout: Micros,
    options?: ResolveOptions,
  ): Future<NetworkResult<readonly string[]>>
  /** Returns how many nodes forward a packet to an address. Each lowers its TTL by one. */
  routersTo?(address: string): number
  /** Checks whether a port accepts connections. `host` is a name or an address. */
  connect(
    host: string,
    port: number,
    timeout: Micros,
    options?: DialOptions,
  ): Future<NetworkResult<undefined>>
  http(
    host: string,
    port: number,
    request: HttpRequest,
    timeout: Micros,
  ): Future<NetworkResult<HttpResponse>>
  /** Sends a message of a protocol other than HTTP, and resolves with the reply. */
  sendMessage(
    host: string,
    port: number,
    protocolMessage: ProtocolMessage,
    timeout: Micros,
  ): Future<NetworkResult<string>>
  /** Records for the diagnosis that a call has failed in a way that the network can't see. */
  noteFailedCall?(call: UnseenFailure): void
  /** Returns a new connection for a process to keep. Its first request connects it. */
  openConnection(pid: number): TcpConnection
  /** Closes the kept connections of a server's clients, and resolves when it owes no response. */
  drain(pid: number): Future<void>
  /** Starts listening on a port. Returns false if the port is already in use. */
  listen(port: number, pid: number, service: PortService): boolean
  close(port: number, protocol?: IpProtocol): void
  readonly sockets: readonly Socket[]
}

/** glibc's message for each error, from `strerror` or `gai_strerror`. */
export const networkErrorMessages: { readonly [error in NetworkError]: string } = {
  refused: 'Connection refused',
  reset: 'Connection reset by peer',
  unreachable: 'No route to host',
  timeout: 'Connection timed out',
  name: 'Name or service not known',
  again: 'Temporary failure in name resolution',
}

/** Returns a response's header by its name in lower case. Undefined if it is absent. */
export function headerOf({ headers = {} }: HttpResponse, name: string): string | undefined {
  return Object.entries(headers).find(([other]) => other.toLowerCase() === name)?.[1]
}
