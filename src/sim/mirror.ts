import type { Action } from './action'
import type { Beat } from './beat'
import { EventQueue } from './event-queue'
import type { Reflection } from './reflection'
import { Continuation, drain, type Resumable, runAction, TaskRunner } from './runners'
import type { Owner, SimEvent, Simulation } from './simulation'
import type { Ground, Station } from './station'
import type { Future, Task } from './task'
import { addDelay, type KernelTime, type Micros, toKernelTime, toVirtualTime } from './time'
import type { Flight } from './wires'

const never = toKernelTime(Number.POSITIVE_INFINITY)

/**
 * Where the run is looked at from outside. Every machine has its reflection here, with the same
 * power, processes and wires, but a message takes no time. What happens in the mirror draws none of
 * the run's chance, takes none of its numbers and is in no trace; nothing in the run waits for it.
 */
export class Mirror implements Ground {
  readonly #sim: Simulation
  readonly #crash: (owner: Owner, kind: string, error: unknown) => Error
  readonly #queue = new EventQueue<SimEvent>()
  readonly #ready: Resumable[] = []
  readonly wires: MirrorWires
  /** Of the last thing done here. */
  #time = toKernelTime(0)
  /** When the next thing is to be done. */
  #due = never
  #runs = false

  constructor(sim: Simulation, crash: (owner: Owner, kind: string, error: unknown) => Error) {
    this.#sim = sim
    this.#crash = crash
    this.wires = new MirrorWires(this)
  }

  get now(): Micros {
    return toVirtualTime(this.kernelTime)
  }

  /** The run's; while it goes from one event to the next, a moment in between. */
  get kernelTime(): KernelTime {
    return Math.max(this.#time, this.#sim.kernelTime) as KernelTime
  }

  isDue(time: KernelTime): boolean {
    return this.#due <= time || this.#ready.length > 0
  }

  station(host: string): Reflection | undefined {
    return this.#sim.machine(host)?.reflection
  }

  release(data: unknown): void {
    this.#sim.release(data)
  }

  schedule(source: Station, owner: Owner, delay: Micros, kind: string, action: Action): SimEvent {
    const time = addDelay(this.kernelTime, delay)
    const { index } = source
    const sequence = source.nextSequence++
    const event = { time, source: index, sequence, position: -1, owner, kind, cause: 0, action }
    this.#queue.push(event)
    if (time < this.#due) this.#due = time
    return event
  }

  cancel(event: SimEvent): void {
    event.action = undefined
    this.#queue.remove(event)
  }

  spawn<T>(owner: Owner, task: Task<T>): Future<T> {
    const runner = new TaskRunner(this.#ready, owner, task)
    runner.resume()
    return runner.result
  }

  whenDone<T>(owner: Owner, future: Future<T>, action: (value: T) => void): void {
    future.awaitBy(new Continuation(this.#ready, owner, action))
  }

  /** Does all that is due up to and including `time`; only between two events of the run. */
  run(time: KernelTime): void {
    if (this.#runs || !this.isDue(time)) return
    this.#runs = true
    try {
      drain(this.#ready)
      let event = this.#queue.peek()
      while (event && event.time <= time) {
        this.#handle(event)
        event = this.#queue.peek()
      }
      this.#due = event ? event.time : never
    } finally {
      this.#runs = false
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

/** The run's wires: cut where those are cut, but never slow, and nothing is lost. */
class MirrorWires {
  readonly #mirror: Mirror
  delivered = 0
  lost = 0
  readonly latency = 0
  readonly beats = new Set<Beat>()

  constructor(mirror: Mirror) {
    this.#mirror = mirror
  }

  send(flight: Flight): void {
    const { from, to, kind } = flight
    this.#mirror.schedule(from, to.wire, 0, kind, flight)
  }

  isCut(from: Reflection, to: Reflection): boolean {
    return from.machine.sim.wires.isCut(from.machine, to.machine)
  }

  /** Nobody beats here. */
  isSteady(): boolean {
    return false
  }

  passes(from: Reflection, to: Reflection): boolean {
    return to.receives && from.receives && !this.isCut(from, to)
  }
}
