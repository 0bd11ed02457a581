// Opens and reads the file operands of the text programs.
import { type Task, wait } from '../../../../sim/task'
import type { Bytes } from '../../../files/bytes'
import { type Errno, errorText } from '../../../files/errno'
import type { Process } from '../../process'
import { fileStream, type Input } from '../../streams'

/**
 * How each variant of a program words a failure to open a file. `%` stands for the file name, and
 * is the default.
 */
export type Wording = { readonly busybox?: string; readonly gnu?: string }

export const cannotOpen: Wording = {
  busybox: "can't open '%'",
  gnu: "cannot open '%' for reading",
}

/** Opens a file operand, or standard input for `-`. Returns undefined after printing an error. */
export function* openInput(
  process: Process,
  name: string,
  wording: Wording = {},
): Task<Input | undefined> {
  const opened = openQuietly(process, name)
  if (typeof opened !== 'string') return opened
  const { style } = process
  const usual = wording[style] ?? '%'
  // busybox only detects a directory when it reads, and that message has no file name.
  const folder = wording.busybox && style === 'busybox' ? 'read error' : '%'
  const told = (opened === 'EISDIR' ? folder : usual).replace('%', () => name)
  yield* process.reportError(`${told}: ${errorText(opened)}`)
  return undefined
}

/** Like `openInput`, but returns the error code and prints nothing. */
export function openQuietly(process: Process, name: string): Input | Errno {
  if (name === '-') return process.input
  const opened = process.files.open(name, 'read')
  if (!opened.ok) return opened.error
  return fileStream(opened.value, (bytes) => process.busy(1 + (bytes >> bytesOfStep)))
}

/** Reading 2 to this power bytes costs one CPU step. */
const bytesOfStep = 6

/** Reads all file operands as one stream. A file that cannot be opened is reported and skipped. */
export class Sources implements Input {
  readonly #process: Process
  readonly #rest: string[]
  readonly #wording: Wording
  #input: Input | undefined
  hasFailed = false

  constructor(process: Process, names: readonly string[], wording: Wording = {}) {
    this.#process = process
    this.#rest = names.length > 0 ? names.toReversed() : ['-']
    this.#wording = wording
  }

  *read(max?: number): Task<Bytes> {
    for (;;) {
      if (this.#input) {
        const part = yield* this.#input.read(max)
        if (part !== '') return part
      }
      const name = this.#rest.pop()
      if (name === undefined) return ''
      this.#input = yield* openInput(this.#process, name, this.#wording)
      if (!this.#input) this.hasFailed = true
    }
  }
}

/**
 * Reads an input line by line. Each line costs CPU time, so the caller can loop without calling
 * `busy`.
 */
export class Lines {
  readonly #process: Process
  readonly #input: Input
  readonly #mark: string
  #buffer: Bytes = ''
  #at = 0
  /** Whether the line that `next` last returned ended with the delimiter. */
  isWhole = true

  constructor(process: Process, input: Input, mark = '\n') {
    this.#process = process
    this.#input = input
    this.#mark = mark
  }

  /** Returns the next line without its delimiter, or undefined at the end of the input. */
  *next(): Task<Bytes | undefined> {
    let line = ''
    let held = 0
    for (;;) {
      const end = this.#buffer.indexOf(this.#mark, this.#at)
      if (end >= 0) {
        line += this.#buffer.slice(this.#at, end)
        this.#at = end + 1
        this.isWhole = true
        break
      }
      line += this.#buffer.slice(this.#at)
      this.#at = 0
      this.#buffer = yield* this.#input.read()
      if (this.#buffer === '') {
        this.isWhole = false
        break
      }
      // Charge memory for the unfinished line, so that endless input without a delimiter is
      // OOM-killed.
      if (line !== '') this.#process.computer.chargeMemory(line.length - held)
      held = line.length
    }
    if (held > 0) this.#process.computer.chargeMemory(-held)
    const rest = this.#process.busy(1 + (line.length >> bytesOfStep))
    if (rest) yield* wait(rest)
    return line === '' && !this.isWhole ? undefined : line
  }
}

/**
 * Calls `onLine` for each line of every file operand. Returns whether all files could be opened.
 */
export function* eachLine(
  process: Process,
  names: readonly string[],
  take: (line: Bytes, isWhole: boolean) => Task<void>,
): Task<boolean> {
  let isFine = true
  for (const name of names.length > 0 ? names : ['-']) {
    const input = yield* openInput(process, name)
    if (!input) isFine = false
    const lines = input && new Lines(process, input)
    for (let line = yield* nextOf(lines); line !== undefined; line = yield* nextOf(lines)) {
      yield* take(line, lines?.isWhole ?? true)
    }
  }
  return isFine
}

function* nextOf(lines: Lines | undefined): Task<Bytes | undefined> {
  return lines && (yield* lines.next())
}
