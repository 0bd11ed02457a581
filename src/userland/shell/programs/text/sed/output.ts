import type { Task } from '../../../../../sim/task'
import { type Bytes, bytesOf } from '../../../../files/bytes'
import { errorText } from '../../../../files/errno'
import type { OpenFile } from '../../../../files/open-file'
import type { Process } from '../../../process'

/**
 * A destination for sed's lines: standard output, the file of a `w` command, or the file being
 * edited in place.
 */
export class SedOutput {
  readonly #write: (bytes: Bytes) => Task<void>
  readonly #mark: string
  /**
   * Whether the last line was written without a delimiter. Any further output adds the delimiter
   * first.
   */
  #owesEnd = false

  constructor(write: (bytes: Bytes) => Task<void>, mark: string) {
    this.#write = write
    this.#mark = mark
  }

  *line(line: Bytes, isWhole = true): Task<void> {
    yield* this.text(line + (isWhole ? this.#mark : ''))
    this.#owesEnd = !isWhole
  }

  *text(text: Bytes): Task<void> {
    if (text === '') return
    const end = this.#owesEnd ? this.#mark : ''
    this.#owesEnd = false
    yield* this.#write(end + text)
  }
}

/** The files that sed's `w` commands write to. Each is truncated once, before the script runs. */
export class WrittenFiles {
  readonly #process: Process
  readonly #files = new Map<string, SedOutput>()

  constructor(process: Process) {
    this.#process = process
  }

  /**
   * Opens and truncates a file, unless it is already open. Returns false after printing an error.
   */
  *open(name: string, mark: string): Task<boolean> {
    if (this.#files.has(name)) return true
    const process = this.#process
    if (name === '/dev/stdout' || name === '/dev/stderr') {
      const stream = name === '/dev/stdout' ? process.output : process.errors
      const write = function* (bytes: Bytes): Task<void> {
        yield* stream.write(bytes)
      }
      this.#files.set(name, new SedOutput(write, mark))
      return true
    }
    const opened = process.files.open(name, 'write')
    if (!opened.ok) {
      const what = process.style === 'gnu' ? `couldn't open file ${name}` : `can't open '${name}'`
      yield* process.reportError(`${what}: ${errorText(opened.error)}`)
      return false
    }
    this.#files.set(name, new SedOutput(writerOf(opened.value), mark))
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
export function visibleLine(line: Bytes, width: number): Bytes {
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
    const shown = escapes[byte] ?? (/[\x20-\x7e]/.test(byte) ? byte : octal())
    if (width > 1 && column + shown.length > width - 1) {
      text += '\\\n'
      column = 0
    }
    text += shown
    column += shown.length
  }
  return bytesOf(`${text}$\n`)
}
