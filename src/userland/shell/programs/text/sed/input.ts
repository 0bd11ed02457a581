import type { Task } from '../../../../../sim/task'
import type { Bytes } from '../../../../files/bytes'
import { errorText } from '../../../../files/errno'
import type { Process } from '../../../process'
import { Lines, openQuietly } from '../sources'

/** The lines of all files, with a look at whether another one follows: `$` is the last. */
export class SedInput {
  readonly #process: Process
  readonly #rest: string[]
  readonly #mark: string
  /** Each file has its own first and last line. */
  readonly #isSeparate: boolean
  #lines: Lines | undefined
  #ahead: { readonly line: Bytes; readonly isWhole: boolean } | undefined
  /** The file that was begun when the line ahead was read. */
  name = '-'
  isWhole = true
  /** The exit code of what could not be read. */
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

  /** Goes on to the next file, where each is edited by itself. */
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
