import { networkFailureStatus } from '../../client/result'
import { streamKind, type WireRequest } from '../../client/wire'
import type { CallFailure, Peer, Service, StreamEnd } from '../../sim/network'
import type { ProcessEnv } from '../../sim/process'
import { type Micros, seconds } from '../../sim/time'

/** The timeout of a request forwarded to a backend. */
const callTimeout: Micros = seconds(300)

/** Selects the backend for each client connection. */
export interface BackendSelector<B> {
  /** Returns a healthy backend other than `excluded`, or undefined if there is none. */
  choose(peer: Peer, excluded: B | undefined): B | undefined
  /** Called when a backend has refused a client's stream. */
  onRefused(peer: Peer, backend: B): void
}

/**
 * Proxies requests and streams to backends. A refused request or stream is retried once on another
 * backend; a GET is also retried after any other connection failure except a timeout.
 */
export class Forwarder<B extends { readonly address: string }> implements Service {
  readonly #env: ProcessEnv
  readonly #port: number
  readonly #selector: BackendSelector<B>
  /** For each backend, the callbacks that abort its in-flight requests and streams. */
  readonly #abortCallbacks = new Map<B, Set<() => void>>()

  constructor(env: ProcessEnv, port: number, selector: BackendSelector<B>) {
    this.#env = env
    this.#port = port
    this.#selector = selector
  }

  connections(backend: B): number {
    return this.#abortCallbacks.get(backend)?.size ?? 0
  }

  resetConnections(backend: B): void {
    const aborts = this.#abortCallbacks.get(backend)
    if (!aborts) return
    for (const stop of [...aborts]) stop()
    aborts.clear()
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
    excluded: B | undefined,
  ): void {
    const backend = this.#selector.choose(peer, excluded)
    const fail = (failure: CallFailure) => reply(this.#failure(request, failure))
    if (!backend) {
      fail('refused')
      return
    }
    let isDone = false
    const aborts = this.#abortCallbacksOf(backend)
    const onFailure = (failure: CallFailure) => {
      if (isDone) return
      isDone = true
      aborts.delete(abort)
      const isRetryable = failure === 'refused' || request.request.method === 'GET'
      if (!excluded && isRetryable && failure !== 'timeout')
        this.#forward(request, reply, peer, backend)
      else fail(failure)
    }
    const abort = () => onFailure('reset')
    aborts.add(abort)
    const call = this.#env.network.call(backend.address, request, callTimeout, 'api.request')
    call.onDone((result) => {
      if (!result.ok) onFailure(result.error)
      else if (!isDone) {
        isDone = true
        aborts.delete(abort)
        reply(result.value)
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

  #stream(request: WireRequest, client: StreamEnd, peer: Peer, excluded: B | undefined): void {
    const backend = this.#selector.choose(peer, excluded)
    if (!backend) {
      client.close()
      return
    }
    const server = this.#env.network.stream(backend.address, request, streamKind(request))
    const aborts = this.#abortCallbacksOf(backend)
    let hasResponded = false
    const stop = () => {
      server.close()
      client.close()
    }
    aborts.add(stop)
    server.onMessage = (message) => {
      hasResponded = true
      client.send(message)
    }
    server.onClose = (reason) => {
      aborts.delete(stop)
      if (reason === 'refused' && !hasResponded && !excluded) {
        this.#selector.onRefused(peer, backend)
        this.#stream(request, client, peer, backend)
      } else client.close()
    }
    client.onMessage = (message) => server.send(message)
    client.onClose = () => {
      aborts.delete(stop)
      server.close()
    }
  }

  #abortCallbacksOf(backend: B): Set<() => void> {
    let aborts = this.#abortCallbacks.get(backend)
    if (!aborts) {
      aborts = new Set()
      this.#abortCallbacks.set(backend, aborts)
    }
    return aborts
  }
}
