import type { ProcessEnv } from '../sim/process'
import { Simulation } from '../sim/simulation'
import { Future } from '../sim/task'
import { type Micros, seconds } from '../sim/time'
import { type FileList, treeOf } from '../userland/files/build'
import { type Bytes, textOf } from '../userland/files/bytes'
import { FileSystem } from '../userland/files/file-system'
import { FileTree } from '../userland/files/tree'
import { root, type User } from '../userland/files/user'
import type { Network } from '../userland/net/network'
import { findExecutable } from '../userland/shell/execute'
import type { Computer, Program } from '../userland/shell/process'
import { ProcessTable } from '../userland/shell/process-table'
import type { RunningProcess } from '../userland/shell/running-process'
import type { Signal } from '../userland/shell/signals'
import { inputOf, outputTo } from '../userland/shell/streams'

interface Ran {
  readonly stdout: string
  readonly stderr: string
  /** Undefined: it has not ended. */
  readonly code: number | undefined
  /** Virtual seconds that it took. */
  readonly seconds: number
}

/** A command that was started, as it is now. */
export interface Started {
  readonly stdout: string
  readonly stderr: string
  readonly code: number | undefined
  readonly endedAt?: Micros | undefined
  /** Missing: it could not be started. */
  readonly process: RunningProcess | undefined
}

export interface RunOptions {
  readonly input?: Bytes
  readonly variables?: { readonly [name: string]: string }
  readonly user?: User
  readonly folder?: string
  /** How long to wait for its end. */
  readonly patience?: Micros
  readonly signal?: { readonly name: Signal; readonly after: Micros }
}

/** A computer without a network on which a test runs programs, in virtual time. */
export class TestComputer {
  readonly computer: Computer
  readonly #sim = new Simulation({ seed: 1, epochMs: Date.UTC(2026, 0, 1), latencyMicros: 1 })

  constructor(
    files: FileList,
    programs: { readonly [name: string]: Program },
    network: Network = unplugged,
  ) {
    let started: ProcessEnv | undefined
    const boot = (env: ProcessEnv) => {
      started = env
      return { start: () => {} }
    }
    const machine = this.#sim.addMachine({
      id: 'test',
      ip: '10.0.0.1',
      bootMicros: 0,
      boot: (host) => void host.start('test', boot),
    })
    machine.powerOn()
    this.#sim.runUntil(0)
    const env = started as unknown as ProcessEnv
    const now = () => env.clock.wall()
    const tree = new FileTree(treeOf(files))
    const computer: { -readonly [K in keyof Computer]: Computer[K] } = {
      hostname: 'test',
      files: new FileSystem([{ at: '', tree }], now),
      network,
      now,
      sleep: (delay) => env.clock.sleep(delay),
      random: (bound) => env.random.below(bound),
      program: (name) => programs[name],
      chargeMemory: () => {},
      onException: (_name, error) => {
        throw error
      },
      processes: undefined as unknown as ProcessTable,
    }
    computer.processes = new ProcessTable(computer, (process) => env.spawn(process.run()))
    this.computer = computer
  }

  /** Runs a command by its words, as the kernel would. */
  run(args: readonly string[], options: RunOptions = {}): Ran {
    const began = this.#sim.now
    const started = this.start(args, options)
    const until = began + (options.patience ?? seconds(600))
    const { signal } = options
    if (signal) {
      this.#sim.runUntil(began + signal.after)
      started.process?.signal(signal.name)
    }
    while (started.code === undefined && (this.#sim.nextEventTime ?? until + 1) <= until)
      this.#sim.step()
    const { stdout, stderr, code, endedAt = began } = started
    return { stdout, stderr, code, seconds: (endedAt - began) / 1_000_000 }
  }

  /** Starts a command that may go on: what it prints and how it ends is seen later. */
  start(args: readonly string[], options: RunOptions = {}): Started {
    const { computer } = this
    const files = computer.files.for(options.user ?? root, options.folder)
    const variables = new Map(Object.entries(options.variables ?? {}))
    const found = findExecutable(computer, files, variables, args)
    if (!found.ok) return { stdout: '', stderr: found.why, code: found.code, process: undefined }
    const { program, args: words, style } = found.value
    let stdout = ''
    let stderr = ''
    let endedAt: Micros | undefined
    const process = computer.processes.start({
      program,
      args: words,
      style,
      variables,
      files,
      input: inputOf(options.input ?? ''),
      output: outputTo((bytes) => {
        stdout += bytes
      }),
      errors: outputTo((bytes) => {
        stderr += bytes
      }),
      // Not the first process: that one is deaf to signals.
      parent: 1,
    })
    process?.exited.onDone(() => {
      endedAt = this.#sim.now
    })
    return {
      process,
      get stdout() {
        return textOf(stdout)
      },
      get stderr() {
        return textOf(stderr)
      },
      get code() {
        return process?.exited.value
      },
      get endedAt() {
        return endedAt
      },
    }
  }

  advance(time: Micros): void {
    this.#sim.runUntil(this.#sim.now + time)
  }
}

function never<T>(): Future<T> {
  return new Future<T>()
}

const unplugged: Network = {
  address: '10.0.0.1',
  resolve: never,
  connect: never,
  http: never,
  talk: never,
  listen: () => true,
  close: () => {},
  sockets: [],
}
