import type { Task } from '../../../../../sim/task'
import { type Bytes, bytesOf } from '../../../../../std/bytes'
import { errorText } from '../../../../files/errno'
import type { OpenFile } from '../../../../files/open-file'
import type { Process } from '../../../process'

/**
 * A destination for sed's lines: standard output, the file of a `w` command, or the file being
 * edited in place.
 */
export class SedOutput {
  readonly #write: (bytes: Bytes) => Task<void>
  readonly #delimiter: string
  /**
   * Whether sed wrote its last line without the line delimiter. Any further output writes the
   * delimiter first.
   */
  #isDelimiterPending = false

  constructor(write: (bytes: Bytes) => Task<void>, delimiter: string) {
    this.#write = write
    this.#delimiter = delimiter
  }

  *line(line: Bytes, isTerminated = true): Task<void> {
    yield* this.text(line + (isTerminated ? this.#delimiter : ''))
    this.#isDelimiterPending = !isTerminated
  }

  *text(bytes: Bytes): Task<void> {
    if (bytes === '') return
    const end = this.#isDelimiterPending ? this.#delimiter : ''
    this.#isDelimiterPending = false
    yield* this.#write(end + bytes)
  }
}

/** The files that sed's `w` commands write to. Each is truncated once, before the script runs. */
export class SedOutputFiles {
  readonly #process: Process
  readonly #files = new Map<string, SedOutput>()

  constructor(process: Process) {
    this.#process = process
  }

  /**
   * Opens and truncates a file, unless it is already open. Returns false after printing an error.
   */
  *open(name: string, delimiter: string): Task<boolean> {
    if (this.#files.has(name)) return true
    const process = this.#process
    if (name === '/dev/stdout' || name === '/dev/stderr') {
      const stream = name === '/dev/stdout' ? process.output : process.errors
      const write = function* (bytes: Bytes): Task<void> {
        yield* stream.write(bytes)
      }
      this.#files.set(name, new SedOutput(write, delimiter))
      return true
    }
    const opened = process.files.open(name, 'write')
    if (!opened.ok) {
      const message =
        process.style === 'gnu' ? `couldn't open file ${name}` : `can't open '${name}'`
      yield* process.reportError(`${message}: ${errorText(opened.error)}`)
      return false
    }
    this.#files.set(name, new SedOutput(writerOf(opened.value), delimiter))
    return true
  }

  find(name: string): SedOutput | undefined {
    return this.#files.get(name)
  }
}

function writerOf(file: OpenFile): (bytes: Bytes) => Task<void> {
  // biome-ignore lint/correctness/useYield: writing to a file never blocks
  return function* write(bytes) {
    file.write(bytes)
  }
}

/**
 * Formats a line for sed's `l` command: escapes non-printing bytes and wraps at `width` columns.
 */
export function formatEscapedLine(line: Bytes, width: number): Bytes {
  const escapes: { readonly [byte: string]: string } = {
    '\\': '\\\\',
    '\x07': '\\a',
    '\b': '\\b',
    '\f': '\\f',
    '\n': '\\n',
    '\r': '\\r',
    '\t': '\\t',
    '\v': '\\v',
  }
  let text = ''
  let column = 0
  for (const byte of line) {
    const octal = () => `\\${byte.charCodeAt(0).toString(8).padStart(3, '0')}`
    const escaped = escapes[byte] ?? (/[\x20-\x7e]/.test(byte) ? byte : octal())
    if (width > 1 && column + escaped.length > width - 1) {
      text += '\\\n'
      column = 0
    }
    text += escaped
    column += escaped.length
  }
  return bytesOf(`${text}$\n`)
}
