import type { Task } from '../../../../../sim/task'
import { type Bytes, textOf } from '../../../../files/bytes'
import { errorText } from '../../../../files/errno'
import type { Process } from '../../../process'
import { openQuietly } from '../sources'
import { AwkFault } from './fault'
import { Records } from './records'
import type { Variables } from './variables'

/**
 * awk's main input: the records of the files in ARGV, or of standard input if ARGV names no file.
 */
export class MainInput {
  readonly #process: Process
  readonly #variables: Variables
  #records: Records | undefined
  #argument = 1
  #hasBegun = false
  hasFailed = false

  constructor(process: Process, variables: Variables) {
    this.#process = process
    this.#variables = variables
  }

  /** Returns the next record and increments NR and FNR. Undefined after the last file. */
  *next(): Task<Bytes | undefined> {
    for (;;) {
      const record = this.#records && (yield* this.#records.next(this.#variables.text('RS')))
      if (record !== undefined) {
        this.#variables.count('NR')
        this.#variables.count('FNR')
        return record
      }
      if (!(yield* this.#nextFile())) return undefined
    }
  }

  /** Skips the rest of the current file, for `nextfile`. */
  skipFile(): void {
    this.#records = undefined
  }

  /**
   * Opens the next input file, applying any `NAME=VALUE` arguments before it. Returns false if no
   * file is left.
   */
  *#nextFile(): Task<boolean> {
    const variables = this.#variables
    this.#records = undefined
    for (;;) {
      const word = variables.argument(this.#argument++)
      if (word === undefined) break
      const [, name, value = ''] = /^([A-Za-z_]\w*)=(.*)$/s.exec(word) ?? []
      if (name !== undefined) variables.assign(name, value)
      else if (word !== '' && (yield* this.#open(word))) return true
    }
    if (this.#hasBegun) return false
    this.#hasBegun = true
    this.#records = new Records(this.#process, this.#process.input)
    return true
  }

  *#open(word: Bytes): Task<boolean> {
    this.#hasBegun = true
    const name = textOf(word)
    const input = openQuietly(this.#process, name)
    if (typeof input === 'string') {
      // mawk exits when it cannot open a file. busybox continues with the next file.
      const why = errorText(input)
      if (this.#process.style === 'gnu') throw new AwkFault(`cannot open ${name} (${why})`)
      yield* this.#process.reportError(`${name}: ${why}`)
      this.hasFailed = true
      return false
    }
    this.#variables.put('FILENAME', word)
    this.#variables.put('FNR', 0)
    this.#records = new Records(this.#process, input)
    return true
  }
}
