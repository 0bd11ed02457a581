import { type Micros, seconds } from '../../sim/time'
import type { Computer, ProcessImage, Terminal } from './process'
import { RunningProcess } from './running-process'
import type { Signal } from './signals'

export interface Start extends ProcessImage {
  readonly terminal?: Terminal | undefined
  /** Missing: the first process. */
  readonly parent?: number
  /** The job it belongs to; missing: one of its own. */
  readonly group?: number
  /** Signals that it never gets. */
  readonly ignored?: readonly Signal[]
}

/** The most processes at once, like a cgroup's `pids.max`. */
export const processesMax = 1_024
/** How long a process group that hit `processesMax` cannot fork. Bash retries a fork for as long. */
const forkBlockMicros: Micros = seconds(15)
/** Busy processes beyond this number slow each other down. */
const cpus = 4
/** Starts get slow after a burst of `startsMax`, which refills at `startsPerSecond`. */
const startsMax = 2_000
const startsPerSecond = 20

/** Numbers of processes: those of one container, or of all that see each other. */
export class ProcessNumbers {
  readonly processes = new Map<number, RunningProcess>()
  /** Whose process was the first: with it all others end. */
  owner: Computer | undefined
  #last = 0

  next(): number {
    return ++this.#last
  }
}

/** The processes of a container or a machine, by number; with them those that share its numbers. */
export class ProcessTable {
  readonly #computer: Computer
  readonly #spawn: (process: RunningProcess) => void
  readonly numbers: ProcessNumbers
  #countedAt = 0
  #starts = 0
  /** The processes that use a CPU now. Undefined until one is busy, as most never are. */
  #runnable: Set<RunningProcess> | undefined
  /** By process group, when it may fork again. Undefined until the table has been full. */
  #forkBlocks: Map<number, Micros> | undefined
  /** Who works at this moment: `/proc/self`. */
  current: RunningProcess | undefined

  /** `spawn` runs a process's task as part of whatever it dies with. */
  constructor(
    computer: Computer,
    spawn: (process: RunningProcess) => void,
    numbers = new ProcessNumbers(),
  ) {
    this.#computer = computer
    this.#spawn = spawn
    this.numbers = numbers
  }

  get #processes(): Map<number, RunningProcess> {
    return this.numbers.processes
  }

  get all(): readonly RunningProcess[] {
    return [...this.#processes.values()]
  }

  find(pid: number): RunningProcess | undefined {
    return this.#processes.get(pid)
  }

  /** How many busy processes share a CPU; at least 1. */
  get load(): number {
    return Math.max(1, Math.ceil((this.#runnable?.size ?? 0) / cpus))
  }

  setRunnable(process: RunningProcess, isRunnable: boolean): void {
    this.#runnable ??= new Set()
    if (isRunnable) this.#runnable.add(process)
    else this.#runnable.delete(process)
  }

  /**
   * Whether the process group hit the process limit a moment ago. Its scripts must not take the slots
   * that become free, or a fork bomb would go on for ever.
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
   * Counts the start of a process, and returns whether it has to be slow: a loop that only starts
   * programs must leave time to the rest of the cluster.
   */
  countStart(): boolean {
    const now = this.#computer.now()
    const due = ((now - this.#countedAt) / seconds(1)) * startsPerSecond
    this.#starts = Math.max(0, this.#starts - due) + 1
    this.#countedAt = now
    return this.#starts > startsMax
  }

  /** Undefined when there are too many already. */
  start(start: Start): RunningProcess | undefined {
    if (this.#processes.size >= processesMax) {
      if (start.group !== undefined) this.#blockForks(start.group)
      return undefined
    }
    const process = new RunningProcess(this.#computer, this.numbers.next(), start)
    this.#processes.set(process.pid, process)
    if (process.pid === 1) this.numbers.owner = this.#computer
    process.exited.onDone(() => {
      this.#processes.delete(process.pid)
      // Those that a process leaves behind are the first one's.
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

  /** With the first of all processes go those that others have begun beside it. */
  endAll(): void {
    const isOwner = this.numbers.owner === this.#computer
    for (const process of this.all) {
      if (isOwner || process.computer === this.#computer) process.kill()
    }
  }
}
