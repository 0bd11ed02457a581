import type { Task } from '../../../../../sim/task'
import { type Bytes, textOf } from '../../../../files/bytes'
import { errorText } from '../../../../files/errno'
import type { Process } from '../../../process'
import { openQuietly } from '../sources'
import { AwkFault } from './fault'
import { Records } from './records'
import type { Variables } from './variables'

/** The records of all files that the command line names, or of the standard input. */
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

  /** What is left of the file is passed over. */
  skipFile(): void {
    this.#records = undefined
  }

  /** An argument may be an assignment instead of a name. */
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
      // Mawk gives up; busybox goes on to the next.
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
