import type { ConnectionFrame, TextToEdit } from '../../client/connection'
import { Future } from '../../sim/task'

type Shown = Extract<ConnectionFrame, { readonly type: 'edit' | 'editOver' }>

/** A text that somebody edits now. */
interface OpenText {
  /** As it was saved; undefined: it was given up. */
  readonly edited: Future<string | undefined>
  /** Nobody waits for it any more. */
  close(): void
}

/** The editor beside a terminal: programs put texts there, and the person gives them back. */
export class Desk {
  readonly #show: (frame: Shown) => void
  readonly #open = new Map<number, Future<string | undefined>>()
  #last = 0

  constructor(show: (frame: Shown) => void) {
    this.#show = show
  }

  put(text: Omit<TextToEdit, 'id'>): OpenText {
    const id = ++this.#last
    const edited = new Future<string | undefined>()
    this.#open.set(id, edited)
    this.#show({ type: 'edit', edit: { id, ...text } })
    return {
      edited,
      close: () => {
        if (this.#open.delete(id)) this.#show({ type: 'editOver', id })
      },
    }
  }

  take(id: number, text: string | undefined): void {
    const edited = this.#open.get(id)
    this.#open.delete(id)
    edited?.resolve(text)
  }
}
