import type { Caption } from '../../lab/caption'
import { BatchingPort } from './batching-port'
import { captionChange } from './caption-changes'
import { PageDownloads } from './download/page-downloads'
import type { ClientRequest, FromEngine } from './protocol'
import { RequestHandler } from './request-handler'
import type { Session } from './session'
import { StateChanges } from './state-changes'

/** Serves one page in the worker: handles its requests, pushes state changes and batches watch events. */
export class PageConnection {
  readonly downloads: PageDownloads
  readonly #handler: RequestHandler
  readonly #port: BatchingPort
  readonly #subscriptions: (() => void)[]

  constructor(session: Session, post: (message: FromEngine) => void) {
    const engine = { transport: session.transport, lab: session }
    this.#handler = new RequestHandler(engine, (message) => this.#port.post(message))
    this.#port = new BatchingPort(post)
    this.downloads = new PageDownloads(post)
    const changes = new StateChanges()
    let sentCaptions: readonly Caption[] = []
    this.#subscriptions = [
      () => session.record(undefined),
      session.subscribe((state) => post({ type: 'changed', change: changes.since(state) })),
      session.subscribeMessages((messages) => post({ type: 'messages', messages })),
      session.subscribeCaptions((captions) => {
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
