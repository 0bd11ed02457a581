import type { Task } from '../../../../../sim/task'
import { wait } from '../../../../../sim/task'
import type { Bytes } from '../../../../files/bytes'
import type { Expression } from '../../../../regex/expression'
import type { Process } from '../../../process'
import type { Input } from '../../../streams'
import { expressionOf } from './compiler'

/** Splits an input stream into awk records. The separator can change between records. */
export class Records {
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
    const rest = this.#process.busy()
    if (rest) yield* wait(rest)
    if (separator === '') return yield* this.#paragraph()
    const expression = separator.length > 1 ? expressionOf(separator) : undefined
    return yield* this.#until(separator, expression)
  }

  *#until(separator: string, expression: Expression | undefined): Task<Bytes | undefined> {
    let from = this.#at
    for (;;) {
      const found = expression?.search(this.#buffer, this.#at)
      const begin = expression ? (found?.[0] ?? -1) : this.#buffer.indexOf(separator, from)
      const end = expression ? (found?.[1] ?? -1) : begin + 1
      // A regex match that reaches the end of the buffer could continue in the next chunk, so it is
      // accepted only at the end of the input.
      if (
        begin >= 0 &&
        end > begin &&
        (!expression || end < this.#buffer.length || this.#isEnded)
      ) {
        const record = this.#buffer.slice(this.#at, begin)
        this.#at = end
        return record
      }
      from = this.#buffer.length - this.#at
      if (this.#isEnded || !(yield* this.#more())) break
    }
    if (this.#at >= this.#buffer.length) return undefined
    const last = this.#buffer.slice(this.#at)
    this.#at = this.#buffer.length
    // If the separator is a regex, strip the final newline from the last record.
    return expression ? last.replace(/\n$/, '') : last
  }

  *#paragraph(): Task<Bytes | undefined> {
    do {
      while (this.#buffer[this.#at] === '\n') this.#at++
    } while (this.#at >= this.#buffer.length && (yield* this.#more()))
    const record = yield* this.#until('\n\n', paragraphEnd)
    return record?.replace(/\n+$/, '')
  }

  /** Appends the next chunk of input to the buffer. Returns false at the end of the input. */
  *#more(): Task<boolean> {
    const part = this.#isEnded ? '' : yield* this.#input.read()
    if (part === '') this.#isEnded = true
    this.#buffer = this.#buffer.slice(this.#at) + part
    this.#at = 0
    return part !== ''
  }
}

const paragraphEnd = expressionOf('\\n\\n+')
