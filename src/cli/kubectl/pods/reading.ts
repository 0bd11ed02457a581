import type { Future, Task } from '../../../sim/task'
import type { Bytes } from '../../../userland/files/bytes'
import type { Input } from '../../../userland/shell/streams'

/** A read that goes on while its task does something else. */
export class Reading {
  readonly #task: Task<Bytes>
  #waitsFor: Future<unknown> | undefined
  /** Undefined while nothing has come; `''` is the end. */
  bytes: Bytes | undefined

  constructor(input: Input) {
    this.#task = input.read()
    this.#take(this.#task.next())
  }

  /** To be waited for, then `goOn`; undefined once there are bytes. */
  get next(): Future<unknown> | undefined {
    return this.#waitsFor
  }

  goOn(): void {
    while (this.#waitsFor?.done) this.#take(this.#task.next(this.#waitsFor.value))
  }

  #take(step: IteratorResult<Future<unknown>, Bytes>): void {
    this.#waitsFor = step.done ? undefined : step.value
    if (step.done) this.bytes = step.value
    else if (step.value.done) this.goOn()
  }
}
