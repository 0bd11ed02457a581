import type { WireMessage } from '../../lab/inspection'

type Listener = (messages: readonly WireMessage[]) => void

/** Publishes the network messages between machines to subscribers. */
export class MessageFeed {
  readonly #listeners = new Set<Listener>()

  subscribe(listener: Listener): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  publish(messages: readonly WireMessage[]): void {
    if (messages.length === 0) return
    for (const listener of this.#listeners) listener(messages)
  }
}
