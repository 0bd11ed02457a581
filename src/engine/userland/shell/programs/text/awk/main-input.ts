import type { Task } from '../../../../../sim/task'
import { type Bytes, textOf } from '../../../../../std/bytes'
import { errorText } from '../../../../files/errno'
import type { Process } from '../../../process'
import { openQuietly } from '../inputs'
import { RecordReader } from './records'
import { AwkRuntimeError } from './runtime-error'
import type { AwkVariables } from './variables'

/**
 * awk's main input: the records of the files in ARGV, or of standard input if ARGV names no file.
 */
export class MainInput {
  readonly #process: Process
  readonly #variables: AwkVariables
  #records: RecordReader | undefined
  #argumentIndex = 1
  #hasStarted = false
  hasFailed = false

  constructor(process: Process, variables: AwkVariables) {
    this.#process = process
    this.#variables = variables
  }

  /** Returns the next record and increments NR and FNR. Undefined after the last file. */
  *next(): Task<Bytes | undefined> {
    for (;;) {
      const record = this.#records && (yield* this.#records.next(this.#variables.text('RS')))
      if (record !== undefined) {
        this.#variables.increment('NR')
        this.#variables.increment('FNR')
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
      const argument = variables.argument(this.#argumentIndex++)
      if (argument === undefined) break
      const [, name, value = ''] = /^([A-Za-z_]\w*)=(.*)$/s.exec(argument) ?? []
      if (name !== undefined) variables.assign(name, value)
      else if (argument !== '' && (yield* this.#open(argument))) return true
    }
    if (this.#hasStarted) return false
    this.#hasStarted = true
    this.#records = new RecordReader(this.#process, this.#process.input)
    return true
  }

  *#open(argument: Bytes): Task<boolean> {
    this.#hasStarted = true
    const name = textOf(argument)
    const input = openQuietly(this.#process, name)
    if (typeof input === 'string') {
      // mawk exits when it cannot open a file. busybox continues with the next file.
      const reason = errorText(input)
      if (this.#process.style === 'gnu')
        throw new AwkRuntimeError(`cannot open ${name} (${reason})`)
      yield* this.#process.reportError(`${name}: ${reason}`)
      this.hasFailed = true
      return false
    }
    this.#variables.put('FILENAME', argument)
    this.#variables.put('FNR', 0)
    this.#records = new RecordReader(this.#process, input)
    return true
  }
}
