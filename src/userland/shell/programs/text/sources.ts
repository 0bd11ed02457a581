import { type Task, wait } from '../../../../sim/task'
import type { Bytes } from '../../../files/bytes'
import { type Errno, errorText } from '../../../files/errno'
import type { Process } from '../../process'
import { fileStream, type Input } from '../../streams'

/** How a program tells that it cannot read a file; `%` is its name. Missing: by its name alone. */
export type Wording = { readonly busybox?: string; readonly gnu?: string }

export const cannotOpen: Wording = {
  busybox: "can't open '%'",
  gnu: "cannot open '%' for reading",
}

/** What an operand names: `-` is the standard input. Undefined after a complaint. */
export function* openInput(
  process: Process,
  name: string,
  wording: Wording = {},
): Task<Input | undefined> {
  const opened = openQuietly(process, name)
  if (typeof opened !== 'string') return opened
  const { style } = process
  const usual = wording[style] ?? '%'
  // Busybox finds out when it reads, and has forgotten the name by then.
  const folder = wording.busybox && style === 'busybox' ? 'read error' : '%'
  const told = (opened === 'EISDIR' ? folder : usual).replace('%', () => name)
  yield* process.reportError(`${told}: ${errorText(opened)}`)
  return undefined
}

export function openQuietly(process: Process, name: string): Input | Errno {
  if (name === '-') return process.input
  const opened = process.files.open(name, 'read')
  if (!opened.ok) return opened.error
  return fileStream(opened.value, (bytes) => process.busy(1 + (bytes >> bytesOfStep)))
}

/** So many bytes (2 to this power) are read or written in the time of one step. */
const bytesOfStep = 6

/** What all operands name, as one stream. Those that cannot be read are told of and passed over. */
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

/** An input by its lines. Reading them takes time, so that who reads without end needs no care. */
export class Lines {
  readonly #process: Process
  readonly #input: Input
  readonly #mark: string
  #buffer: Bytes = ''
  #at = 0
  /** Whether the line that was last given had its end. */
  isWhole = true

  constructor(process: Process, input: Input, mark = '\n') {
    this.#process = process
    this.#input = input
    this.#mark = mark
  }

  /** Without its end; undefined: there are no more. */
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
      // A line without end fills the memory.
      if (line !== '') this.#process.computer.chargeMemory(line.length - held)
      held = line.length
    }
    if (held > 0) this.#process.computer.chargeMemory(-held)
    const rest = this.#process.busy(1 + (line.length >> bytesOfStep))
    if (rest) yield* wait(rest)
    return line === '' && !this.isWhole ? undefined : line
  }
}

/** Hands over line after line of all that the operands name. Gives whether all could be read. */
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
