import type { Task } from '../../../../../sim/task'
import { textOf } from '../../../../files/bytes'
import { errorText } from '../../../../files/errno'
import type { Process } from '../../../process'
import { Lines, openQuietly } from '../sources'
import type { Json } from './json'
import { JsonReader } from './json-reader'

interface Reading {
  /** Whether each input line is a string and is not parsed as JSON (`--raw-input`). */
  readonly isRaw: boolean
  /**
   * Whether to read all input as one value (`--slurp`): an array, or a single string for raw input.
   */
  readonly isWhole: boolean
}

/** Reads jq's input values from each file in turn, like upstream's `jq_util_input_next_input`. */
export class JqInput {
  readonly #process: Process
  readonly #reading: Reading
  readonly #rest: string[]
  readonly #reader = new JsonReader()
  #lines: Lines | undefined
  #isEnded = false
  name = '<stdin>'
  /** The number of lines read from the current file. */
  line = 0
  hasFailed = false

  constructor(process: Process, names: readonly string[], reading: Reading) {
    this.#process = process
    this.#reading = reading
    this.#rest = names.length > 0 ? names.toReversed() : ['-']
  }

  /**
   * Returns the next input value, or undefined at the end of the input. Throws `JsonParseError`.
   */
  *next(): Task<Json | undefined> {
    const { isRaw, isWhole } = this.#reading
    if (!isWhole) return yield* isRaw ? this.#rawLine() : this.#value()
    if (this.#isEnded) return undefined
    if (isRaw) {
      let text = ''
      for (let line = yield* this.#line(); line !== undefined; line = yield* this.#line())
        text += line
      this.#isEnded = true
      return text
    }
    const all: Json[] = []
    for (let value = yield* this.#value(); value !== undefined; value = yield* this.#value()) {
      all.push(value)
    }
    return all
  }

  *#rawLine(): Task<Json | undefined> {
    const line = yield* this.#line()
    return line?.replace(/\n$/, '')
  }

  *#value(): Task<Json | undefined> {
    while (this.#reader.ready.length === 0 && !this.#isEnded) {
      const line = yield* this.#line()
      if (line !== undefined) this.#reader.push(line)
      else {
        this.#isEnded = true
        this.#reader.end()
      }
    }
    return this.#reader.ready.shift()
  }

  /** Returns the next line with its newline, if it has one. Opens the next file when needed. */
  *#line(): Task<string | undefined> {
    for (;;) {
      const line = this.#lines && (yield* this.#lines.next())
      if (line !== undefined) {
        const isWhole = this.#lines?.isWhole ?? false
        if (isWhole) this.line++
        return textOf(line) + (isWhole ? '\n' : '')
      }
      const name = this.#rest.pop()
      if (name === undefined) return undefined
      const input = openQuietly(this.#process, name)
      this.#lines = undefined
      if (typeof input === 'string') {
        const text = `jq: error: Could not open file ${name}: ${errorText(input)}\n`
        yield* this.#process.errors.write(text)
        this.hasFailed = true
        continue
      }
      this.name = name === '-' ? '<stdin>' : name
      this.line = 0
      this.#lines = new Lines(this.#process, input)
    }
  }
}
