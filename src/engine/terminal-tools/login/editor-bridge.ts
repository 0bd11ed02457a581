import type { ConnectionFrame, TextToEdit } from '../../client/connection'
import { Future } from '../../sim/task'
import type { Terminal } from '../../userland/shell/process'

export type EditorFrame = Extract<ConnectionFrame, { readonly type: 'edit' | 'editOver' }>

/** A file that is open in the page's editor. */
export interface EditSession {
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
export class EditorBridge {
  readonly #send: (frame: EditorFrame) => void
  readonly #pending = new Map<number, Future<string | undefined>>()
  #lastId = 0

  constructor(send: (frame: EditorFrame) => void) {
    this.#send = send
  }

  open(text: Omit<TextToEdit, 'id'>): EditSession {
    const id = ++this.#lastId
    const edited = new Future<string | undefined>()
    this.#pending.set(id, edited)
    this.#send({ type: 'edit', edit: { id, ...text } })
    return {
      edited,
      close: () => {
        if (this.#pending.delete(id)) this.#send({ type: 'editOver', id })
      },
    }
  }

  /** Completes an edit with the saved contents, or with undefined if the user discarded it. */
  finish(id: number, text: string | undefined): void {
    const edited = this.#pending.get(id)
    this.#pending.delete(id)
    edited?.resolve(text)
  }
}

/** The bridge of each terminal that leads to the page. */
export const editorBridges = new WeakMap<Terminal, EditorBridge>()
