import type { CauseRecord } from './causes'
import type { Disk } from './disk'
import type { LazyModule } from './lazy-module'
import type { Network, Service } from './network'
import type { Random } from './random'
import type { Future, Task } from './task'
import type { Micros } from './time'

/**
 * A program that runs on a machine and may use only its environment. The constructor only sets up
 * state; `start` begins the work. When the process or its machine dies, none of its code runs
 * again, not even cleanup: its timers, tasks, ports and streams are discarded.
 */
export interface MachineProcess {
  start(): void
  /**
   * Handles SIGTERM: the process finishes what it must and then calls `env.exit(0)`. A process
   * without this method is terminated immediately.
   */
  stop?(): void
  /**
   * Makes the writes that a real program would have made by now, and that this one computes lazily.
   * Called just before a kill or a power loss. It must do nothing else.
   */
  materializeWrites?(): void
  /**
   * Returns the process's internal state as read-only plain data, for the lab channel and the
   * checkers.
   */
  inspect?(): unknown
}

export type ProcessFactory = (env: ProcessEnv) => MachineProcess

export interface Timer {
  cancel(): void
}

export interface Clock {
  /** Returns the virtual time since the simulation started, in microseconds. It never decreases. */
  monotonic(): Micros
  /** Returns this machine's wall clock, in microseconds since the Unix epoch. */
  wall(): Micros
  after(delay: Micros, action: () => void, kind?: string): Timer
  sleep(delay: Micros, kind?: string): Future<void>
}

/**
 * A process's only interface to the outside: its clock, random numbers, network, disk and operating
 * system.
 */
export interface ProcessEnv {
  readonly self: { readonly machine: string; readonly process: string; readonly ip: string }
  readonly clock: Clock
  readonly random: Random
  /**
   * Returns the random stream that all processes share under `name`. Use it for values that users
   * see and type, such as generated names, which then stay the same when a later version changes
   * the timing of a run.
   */
  sharedRandom(name: string): Random
  readonly network: Network
  readonly disk: Disk
  readonly host: MachineHost
  /** The record of who did what and why. A process's behavior must never depend on it. */
  readonly causes: CauseRecord
  /**
   * Runs a task until it returns or the process dies. The future resolves with the task's result.
   */
  spawn<T>(task: Task<T>): Future<T>
  /**
   * Calls `action` when the future resolves, unless the process has died. It is a lightweight
   * alternative to a task.
   */
  whenDone<T>(future: Future<T>, action: (value: T) => void): void
  /**
   * Resolves with the exports of a lazy module. Its first use in a run takes a fixed, short time, and
   * later ones take none.
   */
  load<T>(module: LazyModule<T>): Future<T>
  /**
   * Imports a lazy module ahead of its use, which leaves the trace unchanged. From 0.5 ms later, `load`
   * takes no time, and `LazyModule.require` is safe.
   */
  preload(module: LazyModule<unknown>): void
  /** Replaces this process's program and starts the new one. Its timers and ports stay. */
  exec(factory: ProcessFactory): void
  /** Adds an entry to the trace, with the current event as its cause. */
  note(kind: string, detail: string): void
  /**
   * Ends this process; code 0 is a clean exit. Unlike POSIX `exit`, the call returns, and any code
   * after it must not rely on the process being alive.
   */
  exit(code: number): void
  /**
   * Reports an exception thrown by a simulated program. If the simulation catches program errors,
   * returns a message for the user, and the caller must end the program. Otherwise rethrows the
   * exception.
   */
  reportProgramError(program: string, error: unknown): string
  /**
   * Sets the handler for exceptions thrown by this process's events and tasks. The handler must end
   * the process.
   */
  onUncaught(handler: (error: unknown) => void): void
  /**
   * This process's environment in the read-only loop, for serving read-only requests. Nothing done through
   * it is part of the run, and the run must not depend on it. Created lazily.
   */
  readonly readOnly: ReadOnlyEnv
}

/**
 * A process's environment in the read-only loop, where messages have no latency and random numbers come
 * from a separate stream.
 */
export interface ReadOnlyEnv extends ProcessEnv {
  readonly network: Network & {
    /**
     * Returns the service that listens at the address `to`. Undefined if there is none, or if a
     * message could not get there and back right now.
     */
    findReachable(to: string): Service | undefined
  }
}

export type NoteListener = (kind: string, detail: string) => void

export type ProcessStatus = 'running' | 'exited' | 'crashed'

export interface ProcessHandle {
  readonly name: string
  readonly status: ProcessStatus
  /** When the process exited or lost power, on the monotonic clock. Undefined while it runs. */
  readonly endedAt: Micros | undefined
  /**
   * Resolves with the process's exit code: 137 if it was killed, 143 if SIGTERM ended it without a
   * `stop` handler.
   */
  readonly exited: Future<number>
  /** The process's program object, for inspection and for other processes on the same machine. */
  readonly program: MachineProcess
  terminate(): void
  kill(): void
}

/** The machine's operating system, as its processes see it. */
export interface MachineHost {
  /** How many times the machine has booted, including the current boot. */
  readonly bootCount: number
  /** The machine's CPUs and memory, as Kubernetes quantities. Undefined if it has no set size. */
  readonly size: { readonly cpu: string; readonly memory: string } | undefined
  /**
   * Starts another process on the same machine. No running process may have the same name. `onNote`
   * receives the entries that the new process adds to the trace.
   */
  start(name: string, factory: ProcessFactory, onNote?: NoteListener): ProcessHandle
  process(name: string): ProcessHandle | undefined
  /** Moves the machine's wall clock by `delta`, also for later boots. Timers are not affected. */
  stepClock(delta: Micros): void
  /** Powers the machine off gracefully. With `reboot`, it then boots again. */
  shutDown(action: 'poweroff' | 'reboot'): void
  /**
   * Publishes a service to the other processes on this machine, like a Unix socket. The service is
   * removed when this process exits.
   */
  provide(name: string, service: object): void
  /** Removes a service, if this process provides it. */
  withdraw(name: string): void
  find<T extends object>(name: string): T | undefined
  /**
   * The state of the machine's Linux kernel, such as packet rules and mounts. It outlives
   * processes, but not a power-off.
   */
  readonly kernelState: Map<string, unknown>
  /** The hardware that is plugged into the machine, by device path. It survives a power-off. */
  readonly devices: Map<string, object>
}

/**
 * A service that delays a graceful power-off, like a lock of systemd-logind. The machine stops its
 * processes when the future resolves, or when the service's own process exits.
 */
export interface ShutdownInhibitor {
  prepareForShutdown(): Future<void>
}

export const shutdownInhibitorName = 'shutdown inhibitor'
