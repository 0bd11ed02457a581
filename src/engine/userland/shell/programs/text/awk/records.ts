import type { Task } from '../../../../../sim/task'
import { wait } from '../../../../../sim/task'
import type { Bytes } from '../../../../../std/bytes'
import type { Expression } from '../../../../../std/regex/expression'
import type { Process } from '../../../process'
import type { Input } from '../../../streams'
import { compileAwkRegex } from './compiler'

/** Splits an input stream into awk records. The separator can change between records. */
export class RecordReader {
  readonly #process: Process
  readonly #input: Input
  #buffer: Bytes = ''
  #at = 0
  #isEnded = false

  constructor(process: Process, input: Input) {
    this.#process = process
    this.#input = input
  }

  /**
   * Returns the next record, or undefined at the end of the input. `separator` is RS: a single
   * character, `''` for paragraph mode, or a regex.
   */
  *next(separator: string): Task<Bytes | undefined> {
    const pause = this.#process.busy()
    if (pause) yield* wait(pause)
    if (separator === '') return yield* this.#readParagraph()
    const expression = separator.length > 1 ? compileAwkRegex(separator) : undefined
    return yield* this.#readUntil(separator, expression)
  }

  *#readUntil(separator: string, expression: Expression | undefined): Task<Bytes | undefined> {
    let from = this.#at
    for (;;) {
      const found = expression?.search(this.#buffer, this.#at)
      const start = expression ? (found?.[0] ?? -1) : this.#buffer.indexOf(separator, from)
      const end = expression ? (found?.[1] ?? -1) : start + 1
      // A regex match that reaches the end of the buffer could continue in the next chunk, so it is
      // accepted only at the end of the input.
      if (
        start >= 0 &&
        end > start &&
        (!expression || end < this.#buffer.length || this.#isEnded)
      ) {
        const record = this.#buffer.slice(this.#at, start)
        this.#at = end
        return record
      }
      from = this.#buffer.length - this.#at
      if (this.#isEnded || !(yield* this.#fillBuffer())) break
    }
    if (this.#at >= this.#buffer.length) return undefined
    const last = this.#buffer.slice(this.#at)
    this.#at = this.#buffer.length
    // If the separator is a regex, strip the final newline from the last record.
    return expression ? last.replace(/\n$/, '') : last
  }

  *#readParagraph(): Task<Bytes | undefined> {
    do {
      while (this.#buffer[this.#at] === '\n') this.#at++
    } while (this.#at >= this.#buffer.length && (yield* this.#fillBuffer()))
    const record = yield* this.#readUntil('\n\n', paragraphEnd)
    return record?.replace(/\n+$/, '')
  }

  /** Appends the next chunk of input to the buffer. Returns false at the end of the input. */
  *#fillBuffer(): Task<boolean> {
    const chunk = this.#isEnded ? '' : yield* this.#input.read()
    if (chunk === '') this.#isEnded = true
    this.#buffer = this.#buffer.slice(this.#at) + chunk
    this.#at = 0
    return chunk !== ''
  }
}

const paragraphEnd = compileAwkRegex('\\n\\n+')
