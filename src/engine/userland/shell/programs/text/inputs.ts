// Opens and reads the file operands of the text programs.
import { type Task, wait } from '../../../../sim/task'
import { millis } from '../../../../sim/time'
import type { Bytes } from '../../../../std/bytes'
import { type Errno, errorText } from '../../../files/errno'
import { isEndless } from '../../cpu/spin'
import type { Process } from '../../process'
import { fileStream, type Input } from '../../streams'

/**
 * The error message for a file that cannot be opened, in a program's busybox and GNU variants. `%`
 * stands for the file name, and the default is the name alone.
 */
export type OpenErrorFormat = { readonly busybox?: string; readonly gnu?: string }

export const cannotOpen: OpenErrorFormat = {
  busybox: "can't open '%'",
  gnu: "cannot open '%' for reading",
}

/** Opens a file operand, or standard input for `-`. Returns undefined after printing an error. */
export function* openInput(
  process: Process,
  name: string,
  errorFormat: OpenErrorFormat = {},
): Task<Input | undefined> {
  const opened = openQuietly(process, name)
  if (typeof opened !== 'string') return opened
  const { style } = process
  const fileFormat = errorFormat[style] ?? '%'
  // busybox fails on a directory only when it reads from it, so its message is `read error`,
  // without the file name.
  const directoryFormat = errorFormat.busybox && style === 'busybox' ? 'read error' : '%'
  const message = (opened === 'EISDIR' ? directoryFormat : fileFormat).replace('%', () => name)
  yield* process.reportError(`${message}: ${errorText(opened)}`)
  return undefined
}

/** Like `openInput`, but returns the error code and prints nothing. */
export function openQuietly(process: Process, name: string): Input | Errno {
  if (name === '-') return process.input
  const opened = process.files.open(name, 'read')
  if (!opened.ok) return opened.error
  return fileStream(opened.value, (bytes) => process.busy(1 + (bytes >> bytesPerStepLog2)))
}

/** The base-2 logarithm of the number of input bytes that a program reads per CPU step. */
const bytesPerStepLog2 = 6

/** How fast a line from `/dev/zero` grows: 640 MiB per second. */
const endlessLineStep = { bytes: 32 * 2 ** 20, time: millis(50) }

/** Reads all file operands as one stream. A file that cannot be opened is reported and skipped. */
export class ConcatenatedInput implements Input {
  readonly #process: Process
  readonly #remainingFiles: string[]
  readonly #errorFormat: OpenErrorFormat
  #input: Input | undefined
  hasFailed = false

  constructor(process: Process, names: readonly string[], errorFormat: OpenErrorFormat = {}) {
    this.#process = process
    this.#remainingFiles = names.length > 0 ? names.toReversed() : ['-']
    this.#errorFormat = errorFormat
  }

  /** Whether the operand that is being read never ends. */
  get isEndless(): boolean {
    return this.#input !== undefined && isEndless(this.#input)
  }

  *read(max?: number): Task<Bytes> {
    for (;;) {
      if (this.#input) {
        const chunk = yield* this.#input.read(max)
        if (chunk !== '') return chunk
      }
      const name = this.#remainingFiles.pop()
      if (name === undefined) return ''
      this.#input = yield* openInput(this.#process, name, this.#errorFormat)
      if (!this.#input) this.hasFailed = true
    }
  }
}

/**
 * Reads an input line by line. Each line costs CPU time, so the caller can loop without calling
 * `busy`.
 */
export class LineReader {
  readonly #process: Process
  readonly #input: Input
  readonly #delimiter: string
  #buffer: Bytes = ''
  #at = 0
  /** Whether the line that `next` last returned ended with the delimiter. */
  isTerminated = true

  constructor(process: Process, input: Input, delimiter = '\n') {
    this.#process = process
    this.#input = input
    this.#delimiter = delimiter
  }

  /** Whether the input is `/dev/zero` in a container, and so one line without an end. */
  get #isEndless(): boolean {
    const node = this.#input.file?.node
    const isZeros = node?.type === 'device' && node.device.generates === 'zeros'
    return isZeros && this.#delimiter !== '\0' && this.#process.computer.declared !== undefined
  }

  /** Charges the memory of an endless line, without storing it, until the process is killed. */
  *#exhaustMemory(): Task<void> {
    const { computer, pid } = this.#process
    for (;;) {
      yield* wait(computer.sleep(endlessLineStep.time))
      computer.chargeMemory(endlessLineStep.bytes, pid)
    }
  }

  /** Returns the next line without its delimiter, or undefined at the end of the input. */
  *next(): Task<Bytes | undefined> {
    let line = ''
    let chargedBytes = 0
    const { computer, pid } = this.#process
    if (this.#isEndless) yield* this.#exhaustMemory()
    for (;;) {
      const end = this.#buffer.indexOf(this.#delimiter, this.#at)
      if (end >= 0) {
        line += this.#buffer.slice(this.#at, end)
        this.#at = end + 1
        this.isTerminated = true
        break
      }
      line += this.#buffer.slice(this.#at)
      this.#at = 0
      this.#buffer = yield* this.#input.read()
      if (this.#buffer === '') {
        this.isTerminated = false
        break
      }
      // Charge memory for the unfinished line, so that endless input without a delimiter is
      // OOM-killed.
      if (line !== '') computer.chargeMemory(line.length - chargedBytes, pid, true)
      chargedBytes = line.length
    }
    if (chargedBytes > 0) computer.chargeMemory(-chargedBytes, pid, true)
    const pause = this.#process.busy(1 + (line.length >> bytesPerStepLog2))
    if (pause) yield* wait(pause)
    return line === '' && !this.isTerminated ? undefined : line
  }
}

/**
 * Calls `onLine` for each line of every file operand. Returns whether all files could be opened.
 */
export function* eachLine(
  process: Process,
  names: readonly string[],
  onLine: (line: Bytes, isTerminated: boolean) => Task<void>,
): Task<boolean> {
  let allOpened = true
  for (const name of names.length > 0 ? names : ['-']) {
    const input = yield* openInput(process, name)
    if (!input) allOpened = false
    const lines = input && new LineReader(process, input)
    for (let line = yield* nextOf(lines); line !== undefined; line = yield* nextOf(lines)) {
      yield* onLine(line, lines?.isTerminated ?? true)
    }
  }
  return allOpened
}

function* nextOf(lines: LineReader | undefined): Task<Bytes | undefined> {
  return lines && (yield* lines.next())
}
