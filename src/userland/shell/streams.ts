import { Future, type Task, wait } from '../../sim/task'
import type { Bytes } from '../files/bytes'
import type { Errno } from '../files/errno'
import type { OpenFile } from '../files/open-file'

export interface Input {
  /** Waits for at least one byte; `''` is the end. */
  read(max?: number): Task<Bytes>
}

export interface Output {
  /** Waits while the reader is behind. False: nobody reads any more, or there is no room left. */
  write(bytes: Bytes): Task<boolean>
  /** Why the last write failed; missing: nobody reads. */
  readonly fault?: Errno | undefined
}

const pipeMax = 65_536
const readMax = 65_536

/** Bytes on their way from one process to another. */
export class Pipe implements Input, Output {
  #bytes = ''
  #isClosed = false
  #isAbandoned = false
  #filled = new Future<void>()
  #emptied = new Future<void>()

  /** Nothing more will be written. */
  close(): void {
    this.#isClosed = true
    this.#filled.resolve()
  }

  /** Nothing more will be read. */
  abandon(): void {
    this.#isAbandoned = true
    this.#bytes = ''
    this.#emptied.resolve()
  }

  *read(max = readMax): Task<Bytes> {
    while (this.#bytes === '' && !this.#isClosed) {
      if (this.#filled.done) this.#filled = new Future()
      yield* wait(this.#filled)
    }
    const part = this.#bytes.slice(0, max)
    this.#bytes = this.#bytes.slice(max)
    if (this.#bytes.length < pipeMax) this.#emptied.resolve()
    return part
  }

  *write(bytes: Bytes): Task<boolean> {
    while (this.#bytes.length >= pipeMax && !this.#isAbandoned) {
      if (this.#emptied.done) this.#emptied = new Future()
      yield* wait(this.#emptied)
    }
    if (this.#isAbandoned) return false
    if (bytes === '') return true
    this.#bytes += bytes
    this.#filled.resolve()
    return true
  }
}

/** What a process without input reads. */
export const noInput: Input = {
  // biome-ignore lint/correctness/useYield: it never has to wait
  *read() {
    return ''
  },
}

/** A text that is there from the beginning. */
export function inputOf(bytes: Bytes): Input {
  let rest = bytes
  return {
    // biome-ignore lint/correctness/useYield: it never has to wait
    *read(max = readMax) {
      const part = rest.slice(0, max)
      rest = rest.slice(max)
      return part
    },
  }
}

/** Hands on what is written, at once. */
export function outputTo(take: (bytes: Bytes) => void): Output {
  return new HandedOn(take)
}

/** A class, for a generator of an object's own is slow to call the first time. */
class HandedOn implements Output {
  readonly #take: (bytes: Bytes) => void

  constructor(take: (bytes: Bytes) => void) {
    this.#take = take
  }

  // biome-ignore lint/correctness/useYield: it never has to wait
  *write(bytes: Bytes) {
    this.#take(bytes)
    return true
  }
}

/** An open file as a stream; `busy` makes who writes without end take time. */
export function fileStream(file: OpenFile, busy: (bytes: number) => Future<void> | undefined) {
  const { node } = file
  if (node.type === 'device' && node.device.waiting) return node.device.waiting as Input & Output
  const stream: Input & Output & { fault: Errno | undefined } = {
    fault: undefined,
    *read(max = readMax) {
      const rest = busy(max)
      if (rest) yield* wait(rest)
      return file.read(max)
    },
    *write(bytes) {
      const rest = busy(bytes.length)
      if (rest) yield* wait(rest)
      const written = file.write(bytes)
      if (!written.ok) stream.fault = written.error
      return written.ok
    },
  }
  return stream
}

/** All there is until the end, but no more than `max`. */
export function* readAll(input: Input, max = Number.POSITIVE_INFINITY): Task<Bytes> {
  let all = ''
  while (all.length < max) {
    const part = yield* input.read()
    if (part === '') return all
    all += part
  }
  return all.slice(0, max)
}
