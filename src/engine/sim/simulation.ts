import { assert } from '../std/assert'
import { deepFreeze } from '../std/freeze'
import { CauseRecord, type EventCause, unknownCause } from './causes'
import { EventQueue, type QueuedEvent } from './event-queue'
import { LinkLayer } from './link-layer'
import { Machine, type MachineSpec } from './machine'
import { ModuleLoader } from './module-loader'
import { type Random, randomStream, SharedStreams } from './random'
import { ReadOnlyLoop } from './read-only-loop'
import { Callback, type Runnable } from './runnable'
import {
  Continuation,
  drain,
  type Resumable,
  type RunQueue,
  runAction,
  TaskRunner,
} from './runners'
import type { Future, Task } from './task'
import { addDelay, type KernelTime, type Micros, toKernelTime, toVirtualTime } from './time'
import { TraceDigest, type TraceEntry, TraceLog } from './trace'

/** The process or machine that an event belongs to. The events of a dead owner are dropped. */
export interface Owner {
  readonly machine: string
  readonly process: string
  readonly index: number
  alive: boolean
  /**
   * Receives the exceptions that the owner's code throws. If undefined, an exception aborts the
   * run.
   */
  readonly onUncaught?: ((error: unknown) => void) | undefined
}

const noOwner: Owner = { machine: '', process: '', index: 0, alive: false }

/** The average number of queued events that `noteProcessEnd` looks at. */
const sweptEventsPerProcess = 32

export interface SimEvent extends QueuedEvent {
  owner: Owner
  readonly kind: string
  /** The id of the event that scheduled this one, for the trace. */
  readonly cause: number
  /** The cause of the code that scheduled this event, which its action inherits. */
  readonly inherited: EventCause
  action: Runnable | undefined
}

export interface SimulationOptions {
  readonly seed: number
  /** The wall-clock time at virtual time 0, in milliseconds since the Unix epoch. */
  readonly epochMs: number
  /** The one-way latency between two machines, at least 1 µs. Jitter adds up to a fifth. */
  readonly latencyMicros: Micros
  /**
   * Deep-freezes every message that is sent. Meant for tests and development; too slow for
   * production.
   */
  readonly freezes?: boolean
  /**
   * If true, an exception in a simulated program ends only that program. Off in tests, which must
   * fail on such an exception.
   */
  readonly catchesProgramErrors?: boolean | undefined
  /** The number of steps that the cause record keeps, if not the default. */
  readonly stepsMax?: number
}

export class SimulationCrash extends Error {
  override readonly name = 'SimulationCrash'
}

/**
 * The simulation kernel. It owns time, randomness, links and disks, and dispatches events to the
 * machines one at a time.
 */
export class Simulation {
  readonly seed: number
  readonly epochMs: number
  readonly links: LinkLayer
  readonly sharedStreams: SharedStreams
  /** The event loop that serves read-only requests from outside the simulation. */
  readonly readOnly: ReadOnlyLoop
  readonly causes: CauseRecord
  readonly modules: ModuleLoader = new ModuleLoader(() => this.now)
  readonly #freezes: boolean
  readonly #catchesProgramErrors: boolean
  readonly machines: Machine[] = []
  /**
   * Every machine ever added, at position `index` − 1. Removed machines stay, because their digests
   * are part of the trace hash.
   */
  readonly everyMachine: Machine[] = []
  /** The names of all machines, including removed ones. */
  readonly #names = new Set<string>()
  readonly #byHost = new Map<string, Machine>()
  readonly #queue = new EventQueue<SimEvent>()
  #processEndsSinceSweep = 0
  readonly #log = new TraceLog()
  readonly #ready: Resumable[] = []
  readonly #runQueue: RunQueue
  #kernelTime = toKernelTime(0)
  #currentEventId = 0
  #external = new ExternalSource()
  /** The source of `observeAt`'s calls, whose sequence numbers are separate from the run's. */
  readonly #observers = { index: 0, nextSequence: 0 }
  #eventsHandled = 0

  constructor(options: SimulationOptions) {
    assert(options.latencyMicros >= 1, 'a link needs a latency of at least 1 µs')
    this.seed = options.seed
    this.causes = new CauseRecord(() => this.now, options.stepsMax)
    this.#runQueue = { ready: this.#ready, causes: this.causes }
    this.sharedStreams = new SharedStreams(options.seed)
    this.epochMs = options.epochMs
    this.#freezes = options.freezes ?? false
    this.#catchesProgramErrors = options.catchesProgramErrors ?? false
    this.links = new LinkLayer(this, options.latencyMicros)
    this.readOnly = new ReadOnlyLoop(this, (owner, kind, error) => this.#crash(owner, kind, error))
  }

  /** False while the host, an observer or the read-only loop runs, which can't affect the trace. */
  get isHandlingEvent(): boolean {
    return this.#currentEventId !== 0
  }

  /** The virtual time since the simulation started. */
  get now(): Micros {
    return toVirtualTime(this.#kernelTime)
  }

  get kernelTime(): KernelTime {
    return this.#kernelTime
  }

  get eventsHandled(): number {
    return this.#eventsHandled
  }

  random(name: string): Random {
    return randomStream(this.seed, name)
  }

  addMachine(spec: MachineSpec): Machine {
    assert(!this.#names.has(spec.id), `a machine named "${spec.id}" exists already, or did`)
    const machine = new Machine(this, spec, this.everyMachine.length + 1)
    this.machines.push(machine)
    this.everyMachine.push(machine)
    this.#names.add(spec.id)
    this.#byHost.set(spec.id, machine)
    this.#byHost.set(spec.ip, machine)
    return machine
  }

  /** Powers a machine off and removes it permanently. Its name and address are never reused. */
  removeMachine(machine: Machine): void {
    machine.powerOff('abrupt')
    for (const other of this.machines) {
      this.links.setFault(machine, other, undefined)
      this.links.setFault(other, machine, undefined)
    }
    this.machines.splice(this.machines.indexOf(machine), 1)
    this.#byHost.delete(machine.id)
    this.#byHost.delete(machine.ip)
    machine.spec.onRemoved?.()
  }

  /** Finds a machine by name or IP. */
  machine(host: string): Machine | undefined {
    return this.#byHost.get(host)
  }

  linkEndpoint(host: string): Machine | undefined {
    return this.#byHost.get(host)
  }

  /**
   * Schedules an event for `owner`, with the next sequence number of `source`. The event that is
   * currently running becomes its cause.
   */
  schedule(
    source: { readonly index: number; nextSequence: number },
    owner: Owner,
    delay: Micros,
    kind: string,
    action: Runnable,
  ): SimEvent {
    if (!(delay >= 0 && Number.isInteger(delay))) assert(false, `delay of ${kind} is ${delay} µs`)
    const event: SimEvent = {
      time: addDelay(this.#kernelTime, delay),
      source: source.index,
      sequence: source.nextSequence++,
      position: -1,
      owner,
      kind,
      cause: this.#currentEventId,
      inherited: this.causes.current,
      action,
    }
    this.#queue.push(event)
    return event
  }

  cancel(event: SimEvent): void {
    event.action = undefined
    this.#queue.remove(event)
  }

  /**
   * Detaches dead owners from their events now and then. A distant timer would otherwise keep all
   * of a dead process in memory. The events stay queued, so that a sweep can't change a run.
   */
  noteProcessEnd(): void {
    if (++this.#processEndsSinceSweep * sweptEventsPerProcess < this.#queue.size) return
    this.#processEndsSinceSweep = 0
    for (const event of this.#queue.all) {
      if (event.owner.alive) continue
      event.owner = noOwner
      event.action = undefined
    }
  }

  /**
   * Runs an external action, such as a command or a request, immediately as an event of its own.
   * Call it only between events.
   */
  inject(kind: string, action: () => void): void {
    assert(this.#currentEventId === 0, 'inject is for the host, not for processes')
    this.#run(0, this.#external, this.#external.nextSequence++, kind, 0, new Callback(action))
    this.readOnly.run(this.#kernelTime)
  }

  /**
   * Runs an action that makes read-only requests from outside the simulation. A separate event
   * loop, the read-only loop, serves them, so the run is not affected.
   */
  runReadOnly(action: () => void): void {
    action()
    if (this.#currentEventId === 0) this.readOnly.run(this.#kernelTime)
  }

  /**
   * Calls `observe` when the clock reaches `time`, before that time's scheduled events, however the
   * host slices the run (K29). It must only read. The call is not part of the trace.
   */
  observeAt(time: Micros, observe: () => void): void {
    const action = new Callback(() => {
      // The read-only loop runs ahead of the clock only as far as the next event.
      this.#kernelTime = this.readOnly.kernelTime
      observe()
    })
    this.readOnly.schedule(
      this.#observers,
      this.#external,
      time - this.readOnly.now,
      'observe',
      action,
    )
  }

  /**
   * Injects a replayable input as the first event of the next microsecond (K20). Several events can
   * share a microsecond, so a timestamp alone wouldn't otherwise fix the input's position.
   */
  injectInput(kind: string, action: () => void): void {
    this.runUntil(this.now)
    this.#kernelTime = addDelay(this.#kernelTime, 1)
    this.inject(kind, action)
  }

  /**
   * Schedules a keepalive on every stream to a machine that has stopped responding, so that its
   * peers detect the failure.
   */
  probeStreamsTo(machine: Machine): void {
    for (const other of this.machines) other.probeStreamsTo(machine)
  }

  get nextEventTime(): Micros | undefined {
    const next = this.#queue.peek()
    return next && toVirtualTime(next.time)
  }

  /**
   * Marks data that leaves a process as immutable. This is enforced only if the `freezes` option is
   * set.
   */
  markImmutable(data: unknown): void {
    if (this.#freezes) deepFreeze(data)
  }

  /** Handles the next event. Returns false if the queue is empty, or the clock waits for a module. */
  step(): boolean {
    if (this.modules.isWaiting) return false
    const { readOnly } = this
    const due = this.#queue.peek()
    if (due && readOnly.isDue(due.time)) readOnly.run(due.time)
    const event = this.#queue.peek()
    if (!event) return false
    this.#handle(event)
    readOnly.run(this.#kernelTime)
    return true
  }

  /**
   * Handles the events up to and including `time`, but at most `eventsMax` of them. Returns true if
   * none are left. While the host imports a module, the clock doesn't advance.
   */
  runUntil(time: Micros, eventsMax = Number.MAX_SAFE_INTEGER): boolean {
    const { readOnly } = this
    const end = toKernelTime(time)
    for (let handled = 0; ; handled++) {
      let next = this.#queue.peek()
      const until = next && next.time < end ? next.time : end
      if (this.modules.isWaiting && until > this.#kernelTime) return false
      if (readOnly.isDue(until)) {
        readOnly.run(until)
        next = this.#queue.peek()
      }
      if (!next || next.time > end) {
        if (end > this.#kernelTime) this.#kernelTime = end
        return true
      }
      if (handled >= eventsMax) return false
      this.#handle(next)
    }
  }

  /** Starts a task for `owner`. The task runs synchronously until its first wait. */
  spawn<T>(owner: Owner, task: Task<T>): Future<T> {
    const runner = new TaskRunner(this.#runQueue, owner, task)
    runner.resume()
    return runner.result
  }

  /** Calls `action` on behalf of `owner` when the future resolves. */
  whenDone<T>(owner: Owner, future: Future<T>, action: (value: T) => void): void {
    future.addWaiter(new Continuation(this.#runQueue, owner, action))
  }

  note(owner: Owner, kind: string, detail: string): void {
    this.#log.add(this.#currentEventId, this.now, owner, kind, detail)
  }

  /** Implements `ProcessEnv.reportProgramError` for the process `owner`. */
  reportProgramError(owner: Owner, program: string, error: unknown): string {
    if (!this.#catchesProgramErrors) throw error
    this.note(owner, 'program.fault', `${program}: ${String(error)}`)
    return `kubarium: ${program} crashed because of a bug in Kubarium's simulation of it, not because of anything you did: ${String(error)}`
  }

  trace(from: number, limit: number): TraceEntry[] {
    return this.#log.since(from, limit)
  }

  traceEntry(id: number): TraceEntry | undefined {
    return this.#log.get(id)
  }

  /**
   * Returns a hash of all events so far. The same seed, spec and commands give the same hash on
   * every host.
   */
  traceHash(): string {
    const total = new TraceDigest()
    total.foldDigest(this.#external.digest)
    for (const { digest } of this.everyMachine) total.foldDigest(digest)
    return total.hex()
  }

  #handle(event: SimEvent): void {
    this.#queue.remove(event)
    assert(event.time >= this.#kernelTime, 'time went backwards')
    this.#kernelTime = event.time
    const { action, owner } = event
    if (!action || !owner.alive) return
    event.action = undefined
    this.causes.current = event.inherited
    this.#run(event.source, owner, event.sequence, event.kind, event.cause, action)
  }

  #run(
    source: number,
    owner: Owner,
    sequence: number,
    kind: string,
    cause: number,
    action: Runnable,
  ): void {
    this.#eventsHandled++
    const { now } = this
    this.#currentEventId = this.#log.add(cause, now, owner, kind, '')
    const machine = owner.index === 0 ? this.#external : this.everyMachine[owner.index - 1]
    machine?.digest.fold(now, source, sequence, kind)
    try {
      runAction(owner, action)
      if (this.#ready.length > 0) drain(this.#ready)
    } catch (error) {
      throw this.#crash(owner, kind, error)
    } finally {
      this.#currentEventId = 0
      this.causes.current = unknownCause
    }
  }

  #crash(owner: Owner, kind: string, error: unknown): SimulationCrash {
    const where = owner.process ? `${owner.machine}/${owner.process}` : owner.machine
    const text = error instanceof Error ? error.message : String(error)
    const crash = new SimulationCrash(
      `${text} (seed ${this.seed}, t=${this.now} µs, ${where}, event ${kind})`,
      { cause: error },
    )
    if (error instanceof Error && error.stack) crash.stack = `${crash.message}\n${error.stack}`
    return crash
  }
}

/**
 * The source and owner of the events that are injected from outside. It has index 0 and never dies.
 */
class ExternalSource implements Owner {
  readonly machine = 'world'
  readonly process = ''
  readonly index = 0
  alive = true
  nextSequence = 0
  readonly digest = new TraceDigest()
}
