import { type Task, wait } from '../../../../../sim/task'
import { type Bytes, textOf } from '../../../../../std/bytes'
import { errorText } from '../../../../files/errno'
import type { Process } from '../../../process'
import { openQuietly } from '../inputs'
import { readFromShell, writeToShell } from '../popen'
import { RecordReader } from './records'
import { AwkRuntimeError } from './runtime-error'

interface OutputStream {
  readonly write: (bytes: Bytes) => Task<void>
  readonly end: () => Task<number>
}

interface InputStream {
  readonly records: RecordReader
  readonly end: () => Task<number>
}

// biome-ignore lint/correctness/useYield: closing a file never blocks
function* closeFile(): Task<number> {
  return 0
}

/**
 * The files and commands that an awk program redirects to or reads with `getline`, by name. Each
 * stays open until `close` or the end of the program.
 */
export class AwkStreams {
  readonly #process: Process
  readonly #outputs = new Map<string, OutputStream>()
  readonly #inputs = new Map<string, InputStream>()

  constructor(process: Process) {
    this.#process = process
  }

  *write(to: '>' | '>>' | '|', name: string, bytes: Bytes): Task<void> {
    const existing = this.#outputs.get(name)
    const stream = existing ?? this.#open(to, textOf(name))
    if (!existing) this.#outputs.set(name, stream)
    yield* stream.write(bytes)
  }

  #open(to: '>' | '>>' | '|', name: string): OutputStream {
    const process = this.#process
    if (to === '|') {
      const { output, end } = writeToShell(process, name)
      return { write: (bytes) => ignoreResult(output.write(bytes)), end }
    }
    if (name === '/dev/stdout' || name === '-') {
      return { write: (bytes) => process.write(bytes), end: closeFile }
    }
    if (name === '/dev/stderr') {
      return { write: (bytes) => ignoreResult(process.errors.write(bytes)), end: closeFile }
    }
    const opened = process.files.open(name, to === '>' ? 'write' : 'append')
    if (!opened.ok) {
      const reason = errorText(opened.error)
      throw new AwkRuntimeError(
        `cannot open "${name}" for output (${reason})`,
        `can't open '${name}': ${reason}`,
      )
    }
    const write = function* (bytes: Bytes): Task<void> {
      opened.value.write(bytes)
      const pause = process.busy(1 + (bytes.length >> 6))
      if (pause) yield* wait(pause)
    }
    return { write, end: closeFile }
  }

  /**
   * Returns the reader for a file or command, opening it on first use. Undefined if the file cannot
   * be opened.
   */
  reader(from: 'file' | 'command', name: string): RecordReader | undefined {
    const existing = this.#inputs.get(name)
    if (existing) return existing.records
    const process = this.#process
    if (from === 'command') {
      const { input, end } = readFromShell(process, textOf(name))
      this.#inputs.set(name, { records: new RecordReader(process, input), end })
    } else {
      const input = openQuietly(process, name === '/dev/stdin' ? '-' : textOf(name))
      if (typeof input === 'string') return undefined
      this.#inputs.set(name, { records: new RecordReader(process, input), end: closeFile })
    }
    return this.#inputs.get(name)?.records
  }

  /** awk's `close`. Returns a command's exit code, 0 for a file, or -1 if `name` is not open. */
  *close(name: string): Task<number> {
    const streams = [this.#outputs.get(name), this.#inputs.get(name)]
    this.#outputs.delete(name)
    this.#inputs.delete(name)
    let code = -1
    for (const stream of streams) if (stream) code = yield* stream.end()
    return code
  }

  *closeAll(): Task<void> {
    for (const name of [...this.#inputs.keys(), ...this.#outputs.keys()]) yield* this.close(name)
  }
}

function* ignoreResult(task: Task<boolean>): Task<void> {
  yield* task
}
