import type { Connection } from '../../client/connection'
import type { Transport, WatchHandle } from '../../client/transport'
import type { LabChannel } from '../../lab/lab'
import type { FromEngine, ToEngine } from './protocol'

interface Host {
  readonly transport: Transport
  readonly lab: LabChannel
}

/** Lets somebody else ask an engine that is in use: kubectl on the user's own computer. */
export class Guest {
  readonly #host: Host
  readonly #post: (message: FromEngine) => void
  readonly #watches = new Map<number, WatchHandle>()
  readonly #connections = new Map<number, Connection>()

  constructor(host: Host, post: (message: FromEngine) => void) {
    this.#host = host
    this.#post = post
  }

  async receive(message: ToEngine): Promise<void> {
    const { transport, lab } = this.#host
    const post = this.#post
    if (message.type === 'send') {
      const { id, request } = message
      post({ type: 'answer', id, response: await transport.send(request) })
    } else if (message.type === 'watch') this.#watch(message)
    else if (message.type === 'unwatch') {
      this.#watches.get(message.id)?.close()
      this.#watches.delete(message.id)
    } else if (message.type === 'connect') {
      const { id, request } = message
      const connection = transport.connect(request, (frame) => {
        if (frame.type === 'done') this.#connections.delete(id)
        post({ type: 'heard', id, frame })
      })
      this.#connections.set(id, connection)
    } else if (message.type === 'say') this.#connections.get(message.id)?.send(message.said)
    else if (message.type === 'command') {
      const { id, commands } = message
      post({ type: 'commanded', id, results: await lab.command(commands) })
    } else if (message.type === 'state') {
      post({ type: 'state', id: message.id, state: await lab.state() })
    } else if (message.type === 'trace') {
      const { id, from, limit } = message
      post({ type: 'trace', id, records: await lab.trace(from, limit) })
    } else if (message.type === 'run') {
      post({ type: 'run', id: message.id, run: await lab.run(message.from) })
    } else if (message.type === 'inspect') {
      const { id, request } = message
      post({ type: 'inspected', id, inspection: await lab.inspect(request) })
    } else if (message.type === 'cancel') lab.cancel()
  }

  #watch({ id, request }: Extract<ToEngine, { type: 'watch' }>): void {
    const post = this.#post
    const handle = this.#host.transport.watch(request, {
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

  /** Nobody asks any more. */
  close(): void {
    for (const watch of this.#watches.values()) watch.close()
    for (const connection of this.#connections.values()) connection.send({ type: 'hangUp' })
    this.#watches.clear()
    this.#connections.clear()
  }
}
