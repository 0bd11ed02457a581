import { type Task, wait } from '../../../../../sim/task'
import { type Bytes, textOf } from '../../../../files/bytes'
import { errorText } from '../../../../files/errno'
import type { Process } from '../../../process'
import { readFromShell, writeToShell } from '../children'
import { openQuietly } from '../sources'
import { AwkFault } from './fault'
import { Records } from './records'

interface Written {
  readonly write: (bytes: Bytes) => Task<void>
  readonly end: () => Task<number>
}

interface Read {
  readonly records: Records
  readonly end: () => Task<number>
}

// biome-ignore lint/correctness/useYield: closing a file never blocks
function* ended(): Task<number> {
  return 0
}

/**
 * The files and commands that an awk program redirects to or reads with `getline`, by name. Each
 * stays open until `close` or the end of the program.
 */
export class AwkStreams {
  readonly #process: Process
  readonly #written = new Map<string, Written>()
  readonly #read = new Map<string, Read>()

  constructor(process: Process) {
    this.#process = process
  }

  *write(to: '>' | '>>' | '|', name: string, bytes: Bytes): Task<void> {
    const known = this.#written.get(name)
    const stream = known ?? this.#open(to, textOf(name))
    if (!known) this.#written.set(name, stream)
    yield* stream.write(bytes)
  }

  #open(to: '>' | '>>' | '|', name: string): Written {
    const process = this.#process
    if (to === '|') {
      const { output, end } = writeToShell(process, name)
      return { write: (bytes) => written(output.write(bytes)), end }
    }
    if (name === '/dev/stdout' || name === '-') {
      return { write: (bytes) => process.write(bytes), end: ended }
    }
    if (name === '/dev/stderr') {
      return { write: (bytes) => written(process.errors.write(bytes)), end: ended }
    }
    const opened = process.files.open(name, to === '>' ? 'write' : 'append')
    if (!opened.ok) {
      const why = errorText(opened.error)
      throw new AwkFault(
        `cannot open "${name}" for output (${why})`,
        `can't open '${name}': ${why}`,
      )
    }
    const write = function* (bytes: Bytes): Task<void> {
      opened.value.write(bytes)
      const rest = process.busy(1 + (bytes.length >> 6))
      if (rest) yield* wait(rest)
    }
    return { write, end: ended }
  }

  /**
   * Returns the reader for a file or command, opening it on first use. Undefined if the file cannot
   * be opened.
   */
  reader(from: 'file' | 'command', name: string): Records | undefined {
    const known = this.#read.get(name)
    if (known) return known.records
    const process = this.#process
    if (from === 'command') {
      const { input, end } = readFromShell(process, textOf(name))
      this.#read.set(name, { records: new Records(process, input), end })
    } else {
      const input = openQuietly(process, name === '/dev/stdin' ? '-' : textOf(name))
      if (typeof input === 'string') return undefined
      this.#read.set(name, { records: new Records(process, input), end: ended })
    }
    return this.#read.get(name)?.records
  }

  /** awk's `close`. Returns a command's exit code, 0 for a file, or -1 if `name` is not open. */
  *close(name: string): Task<number> {
    const streams = [this.#written.get(name), this.#read.get(name)]
    this.#written.delete(name)
    this.#read.delete(name)
    let code = -1
    for (const stream of streams) if (stream) code = yield* stream.end()
    return code
  }

  *closeAll(): Task<void> {
    for (const name of [...this.#read.keys(), ...this.#written.keys()]) yield* this.close(name)
  }
}

function* written(task: Task<boolean>): Task<void> {
  yield* task
}
