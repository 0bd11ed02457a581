import { networkFailureStatus } from '../../client/result'
import { streamKind, type WireRequest } from '../../client/wire'
import type { CallFailure, Peer, Service, StreamEnd } from '../../sim/network'
import type { ProcessEnv } from '../../sim/process'
import { type Micros, seconds } from '../../sim/time'

/** The timeout of a request forwarded to a backend. */
const callTimeout: Micros = seconds(300)

/** Selects the backend for each client connection. */
export interface Routes<B> {
  /** Returns a healthy backend other than `excluded`, or undefined if there is none. */
  choose(peer: Peer, not: B | undefined): B | undefined
  /** Called when a backend has refused a client's stream. */
  leave(peer: Peer, backend: B): void
}

/**
 * Proxies requests and streams to backends. A refused request or stream is retried once on another
 * backend; a GET is also retried after any other connection failure except a timeout.
 */
export class Forwarder<B extends { readonly address: string }> implements Service {
  readonly #env: ProcessEnv
  readonly #port: number
  readonly #routes: Routes<B>
  /** For each backend, the callbacks that abort its in-flight requests and streams. */
  readonly #breakers = new Map<B, Set<() => void>>()

  constructor(env: ProcessEnv, port: number, routes: Routes<B>) {
    this.#env = env
    this.#port = port
    this.#routes = routes
  }

  connections(backend: B): number {
    return this.#breakers.get(backend)?.size ?? 0
  }

  breakOff(backend: B): void {
    const breakers = this.#breakers.get(backend)
    if (!breakers) return
    for (const stop of [...breakers]) stop()
    breakers.clear()
  }

  onCall(request: unknown, reply: (response: unknown) => void, peer: Peer): void {
    this.#forward(request as WireRequest, reply, peer, undefined)
  }

  onStream(request: unknown, stream: StreamEnd, peer: Peer): void {
    this.#stream(request as WireRequest, stream, peer, undefined)
  }

  #forward(
    request: WireRequest,
    reply: (response: unknown) => void,
    peer: Peer,
    not: B | undefined,
  ): void {
    const backend = this.#routes.choose(peer, not)
    const fail = (failure: CallFailure) => reply(this.#failure(request, failure))
    if (!backend) {
      fail('refused')
      return
    }
    let over = false
    const breakers = this.#breakersOf(backend)
    const broken = (failure: CallFailure) => {
      if (over) return
      over = true
      breakers.delete(onBreak)
      const safe = failure === 'refused' || request.request.method === 'GET'
      if (!not && safe && failure !== 'timeout') this.#forward(request, reply, peer, backend)
      else fail(failure)
    }
    const onBreak = () => broken('reset')
    breakers.add(onBreak)
    const call = this.#env.network.call(backend.address, request, callTimeout, 'api.request')
    call.onDone((answer) => {
      if (!answer.ok) broken(answer.error)
      else if (!over) {
        over = true
        breakers.delete(onBreak)
        reply(answer.value)
      }
    })
  }

  /**
   * Builds the response that a client gets for a failed connection: status 0, with Go's error
   * message.
   */
  #failure(request: WireRequest, failure: CallFailure): object {
    const address = `${this.#env.self.machine}:${this.#port}`
    return { status: 0, body: networkFailureStatus(request.request, address, failure) }
  }

  #stream(request: WireRequest, client: StreamEnd, peer: Peer, not: B | undefined): void {
    const backend = this.#routes.choose(peer, not)
    if (!backend) {
      client.close()
      return
    }
    const server = this.#env.network.stream(backend.address, request, streamKind(request))
    const breakers = this.#breakersOf(backend)
    let answered = false
    const stop = () => {
      server.close()
      client.close()
    }
    breakers.add(stop)
    server.onMessage = (message) => {
      answered = true
      client.send(message)
    }
    server.onClose = (reason) => {
      breakers.delete(stop)
      if (reason === 'refused' && !answered && !not) {
        this.#routes.leave(peer, backend)
        this.#stream(request, client, peer, backend)
      } else client.close()
    }
    client.onMessage = (message) => server.send(message)
    client.onClose = () => {
      breakers.delete(stop)
      server.close()
    }
  }

  #breakersOf(backend: B): Set<() => void> {
    let breakers = this.#breakers.get(backend)
    if (!breakers) {
      breakers = new Set()
      this.#breakers.set(backend, breakers)
    }
    return breakers
  }
}
