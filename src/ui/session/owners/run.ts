import type { RunStart } from '../runs/run-start'
import { StateOwner } from './owner'
import type { Page } from './page'
import type { Session } from './session'

/**
 * One execution of a cluster, with the earlier moment of it that the user may have gone back to. It owns
 * the state that stays during such a rewind, such as the selection.
 */
export class Run extends StateOwner {
  readonly page: Page
  #start: RunStart
  #present: Session
  #shown: Session

  constructor(start: RunStart, present: Session) {
    super()
    this.page = present.page
    this.#start = start
    this.#present = present
    this.#shown = present
    this.onClose(() => {
      this.#shown.close()
      this.#present.close()
    })
  }

  get start(): RunStart {
    return this.#start
  }

  /** The session at the end of the run. */
  get present(): Session {
    return this.#present
  }

  /** The session on the stage. Assigning another closes this one, unless it is the present. */
  get shown(): Session {
    return this.#shown
  }

  set shown(session: Session) {
    if (this.ended.aborted) session.close()
    if (this.ended.aborted || session === this.#shown) return
    if (this.isRewind) this.#shown.close()
    this.#shown = session
    this.notify()
  }

  get isRewind(): boolean {
    return this.#shown !== this.#present
  }

  /** Makes the earlier moment the present, which is stored under `id` from now on. */
  continueFromShown(id: string | undefined): void {
    if (!this.isRewind) return
    const { spec, copy } = this.#start
    this.#present.close()
    this.#present = this.#shown
    this.#start = { spec, id, copy }
    this.notify()
  }
}
