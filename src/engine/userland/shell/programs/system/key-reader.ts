import { type Future, firstOf, type Task, wait } from '../../../../sim/task'
import type { Micros } from '../../../../sim/time'
import type { Bytes } from '../../../../std/bytes'
import type { Computer } from '../../process'
import type { Input } from '../../streams'

/**
 * Reads keystrokes with a timeout, for a program such as `top` that must also refresh its screen.
 */
export class KeyReader {
  readonly #computer: Computer
  readonly #input: Input
  /** The pending read, which is kept across timeouts so that no input is lost. */
  #pendingRead: Task<Bytes> | undefined
  #awaited: Future<unknown> | undefined

  constructor(computer: Computer, input: Input) {
    this.#computer = computer
    this.#input = input
  }

  /**
   * Returns the bytes that are typed within `time`. Undefined on timeout, and an empty string at
   * the end of input.
   */
  *readWithin(time: Micros): Task<Bytes | undefined> {
    const timeout = this.#computer.sleep(time)
    for (;;) {
      this.#pendingRead ??= this.#input.read(64)
      const isReady = !this.#awaited || this.#awaited.done
      const step = isReady ? this.#pendingRead.next(this.#awaited?.value) : undefined
      if (step?.done) {
        this.#pendingRead = undefined
        this.#awaited = undefined
        return step.value
      }
      if (step) this.#awaited = step.value as Future<unknown>
      const awaited = this.#awaited as Future<unknown>
      if ((yield* wait(firstOf(awaited, timeout))) === 1) return undefined
    }
  }
}
