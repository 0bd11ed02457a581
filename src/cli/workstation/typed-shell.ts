import type { TypedAnswer } from '../../lab/commands'
import { Future, type Task, wait } from '../../sim/task'
import { seconds } from '../../sim/time'
import { type Bytes, bytesOf, textOf } from '../../userland/files/bytes'
import type { UserFiles } from '../../userland/files/file-system'
import { runWithoutTerminal } from '../../userland/shell/language/start'
import type { Computer } from '../../userland/shell/process'
import type { RunningProcess } from '../../userland/shell/running-process'
import { type Input, outputTo } from '../../userland/shell/streams'

const interrupt = '\x03'
/** Ctrl+C is pressed when the program has been silent for so long; a new job may speak as long. */
const patience = seconds(1)
/** What a program prints beyond this is not kept. */
const outputMax = 8 * 2 ** 20

const afterInterrupt = (typed: Bytes) =>
  typed.slice(typed.indexOf(interrupt) + 1).replace(/^\n/, '')

export interface ShellPlace {
  readonly computer: Computer
  readonly files: UserFiles
  readonly variables: ReadonlyMap<string, string>
}

/**
 * A shell that is typed at without a terminal. What a running program does not read, the shell does;
 * the end of what was typed is the end of the program's input.
 */
export class TypedShell implements Input {
  readonly #place: ShellPlace
  #process: RunningProcess | undefined
  #typed: Bytes = ''
  #more = new Future<void>()
  #pressed = new Future<void>()
  #isAtPrompt = false
  #status = 0
  #stdout = ''
  #stderr = ''
  /** Counts what was printed and read. */
  #activity = 0
  #answer: Future<TypedAnswer> | undefined
  /** What ran in the background when the shell last had its prompt back. */
  #jobs: ReadonlySet<number> = new Set()

  constructor(place: ShellPlace) {
    this.#place = place
  }

  /** Resolves when the shell has its prompt back. Only one at a time. */
  type(text: string): Future<TypedAnswer> {
    const answer = new Future<TypedAnswer>()
    this.#answer = answer
    this.#typed = bytesOf(text.endsWith('\n') ? text : `${text}\n`)
    if (!this.#process) this.#begin()
    const more = this.#more
    this.#more = new Future()
    more.resolve()
    return answer
  }

  /** Presses Ctrl+C as often as it was typed; to be run beside the shell. */
  *interrupts(): Task<void> {
    const answer = this.#answer
    while (answer && !answer.done && this.#typed.includes(interrupt)) {
      const before = this.#activity
      yield* wait(this.#place.computer.sleep(patience))
      if (answer.done || before !== this.#activity) continue
      this.#typed = afterInterrupt(this.#typed)
      const pressed = this.#pressed
      this.#pressed = new Future()
      this.#interrupt()
      pressed.resolve()
    }
  }

  /** Ends what runs in the shell; the shell itself only when nothing else does. */
  #interrupt(): void {
    const shell = this.#process
    const running = this.#place.computer.processes.all.filter(
      (process) => process !== shell && process.group === shell?.group,
    )
    if (running.length === 0) shell?.signal('INT')
    for (const process of running) process.signal('INT')
  }

  *read(max = Number.POSITIVE_INFINITY): Task<Bytes> {
    for (;;) {
      if (this.#isAtPrompt) {
        // There is nothing left to end.
        while (this.#typed.startsWith(interrupt)) this.#typed = afterInterrupt(this.#typed)
        if (this.#typed === '') {
          if (this.#hasNewJob()) yield* wait(this.#place.computer.sleep(patience))
          this.#tell(this.#status)
          yield* wait(this.#more)
          continue
        }
      }
      const stop = this.#typed.indexOf(interrupt)
      if (stop === 0) {
        yield* wait(this.#pressed)
        continue
      }
      const part = this.#typed.slice(0, Math.min(max, stop < 0 ? this.#typed.length : stop))
      this.#typed = this.#typed.slice(part.length)
      this.#activity++
      if (part !== '') this.#isAtPrompt = false
      return part
    }
  }

  /** Whether the last lines sent something to the background, which may have something to say. */
  #hasNewJob(): boolean {
    const shell = this.#process
    const jobs = this.#place.computer.processes.all.filter(({ parent }) => parent === shell?.pid)
    const isNew = jobs.some(({ pid }) => !this.#jobs.has(pid))
    this.#jobs = new Set(jobs.map(({ pid }) => pid))
    return isNew
  }

  #begin(): void {
    const { computer, files, variables } = this.#place
    const onPrompt = (status: number) => {
      this.#status = status
      this.#isAtPrompt = true
    }
    this.#process = computer.processes.start({
      program: (process) => runWithoutTerminal(process, onPrompt),
      args: ['bash'],
      // The next one begins in the home folder, wherever this one goes.
      files: files.copy(),
      variables,
      input: this,
      parent: 1,
      output: outputTo((bytes) => {
        this.#stdout = this.#append(this.#stdout, bytes)
      }),
      errors: outputTo((bytes) => {
        this.#stderr = this.#append(this.#stderr, bytes)
      }),
    })
    this.#process?.exited.onDone((code) => {
      this.#process = undefined
      this.#tell(code)
    })
  }

  /** Output beyond `outputMax` is no activity, so that Ctrl+C reaches a program such as `yes`. */
  #append(output: Bytes, bytes: Bytes): Bytes {
    if (output.length >= outputMax) return output
    this.#activity++
    return output + bytes
  }

  #tell(exitCode: number): void {
    const answer = this.#answer
    const { stdout, stderr } = { stdout: textOf(this.#stdout), stderr: textOf(this.#stderr) }
    this.#answer = undefined
    if (answer) {
      this.#stdout = ''
      this.#stderr = ''
    }
    answer?.resolve({ stdout, stderr, exitCode })
  }
}
