import { Future, type Task, wait } from '../../sim/task'
import type { Bytes } from '../../std/bytes'
import type { Errno, FileResult } from '../files/errno'
import type { UserFiles } from '../files/file-system'
import type { OpenFile } from '../files/open-file'

export interface Input {
  /** Waits for at least one byte. Returns `''` at end of file. */
  read(max?: number): Task<Bytes>
  /** The open file that the input reads. Undefined for a pipe or a terminal. */
  readonly file?: OpenFile
  /** The input that this one wraps. Undefined for the terminal, pipe or file itself. */
  readonly origin?: Input
}

export interface Output {
  /**
   * Writes bytes, and waits while the reader is behind. Returns false if the reader has closed its
   * end, or if the write failed, as on a full disk.
   */
  write(bytes: Bytes): Task<boolean>
  /** The error of the last failed write. Undefined if the cause was a broken pipe. */
  readonly fault?: Errno | undefined
  /** Whether the output is a container's log. */
  readonly isLog?: boolean
  /** The open file that the output writes. Undefined for a pipe or a terminal. */
  readonly file?: OpenFile | undefined
}

const pipeMax = 65_536
const readMax = 65_536
/** The most bytes that one read of a file returns, however many the program asks for. */
const fileReadMax = 2 ** 24

/** A pipe between processes, with Linux's 64 KiB buffer. */
export class Pipe implements Input, Output {
  #bytes = ''
  #isClosed = false
  #isReadEndClosed = false
  #filled = new Future<void>()
  #emptied = new Future<void>()

  /** Closes the write end: the reader gets end of file after the buffered bytes. */
  close(): void {
    this.#isClosed = true
    this.#filled.resolve()
  }

  /** Closes the read end: buffered bytes are dropped and further writes fail. */
  closeReadEnd(): void {
    this.#isReadEndClosed = true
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
    while (this.#bytes.length >= pipeMax && !this.#isReadEndClosed) {
      if (this.#emptied.done) this.#emptied = new Future()
      yield* wait(this.#emptied)
    }
    if (this.#isReadEndClosed) return false
    if (bytes === '') return true
    this.#bytes += bytes
    this.#filled.resolve()
    return true
  }
}

/** An input that is always at end of file, like `/dev/null`. */
export const noInput: Input = {
  // biome-ignore lint/correctness/useYield: this input never waits
  *read() {
    return ''
  },
}

/** An input that returns the given bytes and then end of file. */
export function inputOf(bytes: Bytes): Input {
  let rest = bytes
  return {
    // biome-ignore lint/correctness/useYield: this input never waits
    *read(max = readMax) {
      const part = rest.slice(0, max)
      rest = rest.slice(max)
      return part
    },
  }
}

/** An output that passes every write to a callback, without waiting. */
export function outputTo(onWrite: (bytes: Bytes) => void): Output {
  return new CallbackOutput(onWrite)
}

/**
 * An `Output` that passes each write to a callback. It is a class so that all instances share one
 * generator method: the first call of each new generator function is slow.
 */
class CallbackOutput implements Output {
  readonly #onWrite: (bytes: Bytes) => void

  constructor(onWrite: (bytes: Bytes) => void) {
    this.#onWrite = onWrite
  }

  // biome-ignore lint/correctness/useYield: this output never waits
  *write(bytes: Bytes) {
    this.#onWrite(bytes)
    return true
  }
}

/** An output that also passes every write to a recording. */
export class TeeOutput implements Output {
  readonly target: Output
  readonly #recording: { write(bytes: Bytes): void }

  constructor(target: Output, recording: { write(bytes: Bytes): void }) {
    this.target = target
    this.#recording = recording
  }

  get fault(): Errno | undefined {
    return this.target.fault
  }

  get file(): OpenFile | undefined {
    return this.target.file
  }

  write(bytes: Bytes): Task<boolean> {
    this.#recording.write(bytes)
    return this.target.write(bytes)
  }
}

/** The terminal, pipe or file behind an output. Compare outputs by this. */
export const destinationOf = (output: Output): Output =>
  output instanceof TeeOutput ? destinationOf(output.target) : output

/**
 * Wraps an open file as a stream. `busy` charges CPU time for each read and write, so that an
 * endless transfer takes virtual time.
 */
export function fileStream(file: OpenFile, busy: (bytes: number) => Future<void> | undefined) {
  const { node } = file
  if (node.type === 'device' && node.device.waiting) return node.device.waiting as Input & Output
  const stream: Input & Output & { fault: Errno | undefined } = {
    fault: undefined,
    file,
    *read(requested = readMax) {
      const max = Math.min(requested, fileReadMax)
      const pause = busy(max)
      if (pause) yield* wait(pause)
      return file.read(max)
    },
    *write(bytes) {
      const pause = busy(bytes.length)
      if (pause) yield* wait(pause)
      const result = file.write(bytes)
      if (!result.ok) stream.fault = result.error
      return result.ok
    },
  }
  return stream
}

const pipedFileBytesMax = 64 << 20

/**
 * Reads a path that the user gave. Unlike `UserFiles.read`, it waits for the end of a pipe, such as
 * `/dev/stdin` or `<(command)`.
 */
export function* readPath(files: UserFiles, path: string): Task<FileResult<Bytes>> {
  const opened = files.open(path, 'read')
  if (!opened.ok) return opened
  const { node } = opened.value
  if (node.type !== 'device' || !node.device.waiting) return files.read(path)
  const value = yield* readAll(node.device.waiting as Input, pipedFileBytesMax + 1)
  return value.length > pipedFileBytesMax ? { ok: false, error: 'EFBIG' } : { ok: true, value }
}

/** Reads an input to its end, but returns at most `max` bytes. */
export function* readAll(input: Input, max = Number.POSITIVE_INFINITY): Task<Bytes> {
  let all = ''
  while (all.length < max) {
    const part = yield* input.read()
    if (part === '') return all
    all += part
  }
  return all.slice(0, max)
}
