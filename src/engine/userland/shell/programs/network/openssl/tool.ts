import type { Task } from '../../../../../sim/task'
import { type Bytes, textOf } from '../../../../../std/bytes'
import { type Gap, recordError } from '../../../../../std/gap'
import { pemBlocks } from '../../../../../std/pem'
import type { Process } from '../../../process'
import { readAll, readPath } from '../../../streams'
import type { OpensslFlags } from './flags'

/** One run of an openssl command, with its flags and its files. */
export class OpensslTool {
  readonly process: Process
  readonly name: string
  readonly flags: OpensslFlags

  constructor(process: Process, name: string, flags: OpensslFlags) {
    this.process = process
    this.name = name
    this.flags = flags
  }

  random(count: number): Bytes {
    const { computer } = this.process
    return Array.from({ length: count }, () => String.fromCharCode(computer.random(256))).join('')
  }

  /** Converts PEM to DER if `-outform` selects it. */
  encode(text: string): Bytes {
    const isDer = this.flags.value('outform')?.toUpperCase() === 'DER'
    return isDer ? (pemBlocks(text)[0]?.bytes ?? '') : text
  }

  *fail(error: string | Gap): Task<number> {
    yield* this.process.errors.write(`${recordError(this.process.computer, error)}\n`)
    return 1
  }

  /**
   * Reads a file, or standard input if `path` is undefined. Returns undefined after printing an
   * error if the file cannot be read.
   */
  *read(path: string | undefined, description: string): Task<string | undefined> {
    if (path === undefined) return yield* readAll(this.process.input)
    const content = yield* readPath(this.process.files, path)
    if (content.ok) return content.value
    yield* this.process.errors.write(
      `Could not open file or uri for loading ${description} from ${path}\n`,
    )
    return undefined
  }

  /** Reads the file that a flag names. Empty if the flag is absent or the file can't be read. */
  *readOptional(flag: string): Task<string> {
    const path = this.flags.value(flag)
    const content = path === undefined ? undefined : yield* readPath(this.process.files, path)
    return content?.ok ? textOf(content.value) : ''
  }

  /**
   * Writes to a file, by default the `-out` file, or to standard output if there is none. Returns
   * the exit code.
   */
  *write(text: Bytes, path = this.flags.value('out'), mode = 0o644): Task<number> {
    if (path === undefined) {
      yield* this.process.write(text)
      return 0
    }
    if (this.process.files.write(path, text, mode).ok) return 0
    return yield* this.fail(`Can't open "${path}" for writing, Permission denied`)
  }
}

export type OpensslCommand = (tool: OpensslTool) => Task<number>
