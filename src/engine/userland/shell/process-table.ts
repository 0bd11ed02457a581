import { type Micros, seconds } from '../../sim/time'
import type { Computer, ProcessImage, Terminal } from './process'
import { UnixProcess } from './running-process'
import type { Signal } from './signals'

export interface ProcessStartOptions extends ProcessImage {
  readonly terminal?: Terminal | undefined
  /** The parent's PID. Undefined for a process without a parent, such as PID 1. */
  readonly parent?: number
  /** The process group to join. By default the process leads a new group. */
  readonly group?: number
  /** The signals that the process ignores from the start. */
  readonly ignored?: readonly Signal[]
  /** By default, a process is typed if its parent is. */
  readonly isTyped?: boolean
}

/** The most processes at once, like a cgroup's `pids.max`. */
export const processesMax = 1_024
/**
 * How long a process group that hit `processesMax` cannot fork. Bash retries a fork for the same
 * time.
 */
const forkBlockMicros: Micros = seconds(15)
/**
 * A token bucket for process creation, with a burst of `startsMax` and a refill rate of
 * `startsPerSecond`. While it is empty, processes start slowly.
 */
const startsMax = 2_000
const startsPerSecond = 20

/** The `pids` controller of a pod's cgroup, which limits the processes of all its containers. */
export interface PidsCgroup {
  readonly max: number
  current: number
}

/** A PID namespace: the processes of one container, or of all containers that share it. */
export class PidNamespace {
  readonly processes = new Map<number, UnixProcess>()
  /** The computer that started PID 1. When it stops, all processes in the namespace are killed. */
  owner: Computer | undefined
  /** The parent of a process that is started from outside. 0 if it is in another namespace. */
  outerParent = 0
  #last = 0

  /** Allocates a PID. */
  next(): number {
    return ++this.#last
  }
}

/**
 * The processes of a container or a machine by PID, including those of containers that share its
 * PID namespace.
 */
export class ProcessTable {
  readonly #computer: Computer
  readonly #spawn: (process: UnixProcess) => void
  readonly pidNamespace: PidNamespace
  /** Undefined if only `processesMax` applies. */
  pidsCgroup: PidsCgroup | undefined
  #countedAt = 0
  #starts = 0
  /**
   * The time at which each process group that hit the process limit may fork again. Undefined until
   * the limit is first reached.
   */
  #forkBlocks: Map<number, Micros> | undefined
  /** The process that is running at this moment, which `/proc/self` points to. */
  current: UnixProcess | undefined
  /** The process whose task is executing. Unlike `current`, it is undefined between two steps. */
  stepping: UnixProcess | undefined

  /**
   * `spawn` starts a new process's task as part of its container or system service, so that
   * stopping the container or service also ends the process.
   */
  constructor(
    computer: Computer,
    spawn: (process: UnixProcess) => void,
    pidNamespace = new PidNamespace(),
  ) {
    this.#computer = computer
    this.#spawn = spawn
    this.pidNamespace = pidNamespace
  }

  get #processes(): Map<number, UnixProcess> {
    return this.pidNamespace.processes
  }

  get all(): readonly UnixProcess[] {
    return [...this.#processes.values()]
  }

  find(pid: number): UnixProcess | undefined {
    return this.#processes.get(pid)
  }

  /**
   * Whether the process group recently hit the process limit. Such a group may not fork even after
   * other processes exit, or a fork bomb would never end.
   */
  isForkBlocked(group: number): boolean {
    const blocked = this.#forkBlocks?.get(group)
    return blocked !== undefined && this.#computer.now() < blocked
  }

  #blockForks(group: number): void {
    const now = this.#computer.now()
    this.#forkBlocks ??= new Map()
    for (const [other, until] of this.#forkBlocks) if (until <= now) this.#forkBlocks.delete(other)
    this.#forkBlocks.set(group, now + forkBlockMicros)
  }

  /**
   * Counts the start of a process, and returns whether to throttle it: a loop that only starts
   * programs must leave time for the rest of the cluster.
   */
  countStart(): boolean {
    const now = this.#computer.now()
    const refill = ((now - this.#countedAt) / seconds(1)) * startsPerSecond
    this.#starts = Math.max(0, this.#starts - refill) + 1
    this.#countedAt = now
    return this.#starts > startsMax
  }

  /** Starts a process. Undefined if the process limit is reached. */
  start(start: ProcessStartOptions): UnixProcess | undefined {
    const cgroup = this.pidsCgroup
    const isPodFull = cgroup && this.#processes.size > 0 && cgroup.current >= cgroup.max
    if (isPodFull || this.#processes.size >= processesMax) {
      if (start.group !== undefined) this.#blockForks(start.group)
      return undefined
    }
    const process = new UnixProcess(this.#computer, this.pidNamespace.next(), start)
    const parent = this.find(process.parent)
    process.namespaces = parent?.namespaces
    process.isFromExec = parent?.isFromExec ?? false
    process.isTyped = start.isTyped ?? parent?.isTyped ?? false
    process.parent ||= this.pidNamespace.outerParent
    this.#processes.set(process.pid, process)
    if (process.pid === 1) this.pidNamespace.owner = this.#computer
    if (cgroup) cgroup.current++
    process.exited.onDone(() => {
      if (cgroup) cgroup.current--
      this.#processes.delete(process.pid)
      // Orphaned children are reparented to PID 1.
      for (const other of this.#processes.values()) {
        if (other.parent === process.pid) other.parent = 1
      }
    })
    this.#spawn(process)
    return process
  }

  signalGroup(group: number, signal: Signal): void {
    for (const process of this.all) if (process.group === group) process.signal(signal)
  }

  /**
   * Kills the computer's processes. If the computer started PID 1, also kills all other processes
   * in the PID namespace.
   */
  killAll(): void {
    const isOwner = this.pidNamespace.owner === this.#computer
    for (const process of this.all) {
      if (isOwner || process.computer === this.#computer) process.kill()
    }
  }
}
