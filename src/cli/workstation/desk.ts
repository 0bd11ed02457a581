import type { ConnectionFrame, TextToEdit } from '../../client/connection'
import { Future } from '../../sim/task'

type Shown = Extract<ConnectionFrame, { readonly type: 'edit' | 'editOver' }>

/** A file that is open in the page's editor. */
interface OpenText {
  /** Resolves to the saved contents, or to undefined if the user discarded the edit. */
  readonly edited: Future<string | undefined>
  /**
   * Closes the file in the editor if it is still open, because the program has stopped waiting for
   * it.
   */
  close(): void
}

/**
 * Connects the programs on a terminal to the page's editor. A program opens a file in the editor,
 * and receives the result when the user saves or discards it.
 */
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

  /** Completes an edit with the saved contents, or with undefined if the user discarded it. */
  take(id: number, text: string | undefined): void {
    const edited = this.#open.get(id)
    this.#open.delete(id)
    edited?.resolve(text)
  }
}
