import type { Task } from '../../../../../sim/task'
import type { Bytes } from '../../../../../std/bytes'
import { errorText } from '../../../../files/errno'
import type { Process } from '../../../process'
import { LineReader, openQuietly } from '../inputs'

/**
 * Reads sed's input lines from each file in turn. It reads ahead on demand, to detect the last line
 * for `$`.
 */
export class SedInput {
  readonly #process: Process
  readonly #remainingFiles: string[]
  readonly #delimiter: string
  /** Whether input ends at the end of each file (`-s`, `-i`), until the caller calls `nextFile`. */
  readonly #isSeparate: boolean
  #lines: LineReader | undefined
  #lookahead: { readonly line: Bytes; readonly isTerminated: boolean } | undefined
  /**
   * The name of the most recently opened file. Reading ahead can already have opened the next file.
   */
  name = '-'
  /** Whether the line that `next` last returned ended with the delimiter. */
  isTerminated = true
  /** The exit code caused by unreadable input files, or 0. */
  code = 0

  constructor(
    process: Process,
    names: readonly string[],
    { delimiter, isSeparate }: { delimiter: string; isSeparate: boolean },
  ) {
    this.#process = process
    this.#remainingFiles = names.toReversed()
    this.#delimiter = delimiter
    this.#isSeparate = isSeparate
  }

  *next(): Task<Bytes | undefined> {
    yield* this.#readAhead()
    const ahead = this.#lookahead
    this.#lookahead = undefined
    if (!ahead) return undefined
    this.isTerminated = ahead.isTerminated
    return ahead.line
  }

  *isLast(): Task<boolean> {
    yield* this.#readAhead()
    return !this.#lookahead
  }

  /**
   * Opens the next readable file, for `-s` and `-i`. Returns its name, or undefined if none is
   * left.
   */
  *nextFile(): Task<string | undefined> {
    this.#lines = undefined
    while (this.#remainingFiles.length > 0) {
      if (yield* this.#open()) return this.name
    }
    return undefined
  }

  *#readAhead(): Task<void> {
    while (!this.#lookahead) {
      const line = this.#lines && (yield* this.#lines.next())
      if (line !== undefined) {
        this.#lookahead = { line, isTerminated: this.#lines?.isTerminated ?? true }
        return
      }
      if (this.#isSeparate || this.#remainingFiles.length === 0) return
      yield* this.#open()
    }
  }

  *#open(): Task<boolean> {
    const process = this.#process
    const name = this.#remainingFiles.pop() as string
    const input = openQuietly(process, name)
    if (typeof input !== 'string') {
      this.name = name
      this.#lines = new LineReader(process, input, this.#delimiter)
      return true
    }
    this.#lines = undefined
    const isGnu = process.style === 'gnu'
    if (!isGnu && input === 'EISDIR') return false
    const message = input === 'EISDIR' ? `read error on ${name}` : `can't read ${name}`
    yield* process.reportError(`${isGnu ? message : name}: ${errorText(input)}`)
    this.code = isGnu ? 2 : 1
    if (input === 'EISDIR') {
      this.code = 4
      this.#remainingFiles.length = 0
    }
    return false
  }
}
