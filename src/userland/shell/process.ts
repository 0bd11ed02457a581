import type { Future, Task } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { Bytes } from '../files/bytes'
import type { FileSystem, UserFiles } from '../files/file-system'
import type { Network } from '../net/network'
import type { Hardware } from './hardware'
import type { ProcessTable } from './process-table'
import type { Signal } from './signals'
import type { Input, Output } from './streams'

/** Runs until it returns its exit code. What it waits for takes virtual time. */
export type Program = (process: Process) => Task<number>

/**
 * What a server returns when only requests and signals are left to answer: its task is over, its
 * process is not. A thousand of them cost next to nothing. `process.exit` ends it.
 */
export const stays = -1

/** What processes share: a container, or a machine. */
export interface Computer {
  readonly hostname: string
  readonly files: FileSystem
  readonly processes: ProcessTable
  readonly network: Network
  /** By the wall clock. */
  now(): Micros
  /** Forgotten with the process that waits for it. */
  sleep(delay: Micros): Future<void>
  /** An integer in [0, bound). */
  random(bound: number): number
  /** The program that a file names. */
  program(name: string): Program | undefined
  /** What the kernel tells of the machine; missing: the usual one. */
  readonly hardware?: Hardware
  /** A process holds so many bytes more, or fewer: beyond the limit the kernel ends all of them. */
  holdMemory(bytes: number): void
  /** Reports an exception in a program, and returns the message for the user. Rethrows it in tests. */
  onFault(name: string, error: unknown): string
  /** Missing on a machine. */
  readonly declared?: Declaration
  /** A program that nobody knows has begun, and what it does from now on is a guess. */
  noteGuess?(): void
}

/** What a pod says of its container. Where nobody described a program, this tells what it may do. */
export interface Declaration {
  /** As the pod spells it. */
  readonly image: string
  readonly ports: readonly number[]
  /** Its work comes to an end: a Job's, or what an init container does. */
  readonly isTask: boolean
}

/** Whose programs they are: their words for the same fault differ. */
export type Style = 'busybox' | 'gnu'

/** A process as its own program sees it. */
export interface Process {
  readonly pid: number
  /** With its own name at the front. */
  readonly args: readonly string[]
  /** The environment; a child gets a copy. */
  readonly variables: Map<string, string>
  /** Its files, its user and its working folder. */
  readonly files: UserFiles
  readonly input: Input
  readonly output: Output
  readonly errors: Output
  /** Its other open files by their numbers: 3 and more. */
  readonly others: OpenFiles
  /** Missing without one. */
  readonly terminal: Terminal | undefined
  readonly style: Style
  readonly computer: Computer
  /** Ends it from outside of its task: in a handler, or after an answer. */
  exit(code: number): void
  /** Writes text to its output. A process that nobody reads ends here, by SIGPIPE. */
  print(text: string): Task<void>
  /** The same for bytes that may be no text. */
  write(bytes: Bytes): Task<void>
  /** `NAME: text`, on its own line. */
  complain(text: string): Task<void>
  /**
   * To be asked in every loop that may go on without waiting: now and then it must rest, or else
   * virtual time would stand still. `steps` tells how much was done.
   */
  busy(steps?: number): Future<void> | undefined
  /** Undefined brings back what the signal does by itself. */
  handle(signal: Signal, handler: 'ignore' | (() => void) | undefined): void
  /** Goes on as another program, under the same number: to be returned by the one it was. */
  become(image: ProcessImage): Task<number>
}

/** What a process runs, and what it has. */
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
}

export type OpenFiles = ReadonlyMap<number, { readonly input?: Input; readonly output?: Output }>

export interface Terminal {
  columns: number
  rows: number
  /** The group whose processes get what is typed, and Ctrl+C. */
  foreground: number
  /** Each key is read as it is typed, and shown by nobody but the program. */
  isRaw: boolean
}
