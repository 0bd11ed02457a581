import { Future, type Task, wait } from '../../../../sim/task'
import type { Micros } from '../../../../sim/time'
import { type Bytes, bytesOf } from '../../../../std/bytes'
import { errorText } from '../../../files/errno'
import type { UserFiles } from '../../../files/file-system'
import type { Computer, OpenFiles, Process, ProcessImage, Style, Terminal } from '../../process'
import type { Signal } from '../../signals'
import type { Input, Output } from '../../streams'
import { CommandFailure } from '../control'
import type { Shell } from '../shell'

/**
 * The `Process` that a builtin runs as, so that a program's code can run inside the shell without a
 * fork.
 */
export class Applet implements Process {
  readonly args: readonly string[]
  readonly input: Input
  readonly output: Output
  readonly errors: Output
  readonly others: OpenFiles
  readonly #shell: Shell

  constructor(shell: Shell, args: readonly string[]) {
    this.#shell = shell
    this.args = args
    const { input, output, errors, others = new Map() } = shell.descriptors.standard()
    this.input = input
    this.output = output
    this.errors = errors
    this.others = others
  }

  get pid(): number {
    return this.#shell.process.pid
  }

  get variables(): Map<string, string> {
    return this.#shell.variables.exported()
  }

  get files(): UserFiles {
    return this.#shell.files
  }

  get isTyped(): boolean {
    return this.#shell.process.isTyped
  }

  get terminal(): Terminal | undefined {
    return this.#shell.process.terminal
  }

  /**
   * The program variant that a builtin behaves as: busybox in ash, and GNU in bash and dash, whose
   * builtins are closer to GNU coreutils.
   */
  get style(): Style {
    return this.#shell.dialect === 'ash' ? 'busybox' : 'gnu'
  }

  get computer(): Computer {
    return this.#shell.process.computer
  }

  print(text: string): Task<void> {
    return this.write(bytesOf(text))
  }

  *write(bytes: Bytes): Task<void> {
    const pause = this.busy(1 + (bytes.length >> 7))
    if (pause) yield* wait(pause)
    if (yield* this.output.write(bytes)) return
    const { computer, pid } = this
    const { fault } = this.output
    if (fault) {
      yield* this.reportError(`write error: ${errorText(fault)}`)
      throw new CommandFailure(1)
    }
    const self = computer.processes.find(pid)
    self?.signal('PIPE')
    if (self?.terminatedBy) yield* wait(new Future<void>())
    yield* this.reportError('write error: Broken pipe')
    throw new CommandFailure(1)
  }

  /**
   * Prints an error message with the shell's prefix. Bash and dash also include the builtin's name.
   */
  *reportError(text: string): Task<void> {
    const shell = this.#shell
    // busybox's ash prefixes these errors with only the base name of the shell's `argv[0]`.
    if (shell.dialect !== 'ash') yield* shell.reportError(text, this.args[0])
    else yield* shell.printError(`${shell.process.args[0]?.split('/').at(-1)}: ${text}\n`)
  }

  busy(steps?: number): Future<void> | undefined {
    return this.#shell.process.busy(steps)
  }

  compute(time: Micros): Future<void> {
    return this.#shell.process.compute(time)
  }

  spin(cpus?: number): Future<void> {
    return this.#shell.process.spin(cpus)
  }

  handle(signal: Signal, handler: 'ignore' | (() => void) | undefined): void {
    this.#shell.process.handle(signal, handler)
  }

  exit(code: number): void {
    this.#shell.process.exit(code)
  }

  exec(image: ProcessImage): Task<number> {
    return this.#shell.process.exec(image)
  }
}
