import { Future, type Task, type Waiter, wait } from '../../sim/task'
import { type Micros, micros, millis } from '../../sim/time'
import { type Bytes, bytesOf } from '../../std/bytes'
import { guessVariable } from '../../std/gap'
import { errorText } from '../files/errno'
import type { UserFiles } from '../files/file-system'
import { newWork, type Work } from './cpu/cgroup'
import { Meter } from './cpu/meter'
import { PauseLengths, shortPause } from './cpu/pause-lengths'
import type { Namespaces } from './namespaces'
import {
  type CommandRecording,
  type Computer,
  keepRunning,
  type OpenFiles,
  type Process,
  type ProcessImage,
  type Style,
  type Terminal,
} from './process'
import type { ProcessStartOptions } from './process-table'
import { ignoredByDefault, type Signal, signalNumbers } from './signals'
import { type Input, type Output, TeeOutput } from './streams'

const noFiles: OpenFiles = new Map()
/**
 * The virtual time that starting a process takes. `slowStartMicros` applies instead while process
 * creation is throttled.
 */
const startMicros: Micros = micros(400)
const slowStartMicros: Micros = millis(20)
/** After each `stepsMax` steps of work, a process pauses until it has had its CPU time. */
const stepsMax = 10_000
/** The CPU steps charged for writing to a terminal or a container log. */
const stepsPerLine = 2
const bytesPerStep = 16

/**
 * A process: runs its program's task, and handles signals and termination. It reads its environment
 * and files lazily, so a server that never uses its variables has no copy of them.
 */
export class UnixProcess implements Process, Waiter<unknown> {
  readonly pid: number
  parent: number
  readonly group: number
  readonly terminal: Terminal | undefined
  readonly computer: Computer
  namespaces: Namespaces | undefined
  isTyped = false
  readonly startedAt: Micros
  /**
   * Resolves with the exit code, which is 128 plus the signal's number if a signal ended the
   * process.
   */
  readonly exited = new Future<number>()
  /** One for each `exec`. */
  #recordings: CommandRecording[] | undefined
  /** The signal that terminated the process. Undefined while it runs, and after a normal exit. */
  terminatedBy: Signal | undefined
  /** Whether the process has called `compute`, whose duration a replay can't reproduce. */
  hasComputed = false
  isFromExec = false
  #image: ProcessImage
  #variables: Map<string, string> | undefined
  #files: UserFiles | undefined
  #handlers: Map<Signal, 'ignore' | (() => void)> | undefined
  /** The exit code set by `exit` or a fatal signal, which the task may not have noticed yet. */
  #pendingExitCode: number | undefined
  /**
   * The program that a pending `exec` will replace this process's program with. Undefined if no
   * `exec` is pending.
   */
  #pendingImage: ProcessImage | undefined
  /** The future that the task currently waits on. Resolving it wakes the task. */
  #wake: Future<void> | undefined
  /** Whether the program returned `keepRunning`: its task has ended, but the process has not. */
  #isRunningWithoutTask = false
  #steps = 0
  /** The CPU steps charged for output since the process last paused to consume CPU time. */
  #outputSteps = 0
  /** The CPU time of the process's finished work. */
  #cpuTime: Micros = 0
  /** The CPU time of the requests that the process has served. Undefined before the first. */
  #requestTime: Meter | undefined
  /** Undefined before the process's first pause. */
  #pauses: PauseLengths | undefined
  /** The work that the process is waiting for. Undefined while it uses no CPU. */
  #work: Work | undefined

  constructor(computer: Computer, pid: number, start: ProcessStartOptions) {
    this.computer = computer
    this.pid = pid
    // PID 1 cannot be its own parent.
    this.parent = start.parent === pid ? 0 : (start.parent ?? 0)
    this.group = start.group ?? pid
    this.terminal = start.terminal
    this.startedAt = computer.now()
    this.#image = start
    for (const signal of start.ignored ?? []) this.handle(signal, 'ignore')
  }

  /** The CPU time that the process has used. */
  get cpuTime(): Micros {
    const { cgroup } = this.computer
    if (!cgroup) return this.#cpuTime
    const running = this.#work ? cgroup.usedBy(this.#work) : 0
    return this.#cpuTime + Math.round(running + (this.#requestTime?.read(cgroup.now) ?? 0))
  }

  /** The CPUs that the process uses at this moment, and has recently used for requests. */
  get cpuRate(): number {
    const { cgroup } = this.computer
    if (!cgroup) return 0
    const running = this.#work ? cgroup.rateOf(this.#work) : 0
    return running + (this.#requestTime?.recentRate(cgroup.now) ?? 0)
  }

  /** Whether the process is using a CPU, or waiting for one. */
  get isRunnable(): boolean {
    return this.#work !== undefined
  }

  /** Counts CPU time that the process's cgroup has spent on a request to it. */
  addRequestTime(time: Micros): void {
    const { cgroup } = this.computer
    if (!cgroup) return
    this.#requestTime ??= new Meter(cgroup.now - (this.computer.now() - this.startedAt))
    this.#requestTime.add(cgroup.now, time)
  }

  get program(): ProcessImage['program'] {
    return this.#image.program
  }

  get args(): readonly string[] {
    return this.#image.args
  }

  get variables(): Map<string, string> {
    this.#variables ??= new Map(this.#image.variables)
    return this.#variables
  }

  get files(): UserFiles {
    this.#files ??= this.#image.files
    return this.#files
  }

  get input(): Input {
    return this.#image.input
  }

  get output(): Output {
    return this.#image.output
  }

  get errors(): Output {
    return this.#image.errors
  }

  get others(): OpenFiles {
    return this.#image.others ?? noFiles
  }

  get style(): Style {
    return this.#image.style ?? 'busybox'
  }

  /**
   * Drives the program until it returns or is killed. A server that returns `keepRunning` has no
   * task after that.
   */
  *run(): Task<void> {
    yield* this.#waitFor(this.#startUp())
    let task = this.#launch()
    let sent: unknown
    for (;;) {
      this.computer.processes.current = this
      const step =
        this.#pendingExitCode === undefined && !this.#pendingImage
          ? this.#step(task, sent)
          : undefined
      if (!step || this.#pendingImage) this.guard(() => task.return(0))
      if (this.#pendingImage && this.#pendingExitCode === undefined) {
        task = this.#loadImage(this.#pendingImage)
        sent = undefined
        continue
      }
      if (!step || step.done) {
        // A pending exit code overrides the program's return value, because the program may have
        // just sent itself a fatal signal.
        const code = this.#pendingExitCode ?? step?.value
        if (code === keepRunning) this.#isRunningWithoutTask = true
        else this.#end(code ?? 0)
        return
      }
      const future = step.value
      if (!future.done) yield* this.#waitFor(future)
      sent = future.value
    }
  }

  /**
   * Runs the program up to its next wait. An exception in it ends the process, not the simulation.
   */
  #step(task: Task<number>, sent: unknown): IteratorResult<Future<unknown>, number> | undefined {
    const { processes } = this.computer
    const outer = processes.stepping
    processes.stepping = this
    try {
      return task.next(sent)
    } catch (error) {
      this.#crash(error)
      return undefined
    } finally {
      processes.stepping = outer
    }
  }

  /**
   * Creates the program's task. A program that is a plain function can throw before it returns a
   * task.
   */
  #launch(): Task<number> {
    if (this.isTyped && this.#image.variables.has(guessVariable)) this.isTyped = false
    if (!this.#image.isFork) this.#record()
    return this.guard(() => this.#image.program(this)) ?? wait(new Future<number>())
  }

  /** Passes the program's output and exit code to the computer, if it records commands. */
  #record(): void {
    const image = this.#image
    const recording = this.computer.recordProgram?.(image.args)
    if (!recording) return
    const { output, errors } = image
    this.#image = {
      ...image,
      output: new TeeOutput(output, recording),
      errors: new TeeOutput(errors, recording),
    }
    this.#recordings = [...(this.#recordings ?? []), recording]
  }

  /**
   * Runs a program's callback outside the process's main task. If the callback throws, crashes the
   * process and returns undefined.
   */
  guard<T>(callback: () => T): T | undefined {
    try {
      return callback()
    } catch (error) {
      this.#crash(error)
      return undefined
    }
  }

  #crash(error: unknown): void {
    const message = this.computer.onException(this.args[0] ?? '', error)
    // Write the crash message without blocking: a crashed process doesn't wait for a slow reader.
    this.errors.write(bytesOf(`${message}\n`)).next()
    this.#terminateBy('SEGV')
  }

  /** Waits until the future resolves or the process is killed. */
  *#waitFor(future: Future<unknown>): Task<void> {
    if (this.#pendingExitCode !== undefined) return
    const wake = new Future<void>()
    this.#wake = wake
    future.addWaiter(this)
    yield wake as Future<unknown>
    this.#wake = undefined
  }

  settle(): void {
    this.#wake?.resolve()
  }

  exit(code: number): void {
    if (this.#pendingExitCode !== undefined || this.exited.done) return
    this.#pendingExitCode = code
    if (this.#isRunningWithoutTask) this.#end(code)
    else this.#wake?.resolve()
  }

  signal(signal: Signal): void {
    if (signal === 'KILL') {
      this.kill()
      return
    }
    const handler = this.#handlers?.get(signal)
    if (handler === 'ignore') return
    if (handler) {
      this.#shortenPause()
      this.guard(handler)
      return
    }
    // Like Linux, do not deliver a signal to PID 1 unless it has a handler.
    if (this.pid !== 1 && !ignoredByDefault.has(signal)) this.#terminateBy(signal)
  }

  /** Ends the current CPU pause soon, so that a shell in an endless loop runs its trap promptly. */
  #shortenPause(): void {
    const work = this.#work
    if (!work) return
    this.#pauses = undefined
    this.computer.sleep(shortPause).onDone(() => this.computer.cgroup?.cancel(work))
  }

  kill(): void {
    this.#terminateBy('KILL')
  }

  handle(signal: Signal, handler: 'ignore' | (() => void) | undefined): void {
    if (!handler) this.#handlers?.delete(signal)
    else {
      this.#handlers ??= new Map()
      this.#handlers.set(signal, handler)
    }
  }

  *exec(image: ProcessImage): Task<number> {
    this.#pendingImage = image
    this.#wake?.resolve()
    return yield* wait(new Future<number>())
  }

  /**
   * Replaces the process's program, for `exec`. Signal handlers are reset, but ignored signals stay
   * ignored.
   */
  #loadImage(image: ProcessImage): Task<number> {
    this.#pendingImage = undefined
    this.#image = image
    this.#variables = undefined
    this.#files = undefined
    for (const [signal, handler] of this.#handlers ?? []) {
      if (handler !== 'ignore') this.#handlers?.delete(signal)
    }
    return this.#launch()
  }

  /** The signals that the process ignores, which its children ignore too. */
  get ignored(): readonly Signal[] {
    const handlers = [...(this.#handlers ?? [])]
    return handlers.flatMap(([signal, handler]) => (handler === 'ignore' ? signal : []))
  }

  print(text: string): Task<void> {
    return this.write(bytesOf(text))
  }

  *write(bytes: Bytes): Task<void> {
    if (yield* this.output.write(bytes)) return
    const { fault } = this.output
    if (fault) {
      yield* this.reportError(`write error: ${errorText(fault)}`)
      this.exit(1)
      yield* wait(new Future<void>())
    }
    if (this.#handlers?.get('PIPE') === 'ignore') return
    this.#terminateBy('PIPE')
    yield* wait(new Future<void>())
  }

  *reportError(text: string): Task<void> {
    const [name = ''] = this.args
    // GNU programs print their full `argv[0]`, and busybox prints its base name.
    const prefix = this.style === 'gnu' ? name : name.slice(name.lastIndexOf('/') + 1)
    yield* this.errors.write(bytesOf(`${prefix}: ${text}\n`))
  }

  busy(steps = 1): Future<void> | undefined {
    this.#steps += steps
    if (this.#steps < stepsMax) return undefined
    const pauses = Math.floor(this.#steps / stepsMax)
    this.#steps %= stepsMax
    this.#outputSteps = 0
    const { computer } = this
    this.#pauses ??= new PauseLengths()
    return this.#occupyCpu(this.#pauses.next(computer.now(), pauses, computer.cgroup))
  }

  compute(time: Micros): Future<void> {
    this.hasComputed = true
    return this.#occupyCpu(time)
  }

  spin(cpus = 1): Future<void> {
    return this.#occupyCpu(Number.POSITIVE_INFINITY, cpus)
  }

  /**
   * Charges CPU time for a write to a terminal or a container log, like `busy`. Output is counted
   * in parallel with computation, so it slows down only a process whose output costs more than its
   * computation.
   */
  busyWriting(bytes: Bytes): Future<void> | undefined {
    let steps = Math.floor(bytes.length / bytesPerStep)
    for (let index = bytes.indexOf('\n'); index >= 0; index = bytes.indexOf('\n', index + 1)) {
      steps += stepsPerLine
    }
    this.#outputSteps += steps
    return this.#outputSteps < stepsMax ? undefined : this.busy(this.#outputSteps)
  }

  /** Resolves when the process's cgroup has given it `time` of CPU time. */
  #occupyCpu(time: Micros, cpus = 1): Future<void> {
    const { computer } = this
    const { cgroup } = computer
    if (!cgroup) {
      if (!Number.isFinite(time)) return new Future<void>()
      this.#cpuTime += time
      return computer.sleep(time)
    }
    const work = newWork(time, cpus)
    this.#work = work
    work.done.onDone(() => {
      if (this.#work === work) this.#work = undefined
      this.#cpuTime += Math.round(work.used)
      this.#pauses?.end(computer.now())
    })
    cgroup.start(work)
    return work.done
  }

  /** Spends the CPU time that starting a process takes. */
  #startUp(): Future<void> {
    const { computer } = this
    if (computer.processes.countStart()) return this.#occupyCpu(slowStartMicros)
    if (!computer.cgroup?.charge(startMicros)) return this.#occupyCpu(startMicros)
    this.#cpuTime += startMicros
    return computer.sleep(startMicros)
  }

  #terminateBy(signal: Signal): void {
    if (this.#pendingExitCode !== undefined || this.exited.done) return
    this.terminatedBy = signal
    this.exit(128 + signalNumbers[signal])
  }

  #end(code: number): void {
    if (this.#work) this.computer.cgroup?.cancel(this.#work)
    for (const recording of this.#recordings?.splice(0) ?? []) recording.finish(code & 255)
    this.exited.resolve(code & 255)
  }
}
