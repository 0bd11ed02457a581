import type { Future, Task } from '../../../sim/task'
import { firstOf } from '../../../sim/task'
import type { Bytes } from '../../../std/bytes'
import { type Input, noInput, type Output, Pipe } from '../streams'

/**
 * An input that several readers use in turn. A reader that has read too much can push the excess
 * back with `unread`.
 */
export class SharedInput implements Input {
  readonly #input: Input
  #rest = ''
  /**
   * A read that is still in progress although its reader was interrupted or killed. The next reader
   * gets its result.
   */
  #pending: Task<Bytes> | undefined

  static of(input: Input): SharedInput {
    return input instanceof SharedInput ? input : new SharedInput(input)
  }

  private constructor(input: Input) {
    this.#input = input
  }

  get origin(): Input {
    return this.#input
  }

  /** The input's open file. Undefined while bytes that were read from it are held back. */
  get file(): Input['file'] {
    return this.#rest === '' && !this.#pending ? this.#input.file : undefined
  }

  *read(max?: number): Task<Bytes> {
    return (yield* this.readUnless(undefined, max)) as Bytes
  }

  /**
   * Reads from the input, unless the future from `interrupt` resolves first, in which case it
   * returns undefined. `interrupt` is called only if the read blocks.
   */
  *readUnless(
    interrupt: (() => Future<unknown>) | undefined,
    max?: number,
  ): Task<Bytes | undefined> {
    let bytes: Bytes | undefined = this.#rest
    while (bytes === '' || bytes === undefined) {
      const task = this.#pending ?? this.#input.read(max)
      this.#pending = undefined
      let step = task.next()
      while (!step.done) {
        const future = step.value
        if (!future.done) {
          const interruption = interrupt?.()
          // If this reader is interrupted or killed, the next reader resumes the read from here.
          this.#pending = resumeTask(task, future)
          if (!interruption?.done) yield interruption ? firstOf(future, interruption) : future
          if (!future.done) return undefined
          this.#pending = undefined
        }
        step = task.next(future.value)
      }
      bytes = step.value
      if (bytes === '') return bytes
    }
    const end = max ?? bytes.length
    this.#rest = bytes.slice(end)
    return bytes.slice(0, end)
  }

  unread(bytes: Bytes): void {
    this.#rest = bytes + this.#rest
  }
}

/** Continues a task that was suspended on a future. */
function* resumeTask(task: Task<Bytes>, future: Future<unknown>): Task<Bytes> {
  if (!future.done) yield future
  let step = task.next(future.value)
  while (!step.done) {
    if (!step.value.done) yield step.value
    step = task.next(step.value.value)
  }
  return step.value
}

/**
 * The open file behind a file descriptor. It is reference-counted, because several processes can
 * share it.
 */
export class Stream {
  readonly input: SharedInput | undefined
  readonly output: Output | undefined
  readonly #close: (() => void) | undefined
  #references = 0

  constructor(ends: { input?: Input; output?: Output }, close?: () => void) {
    this.input = ends.input && SharedInput.of(ends.input)
    this.output = ends.output
    this.#close = close
  }

  retain(): this {
    this.#references++
    return this
  }

  *read(): Task<Bytes> {
    return this.input ? yield* this.input.read() : ''
  }

  release(): void {
    if (--this.#references === 0) this.#close?.()
  }
}

/**
 * Creates the two ends of a pipe. When the last reference to one end is released, the other end
 * gets end of file or a broken pipe.
 */
export function pipeStreams(): readonly [from: Stream, to: Stream] {
  const pipe = new Pipe()
  return [
    new Stream({ input: pipe }, () => pipe.closeReadEnd()),
    new Stream({ output: pipe }, () => pipe.close()),
  ]
}

const closed: Output = {
  // biome-ignore lint/correctness/useYield: this output never waits
  *write() {
    return true
  },
}

/** The file descriptor table of a process. */
export class Descriptors {
  readonly #streams = new Map<number, Stream>()

  get(number: number): Stream | undefined {
    return this.#streams.get(number)
  }

  set(number: number, stream: Stream | undefined): void {
    const retained = stream?.retain()
    this.#streams.get(number)?.release()
    if (retained) this.#streams.set(number, retained)
    else this.#streams.delete(number)
  }

  /** Copies the file descriptor table, for a child process or to restore it after redirections. */
  copy(): Descriptors {
    const copy = new Descriptors()
    for (const [number, stream] of this.#streams) copy.set(number, stream)
    return copy
  }

  releaseAll(): void {
    for (const stream of this.#streams.values()) stream.release()
    this.#streams.clear()
  }

  /**
   * Returns the file descriptors as the streams of a new process: standard input, output and error,
   * and descriptors 3 and above.
   */
  standard() {
    const others = [...this.#streams].filter(([number]) => number > 2)
    return {
      ...(others.length > 0 && { others: new Map(others) }),
      input: this.get(0)?.input ?? noInput,
      output: this.get(1)?.output ?? closed,
      errors: this.get(2)?.output ?? closed,
    }
  }
}
