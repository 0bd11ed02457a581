import type { CallScope } from '../../lab/calls/call'
import type { LazyModule } from '../../sim/lazy-module'
import type { Future, Task } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { Bytes } from '../../std/bytes'
import type { Gap, GapRecorder } from '../../std/gap'
import type { FileSystem, UserFiles } from '../files/file-system'
import type { LinuxKernel } from '../linux/kernel'
import type { Download } from '../net/download'
import type { SocketNetwork } from '../net/network'
import type { ParsedUrl } from '../net/url'
import type { Cgroup } from './cpu/cgroup'
import type { Hardware } from './hardware'
import type { ListedProcess } from './listed-process'
import type { NamespaceIds, Namespaces } from './namespaces'
import type { ProcessTable } from './process-table'
import type { Signal } from './signals'
import type { Input, Output } from './streams'

/**
 * The `main` of a simulated program: a task that returns the exit code. Its waits take virtual
 * time.
 */
export type Program = (process: Process) => Task<number>

/**
 * Returned by a server, instead of an exit code, when it only has to handle requests and signals.
 * Its task ends, but its process runs until `process.exit`. A thousand such processes cost almost
 * nothing.
 */
export const keepRunning = -1

/** The environment that a group of processes shares: a container or a machine. */
export interface Computer extends GapRecorder {
  readonly hostname: string
  readonly files: FileSystem
  readonly processes: ProcessTable
  readonly network: SocketNetwork
  /**
   * The cgroup that gives the processes their CPU time. Undefined while a container replays its
   * startup, whose CPU time is not counted again.
   */
  readonly cgroup: Cgroup | undefined
  /**
   * Returns the processes of a machine's services and containers. Unless `wakesContainers` is set,
   * an idle container shows only its main process. Undefined outside the machine's PID namespace.
   */
  systemProcesses?(wakesContainers: boolean): readonly ListedProcess[] | undefined
  /** The machine's kernel. Undefined where programs can't change it, as in an image build. */
  readonly kernel?: LinuxKernel
  /** Returns the pod's sysctls by path, if it has its own value for `path`. */
  namespacedSysctls?(path: string): Map<string, string> | undefined
  /** Returns the IDs of a container's namespaces. Undefined on a machine. */
  namespaceIds?(): NamespaceIds
  /** Returns the wall-clock time. */
  now(): Micros
  /** Sets the machine's wall clock. Undefined where no process has `CAP_SYS_TIME`. */
  setTime?(time: Micros): void
  /**
   * Resolves after a delay in virtual time. The timer is dropped with the process that waits for
   * it.
   */
  sleep(delay: Micros): Future<void>
  /**
   * Returns a getter for the monotonic time of the machine's power cut, which ends the processes
   * without running any code. The time is undefined until then. Absent outside containers.
   */
  watchPower?(): () => Micros | undefined
  /** Downloads a URL from the real network for a process. Undefined in pods and on machines. */
  download?(url: string, pid: number): Future<Download>
  /** Explains how to reach a host that has no DNS record. Undefined if there is no known way. */
  adviceForHost?(url: ParsedUrl, program: 'curl' | 'wget'): string | undefined
  /** Called in the shell's task when the user has entered a command line, before it runs. */
  onCommandLine?(line: string): void
  /** Starts recording a program that is about to run. Undefined where nothing is recorded. */
  recordProgram?(args: readonly string[]): CommandRecording
  /** Records that the current process has called a program that a real computer may have. */
  noteMissingProgram?(name: string): void
  /** Like `noteMissingProgram`, if the process only tested for it, as `command -v` does. */
  noteFailedLookup?(name: string): void
  /** Records that a script couldn't start, for the diagnosis. Undefined outside containers. */
  noteBadScript?(script: BadScript): void
  /** Like `recordProgram`, for a whole line that the user has typed. */
  recordLine?(line: string): CommandRecording
  /**
   * Returns what to use instead of a command that isn't in PATH, like Debian's `command-not-found`.
   * Undefined if the shell's own message applies.
   */
  adviceForMissing?(name: string): string | undefined
  /** Resolves with the exports of a lazy module, like `ProcessEnv.load`. */
  load<T>(module: LazyModule<T>): Future<T>
  /** Returns a random integer in [0, bound). */
  random(bound: number): number
  /**
   * Returns the program with the name that a simulated binary contains. Undefined if there is no
   * such program.
   */
  program(name: string): Program | undefined
  /**
   * The machine's properties as Linux reports them, such as its kernel release and CPU
   * architecture. Undefined means default values.
   */
  readonly hardware?: Hardware
  /**
   * Adds to the memory use of a process until it exits, or subtracts if `bytes` is negative. Above
   * the limit, all the computer's processes are OOM-killed. `isStored` means that the bytes also
   * take the browser's memory, which has a much lower limit.
   */
  chargeMemory(bytes: number, pid: number, isStored?: boolean): void
  /** Returns the bytes that are charged to a process. Undefined where memory isn't tracked. */
  allocatedBytes?(pid: number): number
  /** Reports an exception in a program, and returns the message for the user. Rethrows it in tests. */
  onException(name: string, error: unknown): string
  /**
   * The container's declaration in the pod spec, from which an unknown program's behavior is
   * guessed. Undefined on a machine.
   */
  readonly declared?: ContainerDeclaration
  /** Undefined unless this is a stand-in's container, in a cluster with calls. */
  readonly standIn?: StandIn | undefined
  /**
   * Records the gap of an unknown program that has started, and marks the container's behavior from
   * here on as a guess. Undefined outside containers.
   */
  recordGuessedProgram?(gap: Gap): void
  /** The guesses for what the container's image doesn't describe. Undefined on a machine. */
  readonly fallback?: Fallback | undefined
}

/** A script whose first line names no existing file. With Windows line ends, that ends in `\r`. */
export interface BadScript {
  readonly path: string
  readonly interpreter: string
}

export interface StandIn extends CallScope {
  /** The wall-clock time at which the container started. */
  readonly startedAt: Micros
  /** Writes a line to the container's log. */
  log(line: string): void
}

/** The guesses of a container, for programs and files that its image's description lacks. */
export interface Fallback {
  /** Whether the real image may have programs, files and ports that the description lacks. */
  readonly isPartial: boolean
  /** Whether the image's distribution is known, and so which shell `sh` is. */
  readonly isShellKnown: boolean
  /** The PID of the container's first process. */
  readonly initPid: number
  /** Stands in for a program that the image has, but that isn't simulated. */
  readonly unknownProgram: Program
  /** Returns the guess for a name or an absolute path. Undefined if the real image lacks it too. */
  missingProgram(path: string): Program | undefined
  /** Returns where a stand-in is guessed to have a program that would run. Undefined for other images. */
  guessPath(name: string): string | undefined
  /** Records that a file was not found. Returns whether the real image may have it. */
  noteMissingFile(path: string): boolean
  /** Whether a probe, a hook or the user has started a process, and not the container's command. */
  isExec(process: Process): boolean
  /** Records that a package was installed, of whose files only programs exist here. */
  notePackage(): void
  /** Records that a placeholder has responded, where the real server may have sent more. */
  notePlaceholderResponse(): void
}

/** Receives a command's standard output and standard error, and then its exit code. */
export interface CommandRecording {
  write(bytes: Bytes): void
  finish(code: number): void
}

/** The parts of a container's spec from which the behavior of an unknown program is guessed. */
export interface ContainerDeclaration {
  /** The pod's name, from which the host name may differ. */
  readonly pod?: string
  /** The image name as written in the pod spec. */
  readonly image: string
  readonly ports: readonly number[]
  /**
   * Whether the container is expected to run to completion, like a Job's container or an init
   * container.
   */
  readonly isTask: boolean
  /** Whether a pod or a Job waits for the exit, so that declared ports don't indicate a server. */
  readonly isBatch?: boolean
  /** The target ports of the pod's Services that no container declares, for a guessed server. */
  readonly servicePorts?: readonly number[]
}

/** The variant of a program. Busybox and GNU differ in their options and error messages. */
export type Style = 'busybox' | 'gnu'

/** The interface that a program has to its own process. */
export interface Process {
  readonly pid: number
  /** Whether `kubectl exec`, a probe or a hook has started the process or one of its ancestors. */
  readonly isFromExec?: boolean
  /** The process's argv, starting with the program's name. */
  readonly args: readonly string[]
  /** The environment variables. A child process gets a copy. */
  readonly variables: Map<string, string>
  /** The process's view of the file system, with its user and working directory. */
  readonly files: UserFiles
  readonly input: Input
  readonly output: Output
  readonly errors: Output
  /** The process's other open files, by descriptors from 3 up. */
  readonly others: OpenFiles
  /** The controlling terminal. Undefined if the process has none. */
  readonly terminal: Terminal | undefined
  readonly style: Style
  readonly computer: Computer
  /** Set by `nsenter`, and inherited by children. Undefined for the namespaces of `computer`. */
  namespaces?: Namespaces | undefined
  /**
   * Whether it runs for a command that the user typed. A program that isn't simulated then fails,
   * instead of being guessed. Children inherit it, and `ssh` and `kubectl exec` pass it on.
   */
  readonly isTyped: boolean
  /**
   * Ends the process from outside its task, such as from a signal handler or a response callback.
   */
  exit(code: number): void
  /**
   * Writes text to standard output as UTF-8. If the reader has closed the pipe, SIGPIPE ends the
   * process.
   */
  print(text: string): Task<void>
  /** Like `print`, but writes raw bytes. */
  write(bytes: Bytes): Task<void>
  /** Prints `NAME: text` and a newline to standard error, where NAME is the program's name. */
  reportError(text: string): Task<void>
  /**
   * Charges `steps` of CPU work. Every loop that can run without waiting must call this and wait
   * for the returned future, or virtual time would stand still. Undefined if the process can
   * continue at once.
   */
  busy(steps?: number): Future<void> | undefined
  /**
   * Keeps `cpus` CPUs busy, one by default, in place of an endless loop that has no other effect.
   * Resolves after the process has handled a signal.
   */
  spin(cpus?: number): Future<void>
  /** Keeps one CPU busy, and resolves when the process has had `time` of it. */
  compute(time: Micros): Future<void>
  /** Sets a signal's handler. Undefined restores the default action. */
  handle(signal: Signal, handler: 'ignore' | (() => void) | undefined): void
  /**
   * Replaces the program and keeps the PID, like `execve`. The calling program must return this
   * task's result.
   */
  exec(image: ProcessImage): Task<number>
}

/** The program that a process runs, with its arguments, environment and open files. */
export interface ProcessImage {
  readonly program: Program
  readonly args: readonly string[]
  readonly variables: ReadonlyMap<string, string>
  readonly files: UserFiles
  readonly input: Input
  readonly output: Output
  readonly errors: Output
  readonly others?: OpenFiles
  readonly style?: Style
  /** Whether the process continues its parent's program, as a subshell does. */
  readonly isFork?: boolean
}

export type OpenFiles = ReadonlyMap<number, { readonly input?: Input; readonly output?: Output }>

export interface Terminal {
  columns: number
  rows: number
  /** The foreground process group, which receives typed input and Ctrl+C. */
  foreground: number
  /**
   * Whether the terminal is in raw mode: the program reads each key as it is typed, and the
   * terminal does not echo it.
   */
  isRaw: boolean
  /** Called by a shell with each command after history expansion, and with undefined at its end. */
  onCommand?(line: string | undefined): void
}
