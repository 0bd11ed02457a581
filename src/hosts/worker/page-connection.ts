import type { Caption } from '#engine/lab/explanations/caption'
import { BatchingPort } from './batching-port'
import { captionChange } from './caption-changes'
import { PageDownloads } from './download/page-downloads'
import type { Engine } from './engine'
import type { ClientRequest, FromEngine } from './protocol'
import { RequestHandler } from './request-handler'
import { StateChanges } from './state-changes'

/** Serves one page in the worker: handles its requests, pushes state changes and batches watch events. */
export class PageConnection {
  readonly downloads: PageDownloads
  readonly #handler: RequestHandler
  readonly #port: BatchingPort
  readonly #subscriptions: (() => void)[]

  constructor(engine: Engine, post: (message: FromEngine) => void) {
    const served = { transport: engine.transport, lab: engine }
    this.#handler = new RequestHandler(served, (message) => this.#port.post(message))
    this.#port = new BatchingPort(post)
    this.downloads = new PageDownloads(post)
    const changes = new StateChanges()
    let sentCaptions: readonly Caption[] = []
    this.#subscriptions = [
      () => engine.record(undefined),
      engine.subscribe((state) => post({ type: 'changed', change: changes.since(state) })),
      engine.subscribeMessages((messages) => post({ type: 'messages', messages })),
      engine.subscribeCaptions((captions) => {
        post({ type: 'captions', change: captionChange(sentCaptions, captions) })
        sentCaptions = captions
      }),
    ]
  }

  receive(message: ClientRequest): void {
    void this.#handler.handle(message)
    if (message.type === 'unwatch') this.#port.drop(message.id)
  }

  /** Ends the page's subscriptions and watches. Its terminals stay open until the clock runs again. */
  close(): void {
    for (const unsubscribe of this.#subscriptions) unsubscribe()
    this.#handler.closeWatches()
    this.downloads.close()
    this.#port.close()
  }
}
