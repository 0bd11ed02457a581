import type { Connection } from '../../client/connection'
import type { ApiRequest } from '../../client/request'
import type { Transport, WatchHandle } from '../../client/transport'
import type { LabChannel } from '../../lab/lab'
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
    switch (message.type) {
      case 'watch':
        return void this.#watch(message.id, message.request)
      case 'unwatch':
        this.#watches.get(message.id)?.close()
        return void this.#watches.delete(message.id)
      case 'connect':
        return void this.#connect(message.id, message.request)
      case 'say':
        return void this.#connections.get(message.id)?.send(message.said)
      case 'cancel':
        return void this.#engine.lab?.cancel()
      case 'record':
        return void this.#engine.lab?.record(message.plan)
      case 'observe':
        return void this.#engine.lab?.observe(message.what)
      default:
        return this.#call(message)?.then(this.#post)
    }
  }

  closeWatches(): void {
    for (const watch of this.#watches.values()) watch.close()
    this.#watches.clear()
  }

  hangUpConnections(): void {
    for (const connection of this.#connections.values()) connection.send({ type: 'hangUp' })
    this.#connections.clear()
  }

  /**
   * Calls the engine and wraps the result as a response. Undefined for an unknown type of message.
   */
  #call(message: Extract<ClientRequest, { readonly id: number }>): Promise<FromEngine> | undefined {
    const { transport, lab } = this.#engine
    const { id } = message
    if (message.type === 'send') {
      return transport.send(message.request).then((response) => ({ type: 'answer', id, response }))
    }
    if (!lab) return undefined
    switch (message.type) {
      case 'command':
        return lab.command(message.commands).then((results) => ({ type: 'commanded', id, results }))
      case 'state':
        return lab.state().then((state) => ({ type: 'state', id, state }))
      case 'trace':
        return lab
          .trace(message.from, message.limit)
          .then((records) => ({ type: 'trace', id, records }))
      case 'run':
        return lab.run(message.from).then((run) => ({ type: 'run', id, run }))
      case 'restoreReport':
        return lab.restoreReport().then((report) => ({ type: 'restoreReport', id, report }))
      case 'replayAttempt':
        return lab
          .replayAttempt(message.attempt)
          .then((cause) => ({ type: 'divergence', id, cause }))
      case 'objects':
        return lab.objects(message.kinds).then((objects) => ({ type: 'objects', id, objects }))
      case 'inspect':
        return lab
          .inspect(message.request)
          .then((inspection) => ({ type: 'inspected', id, inspection }))
      case 'story':
        return lab.story(message.request).then((result) => ({ type: 'storyResult', id, result }))
      case 'storySteps':
        return lab
          .storySteps(message.request)
          .then((result) => ({ type: 'storyResult', id, result }))
      case 'stepDetails':
        return lab.stepDetails(message.step).then((result) => ({ type: 'storyResult', id, result }))
      case 'recordedTimes':
        return lab.recordedTimes().then((result) => ({ type: 'recorded', id, result }))
      case 'moment':
        return lab.moment(message.time).then((result) => ({ type: 'recorded', id, result }))
      case 'nextRow':
        return lab.nextRow(message.request).then((result) => ({ type: 'storyResult', id, result }))
      default:
        return undefined
    }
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
