import type { Future, Task } from '../../../sim/task'
import { firstOf } from '../../../sim/task'
import type { Bytes } from '../../files/bytes'
import { type Input, noInput, type Output, Pipe } from '../streams'

/** An input that several read in turn: what one has read too much goes back, as if never read. */
export class SharedInput implements Input {
  readonly #input: Input
  #rest = ''
  /** A read that was given up: what it brings is for the next reader. */
  #pending: Task<Bytes> | undefined

  static of(input: Input): SharedInput {
    return input instanceof SharedInput ? input : new SharedInput(input)
  }

  private constructor(input: Input) {
    this.#input = input
  }

  *read(max?: number): Task<Bytes> {
    return (yield* this.readUnless(undefined, max)) as Bytes
  }

  /** Undefined when what `orElse` gives is done first; it is only asked for when this has to wait. */
  *readUnless(orElse: (() => Future<unknown>) | undefined, max?: number): Task<Bytes | undefined> {
    let bytes: Bytes | undefined = this.#rest
    while (bytes === '' || bytes === undefined) {
      const task = this.#pending ?? this.#input.read(max)
      this.#pending = undefined
      let step = task.next()
      while (!step.done) {
        const future = step.value
        if (!future.done) {
          const given = orElse?.()
          // Whoever reads next goes on from here, should this reader be gone by then.
          this.#pending = resumed(task, future)
          if (!given?.done) yield given ? firstOf(future, given) : future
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

  giveBack(bytes: Bytes): void {
    this.#rest = bytes + this.#rest
  }
}

/** A task that was left at a future, from there on. */
function* resumed(task: Task<Bytes>, future: Future<unknown>): Task<Bytes> {
  if (!future.done) yield future
  let step = task.next(future.value)
  while (!step.done) {
    if (!step.value.done) yield step.value
    step = task.next(step.value.value)
  }
  return step.value
}

/** What a number of an open file stands for. Several processes may hold it. */
export class Stream {
  readonly input: SharedInput | undefined
  readonly output: Output | undefined
  readonly #close: (() => void) | undefined
  #holders = 0

  constructor(ends: { input?: Input; output?: Output }, close?: () => void) {
    this.input = ends.input && SharedInput.of(ends.input)
    this.output = ends.output
    this.#close = close
  }

  hold(): this {
    this.#holders++
    return this
  }

  *read(): Task<Bytes> {
    return this.input ? yield* this.input.read() : ''
  }

  release(): void {
    if (--this.#holders === 0) this.#close?.()
  }
}

/** The two ends of a pipe: when nobody holds one any more, the other learns of it. */
export function pipeStreams(): readonly [from: Stream, to: Stream] {
  const pipe = new Pipe()
  return [
    new Stream({ input: pipe }, () => pipe.abandon()),
    new Stream({ output: pipe }, () => pipe.close()),
  ]
}

const closed: Output = {
  // biome-ignore lint/correctness/useYield: it never has to wait
  *write() {
    return true
  },
}

/** The open files of a process by their numbers. */
export class Descriptors {
  readonly #streams = new Map<number, Stream>()

  get(number: number): Stream | undefined {
    return this.#streams.get(number)
  }

  set(number: number, stream: Stream | undefined): void {
    const held = stream?.hold()
    this.#streams.get(number)?.release()
    if (held) this.#streams.set(number, held)
    else this.#streams.delete(number)
  }

  /** For a child, or to come back to. */
  copy(): Descriptors {
    const copy = new Descriptors()
    for (const [number, stream] of this.#streams) copy.set(number, stream)
    return copy
  }

  releaseAll(): void {
    for (const stream of this.#streams.values()) stream.release()
    this.#streams.clear()
  }

  /** What a program gets of them. */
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
