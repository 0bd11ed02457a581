import type { TypedLineResult } from '../../lab/commands/commands'
import { Future, type Task, wait } from '../../sim/task'
import { seconds } from '../../sim/time'
import { type Bytes, bytesOf, textOf } from '../../std/bytes'
import type { UserFiles } from '../../userland/files/file-system'
import type { Jobs } from '../../userland/shell/language/jobs'
import { runWithoutTerminal } from '../../userland/shell/language/start'
import type { Computer } from '../../userland/shell/process'
import type { UnixProcess } from '../../userland/shell/running-process'
import { type Input, outputTo } from '../../userland/shell/streams'

const ctrlC = '\x03'
/**
 * How long a program must be idle before a queued Ctrl+C is delivered, and how long to wait for the
 * output of a new background job.
 */
const idleTimeout = seconds(1)
/** A program that never idles, such as `watch`, gets its Ctrl+C after this many idle timeouts. */
const busyTimeoutsMax = 10
/**
 * The maximum number of bytes retained from each of stdout and stderr. Further output is dropped.
 */
const outputMax = 8 * 2 ** 20

const afterInterrupt = (input: Bytes) => input.slice(input.indexOf(ctrlC) + 1).replace(/^\n/, '')

export interface HeadlessShellOptions {
  readonly computer: Computer
  readonly files: UserFiles
  readonly variables: ReadonlyMap<string, string>
  /** Whether programs that aren't simulated count as a success. See `Process.isTyped`. */
  readonly guesses?: boolean | undefined
}

/**
 * A shell without a terminal, driven by submitted lines of input. Input that the running program
 * doesn't read goes to the shell, and the end of the submitted input is the program's EOF.
 */
export class HeadlessShell implements Input {
  readonly #options: HeadlessShellOptions
  #process: UnixProcess | undefined
  #input: Bytes = ''
  #inputAvailable = new Future<void>()
  #interrupted = new Future<void>()
  #isAtPrompt = false
  #status = 0
  #stdout = ''
  #stderr = ''
  /**
   * Counts the reads and writes on the shell's standard streams. While the count stays the same,
   * the running program is considered idle.
   */
  #activity = 0
  #result: Future<TypedLineResult> | undefined
  /** The PIDs of the background jobs at the last prompt. */
  #jobs: ReadonlySet<number> = new Set()
  /** The shell's job table, which also has the jobs of the current line. */
  #jobTable: Jobs | undefined

  constructor(options: HeadlessShellOptions) {
    this.#options = options
  }

  /**
   * Submits input, and resolves to the output and exit code when the shell is back at its prompt.
   * Only one call may be in progress at a time.
   */
  type(text: string, guesses = false): Future<TypedLineResult> {
    const result = new Future<TypedLineResult>()
    this.#result = result
    this.#input = bytesOf(text.endsWith('\n') ? text : `${text}\n`)
    if (!this.#process) this.#start()
    if (this.#process) this.#process.isTyped = !guesses
    const inputAvailable = this.#inputAvailable
    this.#inputAvailable = new Future()
    inputAvailable.resolve()
    return result
  }

  /** Kills the shell and the other processes in its group. The pending result resolves. */
  kill(): void {
    const group = this.#process?.group
    if (group !== undefined) this.#options.computer.processes.signalGroup(group, 'KILL')
  }

  /**
   * Resolves the pending result after the shell's machine has stopped. The line fails, as with
   * `ssh`, unless its own program stopped the machine.
   */
  abort(message: string, stoppedBy: UnixProcess | undefined): void {
    this.#stderr += message
    this.#resolveResult(stoppedBy && stoppedBy.group === this.#process?.group ? 0 : 255)
  }

  /**
   * Delivers each Ctrl+C in the submitted input once the running program is idle. The caller spawns
   * this task alongside the shell.
   */
  *deliverInterrupts(): Task<void> {
    const result = this.#result
    let busyTimeouts = 0
    while (result && !result.done && this.#input.includes(ctrlC)) {
      const [before, unread] = [this.#activity, this.#input]
      yield* wait(this.#options.computer.sleep(idleTimeout))
      busyTimeouts = unread === this.#input ? busyTimeouts + 1 : 0
      if (result.done || (before !== this.#activity && busyTimeouts < busyTimeoutsMax)) continue
      busyTimeouts = 0
      this.#input = afterInterrupt(this.#input)
      const interrupted = this.#interrupted
      this.#interrupted = new Future()
      this.#interrupt()
      interrupted.resolve()
    }
  }

  /**
   * Sends SIGINT to the foreground processes, or to the shell itself if there are none. Without job
   * control, background jobs are in the shell's process group too.
   */
  #interrupt(): void {
    const shell = this.#process
    const { processes } = this.#options.computer
    const jobs = this.#jobTable?.all.flatMap((job) => job.processes) ?? []
    const isForeground = (process: UnixProcess | undefined): boolean => {
      if (!shell || process === shell || process?.group !== shell.group) return false
      if (this.#jobs.has(process.pid) || jobs.includes(process)) return false
      return process.parent === shell.pid || isForeground(processes.find(process.parent))
    }
    const running = processes.all.filter(isForeground)
    if (running.length === 0) shell?.signal('INT')
    for (const process of running) process.signal('INT')
  }

  *read(max = Number.POSITIVE_INFINITY): Task<Bytes> {
    for (;;) {
      if (this.#isAtPrompt) {
        // At the prompt, Ctrl+C has no program to interrupt, so skip it.
        while (this.#input.startsWith(ctrlC)) this.#input = afterInterrupt(this.#input)
        if (this.#input === '') {
          if (this.#hasNewJob()) yield* wait(this.#options.computer.sleep(idleTimeout))
          this.#resolveResult(this.#status)
          yield* wait(this.#inputAvailable)
          continue
        }
      }
      const stop = this.#input.indexOf(ctrlC)
      if (stop === 0) {
        yield* wait(this.#interrupted)
        continue
      }
      const part = this.#input.slice(0, Math.min(max, stop < 0 ? this.#input.length : stop))
      this.#input = this.#input.slice(part.length)
      this.#activity++
      if (part !== '') this.#isAtPrompt = false
      return part
    }
  }

  /**
   * Whether a background job has started since the last prompt. Such a job may be about to print
   * output.
   */
  #hasNewJob(): boolean {
    const shell = this.#process
    const jobs = this.#options.computer.processes.all.filter(({ parent }) => parent === shell?.pid)
    const isNew = jobs.some(({ pid }) => !this.#jobs.has(pid))
    this.#jobs = new Set(jobs.map(({ pid }) => pid))
    return isNew
  }

  #start(): void {
    const { computer, files, variables } = this.#options
    const onPrompt = (status: number, jobs: Jobs) => {
      this.#jobTable = jobs
      this.#status = status
      this.#isAtPrompt = true
    }
    this.#process = computer.processes.start({
      program: (process) => runWithoutTerminal(process, onPrompt),
      args: ['bash'],
      // The `files` handle tracks the working directory. Copy the handle, so that `cd` in this
      // shell does not affect where the next shell starts.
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
      this.#resolveResult(code)
    })
  }

  /**
   * Appends bytes to the captured stdout or stderr. Output beyond `outputMax` is dropped and the
   * program counts as idle, so that a queued Ctrl+C is delivered even to a program such as `yes`.
   */
  #append(output: Bytes, bytes: Bytes): Bytes {
    if (output.length >= outputMax) return output
    this.#activity++
    return output + bytes
  }

  #resolveResult(exitCode: number): void {
    const result = this.#result
    const { stdout, stderr } = { stdout: textOf(this.#stdout), stderr: textOf(this.#stderr) }
    this.#result = undefined
    if (result) {
      this.#stdout = ''
      this.#stderr = ''
    }
    result?.resolve({ stdout, stderr, exitCode })
  }
}
