import type { Connection } from '#engine/client/connection'
import type { ApiRequest } from '#engine/client/request'
import type { Transport, WatchHandle } from '#engine/client/transport'
import type { LabChannel } from '#engine/lab/lab'
import { invoke } from './lab-calls'
import type { ClientRequest, FromEngine } from './protocol'

interface ServedEngine {
  readonly transport: Transport
  /** Undefined for a real cluster. Lab requests are then ignored. */
  readonly lab?: LabChannel
}

/**
 * The serving side of the protocol, for one client. The worker and `kubarium attach` use it to serve
 * the page. The page uses it to serve the `kubarium` command, through which a real kubectl connects.
 */
export class RequestHandler {
  readonly #engine: ServedEngine
  readonly #post: (message: FromEngine) => void
  readonly #watches = new Map<number, WatchHandle>()
  readonly #connections = new Map<number, Connection>()

  constructor(engine: ServedEngine, post: (message: FromEngine) => void) {
    this.#engine = engine
    this.#post = post
  }

  /**
   * Handles a request. If the request has a single response, returns a promise that rejects when
   * the engine has failed.
   */
  handle(message: ClientRequest): Promise<void> | undefined {
    const { transport, lab } = this.#engine
    const { id } = message
    switch (message.type) {
      case 'send':
        return transport
          .send(message.request)
          .then((response) => this.#post({ type: 'answer', id, response }))
      case 'call':
        return (
          lab &&
          Promise.resolve(invoke(lab, message)).then((value) =>
            this.#post({ type: 'result', id, value }),
          )
        )
      case 'watch':
        return void this.#watch(id, message.request)
      case 'unwatch':
        this.#watches.get(id)?.close()
        return void this.#watches.delete(id)
      case 'connect':
        return void this.#connect(id, message.request)
      case 'say':
        return void this.#connections.get(id)?.send(message.said)
    }
  }

  /** Whether the client has an open watch or connection. */
  get hasStreams(): boolean {
    return this.#watches.size + this.#connections.size > 0
  }

  closeWatches(): void {
    for (const watch of this.#watches.values()) watch.close()
    this.#watches.clear()
  }

  hangUpConnections(): void {
    for (const connection of this.#connections.values()) connection.send({ type: 'hangUp' })
    this.#connections.clear()
  }

  #watch(id: number, request: ApiRequest): void {
    const post = this.#post
    const handle = this.#engine.transport.watch(request, {
      onOpen: () => post({ type: 'opened', id }),
      onEvent: (event) => post({ type: 'events', batches: [{ id, events: [event] }] }),
      onText: (text) => post({ type: 'text', id, text }),
      onClose: (end) => {
        this.#watches.delete(id)
        post({ type: 'closed', id, end })
      },
    })
    this.#watches.set(id, handle)
  }

  #connect(id: number, request: ApiRequest): void {
    const connection = this.#engine.transport.connect(request, (frame) => {
      if (frame.type === 'done') this.#connections.delete(id)
      this.#post({ type: 'heard', id, frame })
    })
    this.#connections.set(id, connection)
  }
}
