import type { Witness } from '../../lab/hops'
import type { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { Bytes } from '../files/bytes'
import type { RequestChain } from './request-chain'

export interface HttpRequest {
  readonly method: string
  /** With its query. */
  readonly path: string
  /** Names in lower case. */
  readonly headers: { readonly [name: string]: string }
  readonly body: Bytes
  /** It comes over TLS, for this server name. A server without TLS answers as if it did not. */
  readonly tls?: string
  /** Of a request whose way somebody wants to see: a proxy hands it on. */
  readonly way?: Witness
  /** Set by the sender's network. A proxy that forwards from a task copies it from the incoming request. */
  readonly chain?: RequestChain | undefined
}

export interface HttpAnswer {
  readonly status: number
  readonly headers?: { readonly [name: string]: string }
  readonly body: Bytes
  /** What the server showed over TLS. Missing: it has no TLS, and the handshake failed. */
  readonly certificate?: Certificate
}

export interface Certificate {
  /** `CN = kubernetes`. */
  readonly subject: string
  readonly issuer: string
  /** Names and addresses that it is good for; a name may begin with `*.`. */
  readonly names: readonly string[]
  /** Its authority's certificate, as a client names it with `--cacert`. Missing: all know it. */
  readonly authority?: string
}

/** Why nobody answered. */
export type NetworkFault =
  | 'refused'
  | 'timeout'
  | 'reset'
  | 'unreachable'
  /** There is no such name. */
  | 'name'
  /** No name server could tell: a later question may have an answer. */
  | 'again'

export type Outcome<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly fault: NetworkFault }

/** What a server says to one line or statement of a client of its own: `redis`, `mysql`. */
export interface Talk {
  /**
   * `text`: lines as `nc` sends them; `udp`: one packet; `sctp`: one message; `dns`: a packet for a name
   * server over a connection.
   */
  readonly protocol: string
  /** One for all that is said over a connection. */
  readonly session: string
  readonly text: string
  /** Set by the sender's network. */
  readonly chain?: RequestChain | undefined
}

/** What a port is of: the same number may be taken once for each. */
export type Transport = 'tcp' | 'udp' | 'sctp'

export const transportOf = ({ talk }: Question): Transport =>
  talk?.protocol === 'udp' || talk?.protocol === 'sctp' ? talk.protocol : 'tcp'

/** What listens at a port. A question that it does not understand is answered by closing. */
export interface PortService {
  readonly name: string
  /** Missing: TCP. Both may be taken at the same port. */
  readonly protocol?: Transport
  http?(request: HttpRequest, from: string): Future<HttpAnswer> | HttpAnswer
  talk?(talk: Talk, from: string): Future<string> | string
}

/** What goes over a connection: a request, something in another language, or just the connection. */
export interface Question {
  readonly http?: HttpRequest
  readonly talk?: Talk
}

export interface Socket {
  readonly protocol: Transport
  readonly address: string
  readonly port: number
  /** 0: of a service beyond the shell's processes. */
  readonly pid: number
  /** The name of such a service. */
  readonly daemon?: string
}

/** The network of a pod or a machine, as its processes see it. */
export interface Network {
  /** Its own address. */
  readonly address: string
  /** Its address of IPv6, where it has one beside. */
  readonly address6?: string | undefined
  /**
   * Addresses of a name, one at least: from `/etc/hosts`, or else from the name servers of
   * `/etc/resolv.conf`, with its search list.
   */
  resolve(name: string, timeout: Micros): Future<Outcome<readonly string[]>>
  /** Whether something accepts connections there. `host` is a name or an address. */
  connect(host: string, port: number, timeout: Micros): Future<Outcome<undefined>>
  http(
    host: string,
    port: number,
    request: HttpRequest,
    timeout: Micros,
  ): Future<Outcome<HttpAnswer>>
  talk(host: string, port: number, talk: Talk, timeout: Micros): Future<Outcome<string>>
  /** False when the port is taken. */
  listen(port: number, pid: number, service: PortService): boolean
  close(port: number, protocol?: Transport): void
  readonly sockets: readonly Socket[]
}
