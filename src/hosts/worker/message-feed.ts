import type { LinkMessage } from '#engine/lab/inspections/inspection'

type Listener = (messages: readonly LinkMessage[]) => void

/** Publishes the network messages between machines to subscribers. */
export class MessageFeed {
  readonly #listeners = new Set<Listener>()

  subscribe(listener: Listener): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  publish(messages: readonly LinkMessage[]): void {
    if (messages.length === 0) return
    for (const listener of this.#listeners) listener(messages)
  }
}
