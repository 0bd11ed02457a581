import type { Task } from '../../../../../sim/task'
import { textOf } from '../../../../../std/bytes'
import { errorText } from '../../../../files/errno'
import type { Process } from '../../../process'
import { LineReader, openQuietly } from '../inputs'
import type { Json } from './json'
import { JsonReader } from './json-reader'

interface InputMode {
  /** Whether each input line is a string and is not parsed as JSON (`--raw-input`). */
  readonly isRaw: boolean
  /**
   * Whether to read all input as one value (`--slurp`): an array, or a single string for raw input.
   */
  readonly isSlurp: boolean
}

/** Reads jq's input values from each file in turn, like upstream's `jq_util_input_next_input`. */
export class JqInput {
  readonly #process: Process
  readonly #mode: InputMode
  readonly #remainingFiles: string[]
  readonly #reader = new JsonReader()
  #lines: LineReader | undefined
  #isEnded = false
  name = '<stdin>'
  /** The number of lines read from the current file. */
  line = 0
  hasFailed = false

  constructor(process: Process, names: readonly string[], mode: InputMode) {
    this.#process = process
    this.#mode = mode
    this.#remainingFiles = names.length > 0 ? names.toReversed() : ['-']
  }

  /**
   * Returns the next input value, or undefined at the end of the input. Throws `JsonParseError`.
   */
  *next(): Task<Json | undefined> {
    const { isRaw, isSlurp } = this.#mode
    if (!isSlurp) return yield* isRaw ? this.#readRawLine() : this.#readValue()
    if (this.#isEnded) return undefined
    if (isRaw) {
      let text = ''
      for (let line = yield* this.#readLine(); line !== undefined; line = yield* this.#readLine())
        text += line
      this.#isEnded = true
      return text
    }
    const all: Json[] = []
    for (
      let value = yield* this.#readValue();
      value !== undefined;
      value = yield* this.#readValue()
    ) {
      all.push(value)
    }
    return all
  }

  *#readRawLine(): Task<Json | undefined> {
    const line = yield* this.#readLine()
    return line?.replace(/\n$/, '')
  }

  *#readValue(): Task<Json | undefined> {
    while (this.#reader.ready.length === 0 && !this.#isEnded) {
      const line = yield* this.#readLine()
      if (line !== undefined) this.#reader.push(line)
      else {
        this.#isEnded = true
        this.#reader.end()
      }
    }
    return this.#reader.ready.shift()
  }

  /** Returns the next line with its newline, if it has one. Opens the next file when needed. */
  *#readLine(): Task<string | undefined> {
    for (;;) {
      const line = this.#lines && (yield* this.#lines.next())
      if (line !== undefined) {
        const isTerminated = this.#lines?.isTerminated ?? false
        if (isTerminated) this.line++
        return textOf(line) + (isTerminated ? '\n' : '')
      }
      const name = this.#remainingFiles.pop()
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
      this.#lines = new LineReader(this.#process, input)
    }
  }
}
