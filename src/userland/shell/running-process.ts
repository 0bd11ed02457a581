import { Future, type Task, type Waiter, wait } from '../../sim/task'
import { type Micros, micros, millis, seconds } from '../../sim/time'
import { type Bytes, bytesOf } from '../files/bytes'
import { errorText } from '../files/errno'
import type { UserFiles } from '../files/file-system'
import {
  type Computer,
  type OpenFiles,
  type Process,
  type ProcessImage,
  type Style,
  stays,
  type Terminal,
} from './process'
import type { Start } from './process-table'
import { harmless, type Signal, signalNumbers } from './signals'
import type { Input, Output } from './streams'

const noFiles: OpenFiles = new Map()
/** How long a process takes to start: usually, and while its computer starts too many. */
const startMicros: Micros = micros(400)
const slowStartMicros: Micros = millis(20)
/** After so many steps without a wait a process rests, and has used so much time. */
const stepsMax = 10_000
const restMicros: Micros = millis(10)
/**
 * Who goes on and on without a wait gets slower after so many rests, down to one in a second: a loop
 * without end must not cost the page more than a pod that works.
 */
const quickRests = 200
const restGrowth = 0.1
const restMax: Micros = seconds(1)
/** The cost of writing to a terminal or a container log. */
const stepsPerLine = 2
const bytesPerStep = 16

/**
 * A process: its program's task, and the way to end it from outside. What it is given is asked for
 * when its program asks: a server that never looks at its variables has none.
 */
export class RunningProcess implements Process, Waiter<unknown> {
  readonly pid: number
  parent: number
  readonly group: number
  readonly terminal: Terminal | undefined
  readonly computer: Computer
  readonly startedAt: Micros
  /** Time that it has worked. */
  worked: Micros = 0
  /** Its exit code, or 128 and the number of the signal that ended it. */
  readonly exited = new Future<number>()
  /** What ended it, if it did not end by itself. */
  endedBy: Signal | undefined
  #image: ProcessImage
  #variables: Map<string, string> | undefined
  #files: UserFiles | undefined
  #handlers: Map<Signal, 'ignore' | (() => void)> | undefined
  /** How it was ended from outside, before its task knows of it. */
  #killed: number | undefined
  /** What takes the program's place. */
  #next: ProcessImage | undefined
  /** What the task waits for. */
  #wake: Future<void> | undefined
  /** Its task is over, and it is not. */
  #isStaying = false
  #steps = 0
  /** The cost of the output since the last rest. */
  #outputSteps = 0
  #rests = 0
  #rest = restMicros
  /** Resolves when the latest rest is over. Undefined before the first one. */
  #rested: Future<void> | undefined

  constructor(computer: Computer, pid: number, start: Start) {
    this.computer = computer
    this.pid = pid
    // Whoever begins as the first process is nobody's child.
    this.parent = start.parent === pid ? 0 : (start.parent ?? 0)
    this.group = start.group ?? pid
    this.terminal = start.terminal
    this.startedAt = computer.now()
    this.#image = start
    for (const signal of start.ignored ?? []) this.handle(signal, 'ignore')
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

  /** Drives the program until it returns or is ended. A server that stays has no task any more. */
  *run(): Task<void> {
    const isSlow = this.computer.processes.countStart()
    const begins = isSlow ? slowStartMicros : startMicros
    yield* this.#until(isSlow ? this.#occupyCpu(begins) : this.computer.sleep(begins))
    this.worked += begins
    let task = this.#launch()
    let sent: unknown
    for (;;) {
      this.computer.processes.current = this
      const step = this.#killed === undefined && !this.#next ? this.#step(task, sent) : undefined
      if (!step || this.#next) this.guard(() => task.return(0))
      if (this.#next && this.#killed === undefined) {
        task = this.#begin(this.#next)
        sent = undefined
        continue
      }
      if (!step || step.done) {
        // It may have ended itself by a signal, with its last step.
        const code = this.#killed ?? step?.value
        if (code === stays) this.#isStaying = true
        else this.#end(code ?? 0)
        return
      }
      const future = step.value
      if (!future.done) yield* this.#until(future)
      sent = future.value
    }
  }

  /** The program's next part. A fault in it ends its process, and not the simulation. */
  #step(task: Task<number>, sent: unknown): IteratorResult<Future<unknown>, number> | undefined {
    try {
      return task.next(sent)
    } catch (error) {
      this.#crash(error)
      return undefined
    }
  }

  /** The program's task. A program that is a plain function can throw before it returns one. */
  #launch(): Task<number> {
    return this.guard(() => this.#image.program(this)) ?? wait(new Future<number>())
  }

  /** Runs code of the program outside its task. Undefined after an exception, which ends the process. */
  guard<T>(callback: () => T): T | undefined {
    try {
      return callback()
    } catch (error) {
      this.#crash(error)
      return undefined
    }
  }

  #crash(error: unknown): void {
    const message = this.computer.onFault(this.args[0] ?? '', error)
    // A single step: the process doesn't wait for a reader that is behind.
    this.errors.write(bytesOf(`${message}\n`)).next()
    this.#endBy('SEGV')
  }

  /** Until the future is there, or the process ended. */
  *#until(future: Future<unknown>): Task<void> {
    if (this.#killed !== undefined) return
    const wake = new Future<void>()
    this.#wake = wake
    future.awaitBy(this)
    yield wake as Future<unknown>
    this.#wake = undefined
  }

  settle(): void {
    this.#wake?.resolve()
  }

  exit(code: number): void {
    if (this.#killed !== undefined || this.exited.done) return
    this.#killed = code
    if (this.#isStaying) this.#end(code)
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
      if (signal === 'INT') this.#shortenRest()
      this.guard(handler)
      return
    }
    // The kernel spares the first process what it has not asked for.
    if (this.pid !== 1 && !harmless.has(signal)) this.#endBy(signal)
  }

  /** Lets a shell that an endless loop has slowed down handle Ctrl+C promptly, and at full speed. */
  #shortenRest(): void {
    const rested = this.#rested
    if (!rested || rested.done) return
    this.#rests = 0
    this.#rest = restMicros
    this.computer.sleep(restMicros).onDone(() => rested.resolve())
  }

  kill(): void {
    this.#endBy('KILL')
  }

  handle(signal: Signal, handler: 'ignore' | (() => void) | undefined): void {
    if (!handler) this.#handlers?.delete(signal)
    else {
      this.#handlers ??= new Map()
      this.#handlers.set(signal, handler)
    }
  }

  *become(image: ProcessImage): Task<number> {
    this.#next = image
    this.#wake?.resolve()
    return yield* wait(new Future<number>())
  }

  /** Nothing is left of the program before. What it ignored is ignored further on. */
  #begin(image: ProcessImage): Task<number> {
    this.#next = undefined
    this.#image = image
    this.#variables = undefined
    this.#files = undefined
    for (const [signal, handler] of this.#handlers ?? []) {
      if (handler !== 'ignore') this.#handlers?.delete(signal)
    }
    return this.#launch()
  }

  /** The signals that its children do not get either. */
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
      yield* this.complain(`write error: ${errorText(fault)}`)
      this.exit(1)
      yield* wait(new Future<void>())
    }
    if (this.#handlers?.get('PIPE') === 'ignore') return
    this.#endBy('PIPE')
    yield* wait(new Future<void>())
  }

  *complain(text: string): Task<void> {
    const [name = ''] = this.args
    // GNU's programs call themselves as they were called.
    const shown = this.style === 'gnu' ? name : name.slice(name.lastIndexOf('/') + 1)
    yield* this.errors.write(bytesOf(`${shown}: ${text}\n`))
  }

  busy(steps = 1): Future<void> | undefined {
    this.#steps += steps
    if (this.#steps < stepsMax) return undefined
    const rests = Math.floor(this.#steps / stepsMax)
    this.#steps %= stepsMax
    this.#outputSteps = 0
    // Under load a rest lasts longer, so it counts for more: the slowdown takes the same time.
    const { load } = this.computer.processes
    this.#rests += rests * load
    if (this.#rests > quickRests) {
      this.#rest = Math.min(restMax, this.#rest * (1 + restGrowth * load))
    }
    const time = Math.round(this.#rest) * rests
    this.worked += time
    return this.#occupyCpu(time)
  }

  /**
   * Like `busy`, after a write to a terminal or a container log. Output overlaps with computing, so
   * only a process that writes faster than it computes rests more often.
   */
  busyWriting(bytes: Bytes): Future<void> | undefined {
    let steps = Math.floor(bytes.length / bytesPerStep)
    for (let at = bytes.indexOf('\n'); at >= 0; at = bytes.indexOf('\n', at + 1)) {
      steps += stepsPerLine
    }
    this.#outputSteps += steps
    return this.#outputSteps < stepsMax ? undefined : this.busy(this.#outputSteps)
  }

  /** Resolves when the process has had `time` on a CPU that it shares with the other busy ones. */
  #occupyCpu(time: Micros): Future<void> {
    const rested = new Future<void>()
    this.#rested = rested
    const { processes } = this.computer
    processes.setRunnable(this, true)
    rested.onDone(() => processes.setRunnable(this, false))
    this.computer.sleep(time * processes.load).onDone(() => rested.resolve())
    return rested
  }

  #endBy(signal: Signal): void {
    if (this.#killed !== undefined || this.exited.done) return
    this.endedBy = signal
    this.exit(128 + signalNumbers[signal])
  }

  #end(code: number): void {
    this.#rested?.resolve()
    this.exited.resolve(code & 255)
  }
}
