import type { Task } from '../../../../../sim/task'
import type { Bytes } from '../../../../files/bytes'
import { errorText } from '../../../../files/errno'
import type { Process } from '../../../process'
import { Lines, openQuietly } from '../sources'

/**
 * Reads sed's input lines from each file in turn. It reads ahead on demand, to detect the last line
 * for `$`.
 */
export class SedInput {
  readonly #process: Process
  readonly #rest: string[]
  readonly #mark: string
  /** Whether input ends at the end of each file (`-s`, `-i`), until the caller calls `nextFile`. */
  readonly #isSeparate: boolean
  #lines: Lines | undefined
  #ahead: { readonly line: Bytes; readonly isWhole: boolean } | undefined
  /**
   * The name of the most recently opened file. Reading ahead can already have opened the next file.
   */
  name = '-'
  /** Whether the line that `next` last returned ended with the delimiter. */
  isWhole = true
  /** The exit code caused by unreadable input files, or 0. */
  code = 0

  constructor(
    process: Process,
    names: readonly string[],
    { mark, isSeparate }: { mark: string; isSeparate: boolean },
  ) {
    this.#process = process
    this.#rest = names.toReversed()
    this.#mark = mark
    this.#isSeparate = isSeparate
  }

  *next(): Task<Bytes | undefined> {
    yield* this.#look()
    const ahead = this.#ahead
    this.#ahead = undefined
    if (!ahead) return undefined
    this.isWhole = ahead.isWhole
    return ahead.line
  }

  *isLast(): Task<boolean> {
    yield* this.#look()
    return !this.#ahead
  }

  /**
   * Opens the next readable file, for `-s` and `-i`. Returns its name, or undefined if none is
   * left.
   */
  *nextFile(): Task<string | undefined> {
    this.#lines = undefined
    while (this.#rest.length > 0) {
      if (yield* this.#open()) return this.name
    }
    return undefined
  }

  *#look(): Task<void> {
    while (!this.#ahead) {
      const line = this.#lines && (yield* this.#lines.next())
      if (line !== undefined) {
        this.#ahead = { line, isWhole: this.#lines?.isWhole ?? true }
        return
      }
      if (this.#isSeparate || this.#rest.length === 0) return
      yield* this.#open()
    }
  }

  *#open(): Task<boolean> {
    const process = this.#process
    const name = this.#rest.pop() as string
    const input = openQuietly(process, name)
    if (typeof input !== 'string') {
      this.name = name
      this.#lines = new Lines(process, input, this.#mark)
      return true
    }
    this.#lines = undefined
    const isGnu = process.style === 'gnu'
    if (!isGnu && input === 'EISDIR') return false
    const what = input === 'EISDIR' ? `read error on ${name}` : `can't read ${name}`
    yield* process.reportError(`${isGnu ? what : name}: ${errorText(input)}`)
    this.code = isGnu ? 2 : 1
    if (input === 'EISDIR') {
      this.code = 4
      this.#rest.length = 0
    }
    return false
  }
}
