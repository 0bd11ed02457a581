import type { Future, Task } from '../../../sim/task'
import type { Bytes } from '../../../std/bytes'
import type { Input } from '../../../userland/shell/streams'

/** A read from an `Input` that stays in progress while the calling task waits for other events. */
export class BackgroundRead {
  readonly #task: Task<Bytes>
  #blockedOn: Future<unknown> | undefined
  /**
   * The bytes that were read, or `''` at the end of the input. Undefined while the read is pending.
   */
  bytes: Bytes | undefined

  constructor(input: Input) {
    this.#task = input.read()
    this.#handleStep(this.#task.next())
  }

  /**
   * The future on which the pending input read is blocked. The caller waits for it and then calls
   * `resume`. Undefined once the read has completed.
   */
  get blockedOn(): Future<unknown> | undefined {
    return this.#blockedOn
  }

  resume(): void {
    while (this.#blockedOn?.done) this.#handleStep(this.#task.next(this.#blockedOn.value))
  }

  #handleStep(step: IteratorResult<Future<unknown>, Bytes>): void {
    this.#blockedOn = step.done ? undefined : step.value
    if (step.done) this.bytes = step.value
    else if (step.value.done) this.resume()
  }
}
