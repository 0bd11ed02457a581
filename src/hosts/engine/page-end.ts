import type { Connection } from '../../client/connection'
import type { ApiRequest } from '../../client/request'
import type { WatchHandle } from '../../client/transport'
import type { FromEngine, ToEngine } from './protocol'
import type { Session } from './session'
import { StateChanges } from './state-changes'
import { WatchBatches } from './watch-batches'

/** Events go at once, but at most ten times a second: each message costs the page a task. */
const flushEveryMs = 100

type Asked = Exclude<ToEngine, { readonly type: 'start' | 'present' | 'end' }>
type Question = Extract<Asked, { readonly id: number }>

/** Where one page asks its engine, and hears from it. */
export class PageEnd {
  readonly #engine: Session
  readonly #post: (message: FromEngine) => void
  readonly #watches = new Map<number, WatchHandle>()
  readonly #connections = new Map<number, Connection>()
  readonly #batches = new WatchBatches()
  readonly #subscriptions: (() => void)[]
  #flushTimer: ReturnType<typeof setTimeout> | undefined
  #flushedMs = 0

  constructor(engine: Session, post: (message: FromEngine) => void) {
    this.#engine = engine
    this.#post = post
    const changes = new StateChanges()
    this.#subscriptions = [
      engine.subscribe((state) => post({ type: 'changed', change: changes.since(state) })),
      engine.subscribeMessages((messages) => post({ type: 'messages', messages })),
    ]
  }

  receive(message: Asked): void {
    if (message.type === 'cancel') this.#engine.cancel()
    else if (message.type === 'observe') this.#engine.observe(message.what)
    else this.#answer(message)
  }

  /** The page is gone. */
  close(): void {
    for (const end of this.#subscriptions) end()
    for (const watch of this.#watches.values()) watch.close()
    this.#watches.clear()
    clearTimeout(this.#flushTimer)
  }

  #answer(message: Question): void {
    const engine = this.#engine
    const post = this.#post
    const { id } = message
    switch (message.type) {
      case 'inspect':
        engine
          .inspect(message.request)
          .then((inspection) => post({ type: 'inspected', id, inspection }))
        break
      case 'send':
        engine.transport
          .send(message.request)
          .then((response) => post({ type: 'answer', id, response }))
        break
      case 'watch':
        this.#watch(id, message.request)
        break
      case 'connect':
        this.#connect(id, message.request)
        break
      case 'say':
        this.#connections.get(id)?.send(message.said)
        break
      case 'unwatch':
        this.#watches.get(id)?.close()
        this.#watches.delete(id)
        this.#batches.take(id)
        break
      case 'command':
        engine.command(message.commands).then((results) => post({ type: 'commanded', id, results }))
        break
      case 'state':
        engine.state().then((state) => post({ type: 'state', id, state }))
        break
      case 'run':
        engine.run(message.from).then((run) => post({ type: 'run', id, run }))
        break
      case 'restoreReport':
        engine.restoreReport().then((report) => post({ type: 'restoreReport', id, report }))
        break
      case 'objects':
        engine.objects(message.kinds).then((objects) => post({ type: 'objects', id, objects }))
        break
      case 'trace':
        engine
          .trace(message.from, message.limit)
          .then((records) => post({ type: 'trace', id, records }))
        break
    }
  }

  #watch(id: number, request: ApiRequest): void {
    const post = this.#post
    const handle = this.#engine.transport.watch(request, {
      onOpen: () => post({ type: 'opened', id }),
      onEvent: (event) => {
        this.#batches.add(id, event)
        const wait = this.#flushedMs + flushEveryMs - performance.now()
        this.#flushTimer ??= setTimeout(() => this.#flush(), Math.max(0, wait))
      },
      onText: (text) => post({ type: 'text', id, text }),
      onClose: (end) => {
        this.#watches.delete(id)
        const rest = this.#batches.take(id)
        if (rest) post({ type: 'events', batches: [rest] })
        post({ type: 'closed', id, end })
      },
    })
    this.#watches.set(id, handle)
  }

  #flush(): void {
    this.#flushTimer = undefined
    this.#flushedMs = performance.now()
    if (!this.#batches.empty) this.#post({ type: 'events', batches: this.#batches.flush() })
  }

  #connect(id: number, request: ApiRequest): void {
    const connection = this.#engine.transport.connect(request, (frame) => {
      if (frame.type === 'done') this.#connections.delete(id)
      this.#post({ type: 'heard', id, frame })
    })
    this.#connections.set(id, connection)
  }
}
