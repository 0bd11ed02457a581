import { CauseRecord, unknownCause } from './causes'
import { EventQueue } from './event-queue'
import type { EventLoop, LinkEndpoint } from './link-endpoint'
import type { Transmission } from './link-layer'
import type { QuiescedHeartbeat } from './quiescence'
import type { ReadOnlyMachine } from './read-only-machine'
import type { Runnable } from './runnable'
import {
  Continuation,
  drain,
  type Resumable,
  type RunQueue,
  runAction,
  TaskRunner,
} from './runners'
import type { Owner, SimEvent, Simulation } from './simulation'
import type { Future, Task } from './task'
import { addDelay, type KernelTime, type Micros, toKernelTime, toVirtualTime } from './time'

const never = toKernelTime(Number.POSITIVE_INFINITY)

/**
 * A second event loop that serves read-only requests from outside without affecting the run (K21).
 * Every machine has a counterpart here, with the same power state, processes and links, but
 * messages have no latency. The read-only loop uses none of the run's random numbers or sequence numbers
 * and appears in no trace, and the run never waits for it.
 */
export class ReadOnlyLoop implements EventLoop {
  readonly #sim: Simulation
  readonly #crash: (owner: Owner, kind: string, error: unknown) => Error
  readonly #queue = new EventQueue<SimEvent>()
  /** A record of its own that nothing reads, so that the run's step ids don't depend on reads. */
  readonly causes = new CauseRecord(() => this.now, 1)
  readonly #ready: Resumable[] = []
  readonly #runQueue: RunQueue = { ready: this.#ready, causes: this.causes }
  readonly links: ReadOnlyLinks
  /** The time of the last event that this read-only event loop handled. */
  #time = toKernelTime(0)
  /** The time of this event loop's next event. It may be too early if that event was cancelled. */
  #nextEventTime = never
  #isRunning = false

  constructor(sim: Simulation, crash: (owner: Owner, kind: string, error: unknown) => Error) {
    this.#sim = sim
    this.#crash = crash
    this.links = new ReadOnlyLinks(this)
  }

  get now(): Micros {
    return toVirtualTime(this.kernelTime)
  }

  /**
   * The main simulation's time, or, while this loop handles an event that falls between two of the
   * simulation's events, the time of that event.
   */
  get kernelTime(): KernelTime {
    return Math.max(this.#time, this.#sim.kernelTime) as KernelTime
  }

  isDue(time: KernelTime): boolean {
    return this.#nextEventTime <= time || this.#ready.length > 0
  }

  linkEndpoint(host: string): ReadOnlyMachine | undefined {
    return this.#sim.machine(host)?.readOnlyMachine
  }

  markImmutable(data: unknown): void {
    this.#sim.markImmutable(data)
  }

  schedule(
    source: Pick<LinkEndpoint, 'index' | 'nextSequence'>,
    owner: Owner,
    delay: Micros,
    kind: string,
    action: Runnable,
  ): SimEvent {
    const time = addDelay(this.kernelTime, delay)
    const { index } = source
    const sequence = source.nextSequence++
    const event = {
      time,
      source: index,
      sequence,
      position: -1,
      owner,
      kind,
      cause: 0,
      inherited: unknownCause,
      action,
    }
    this.#queue.push(event)
    if (time < this.#nextEventTime) this.#nextEventTime = time
    return event
  }

  cancel(event: SimEvent): void {
    event.action = undefined
    this.#queue.remove(event)
  }

  spawn<T>(owner: Owner, task: Task<T>): Future<T> {
    const runner = new TaskRunner(this.#runQueue, owner, task)
    runner.resume()
    return runner.result
  }

  whenDone<T>(owner: Owner, future: Future<T>, action: (value: T) => void): void {
    future.addWaiter(new Continuation(this.#runQueue, owner, action))
  }

  /**
   * Handles this read-only event loop's events up to and including `time`. Call it only between two
   * events of the main simulation.
   */
  run(time: KernelTime): void {
    if (this.#isRunning || !this.isDue(time)) return
    this.#isRunning = true
    try {
      drain(this.#ready)
      let event = this.#queue.peek()
      while (event && event.time <= time) {
        this.#handle(event)
        event = this.#queue.peek()
      }
      this.#nextEventTime = event ? event.time : never
    } finally {
      this.#isRunning = false
    }
  }

  #handle(event: SimEvent): void {
    this.#queue.remove(event)
    this.#time = event.time
    const { action, owner, kind } = event
    if (!action || !owner.alive) return
    event.action = undefined
    try {
      runAction(owner, action)
      drain(this.#ready)
    } catch (error) {
      throw this.#crash(owner, kind, error)
    }
  }
}

/**
 * The network links that carry read-only requests. They are cut when the simulation's links are,
 * but have no latency and no packet loss.
 */
class ReadOnlyLinks {
  readonly #readOnly: ReadOnlyLoop
  delivered = 0
  lost = 0
  readonly latency = 0
  readonly quiesced = new Set<QuiescedHeartbeat>()

  constructor(readOnly: ReadOnlyLoop) {
    this.#readOnly = readOnly
  }

  send(transmission: Transmission): void {
    const { from, to, kind } = transmission
    this.#readOnly.schedule(from, to.linkOwner, 0, kind, transmission)
  }

  isCut(from: ReadOnlyMachine, to: ReadOnlyMachine): boolean {
    return from.machine.sim.links.isCut(from.machine, to.machine)
  }

  /** Always false, so that heartbeats on these links are really sent and never quiesced. */
  isHealthy(): boolean {
    return false
  }

  canDeliver(from: ReadOnlyMachine, to: ReadOnlyMachine): boolean {
    return to.canReceive && from.canReceive && !this.isCut(from, to)
  }
}
