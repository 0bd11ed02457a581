import { type Future, firstOf, type Task, wait } from '../../../../sim/task'
import type { Micros } from '../../../../sim/time'
import type { Bytes } from '../../../files/bytes'
import type { Computer } from '../../process'
import type { Input } from '../../streams'

/**
 * Reads keystrokes with a timeout, for a program such as `top` that must also refresh its screen.
 */
export class Keys {
  readonly #computer: Computer
  readonly #input: Input
  /** The pending read, which is kept across timeouts so that no input is lost. */
  #reading: Task<Bytes> | undefined
  #awaited: Future<unknown> | undefined

  constructor(computer: Computer, input: Input) {
    this.#computer = computer
    this.#input = input
  }

  /**
   * Returns the bytes that are typed within `time`. Undefined on timeout, and an empty string at
   * the end of input.
   */
  *within(time: Micros): Task<Bytes | undefined> {
    const timeout = this.#computer.sleep(time)
    for (;;) {
      this.#reading ??= this.#input.read(64)
      const isReady = !this.#awaited || this.#awaited.done
      const step = isReady ? this.#reading.next(this.#awaited?.value) : undefined
      if (step?.done) {
        this.#reading = undefined
        this.#awaited = undefined
        return step.value
      }
      if (step) this.#awaited = step.value as Future<unknown>
      const awaited = this.#awaited as Future<unknown>
      if ((yield* wait(firstOf(awaited, timeout))) === 1) return undefined
    }
  }
}
