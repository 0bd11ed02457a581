import type { Task } from '../../../../../sim/task'
import { wait } from '../../../../../sim/task'
import type { Bytes } from '../../../../files/bytes'
import type { Expression } from '../../../../regex/expression'
import type { Process } from '../../../process'
import type { Input } from '../../../streams'
import { expressionOf } from './compiler'

/** An input by its records: what separates them may change on the way. */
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

  /** By RS: a character, `''` for paragraphs, or an expression. */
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
      // What reaches the end of what is known may go on behind it.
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
    // The last line has its end, whatever separates the records.
    return expression ? last.replace(/\n$/, '') : last
  }

  *#paragraph(): Task<Bytes | undefined> {
    do {
      while (this.#buffer[this.#at] === '\n') this.#at++
    } while (this.#at >= this.#buffer.length && (yield* this.#more()))
    const record = yield* this.#until('\n\n', paragraphEnd)
    return record?.replace(/\n+$/, '')
  }

  *#more(): Task<boolean> {
    const part = this.#isEnded ? '' : yield* this.#input.read()
    if (part === '') this.#isEnded = true
    this.#buffer = this.#buffer.slice(this.#at) + part
    this.#at = 0
    return part !== ''
  }
}

const paragraphEnd = expressionOf('\\n\\n+')
