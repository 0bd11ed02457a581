import { createUserCgroup } from '../node/runtime/machine-cpu'
import type { ProcessEnv } from '../sim/process'
import { Simulation } from '../sim/simulation'
import { Future } from '../sim/task'
import { type Micros, seconds } from '../sim/time'
import { type Bytes, textOf } from '../std/bytes'
import { type FileList, treeOf } from '../userland/files/build'
import { FileSystem } from '../userland/files/file-system'
import { FileTree } from '../userland/files/tree'
import { root, type User } from '../userland/files/user'
import type { Network } from '../userland/net/network'
import { findExecutable } from '../userland/shell/execute'
import { defaultHardware } from '../userland/shell/hardware'
import type { Computer, Program } from '../userland/shell/process'
import { ProcessTable } from '../userland/shell/process-table'
import type { RunningProcess } from '../userland/shell/running-process'
import type { Signal } from '../userland/shell/signals'
import { inputOf, outputTo } from '../userland/shell/streams'

interface CommandRunResult {
  readonly stdout: string
  readonly stderr: string
  /** The command's exit code. Undefined if it was still running at the timeout. */
  readonly code: number | undefined
  /** How long the command ran, in seconds of virtual time. */
  readonly seconds: number
}

/** A live view of a started command's output and exit code. */
export interface StartedCommand {
  readonly stdout: string
  readonly stderr: string
  readonly code: number | undefined
  readonly endedAt?: Micros | undefined
  /** The command's process. Undefined if the command could not be started. */
  readonly process: RunningProcess | undefined
}

export interface RunOptions {
  readonly input?: Bytes
  readonly variables?: { readonly [name: string]: string }
  readonly user?: User
  readonly directory?: string
  /**
   * How long `run` waits for the command to exit (default 600 s), or `boot` lets it run (default 1
   * s).
   */
  readonly timeout?: Micros
  readonly signal?: { readonly name: Signal; readonly after: Micros }
}

/** A computer on which a test runs programs in virtual time. By default it has no network. */
export class TestComputer {
  readonly computer: Computer
  readonly #sim = new Simulation({ seed: 1, epochMs: Date.UTC(2026, 0, 1), latencyMicros: 1 })

  constructor(
    files: FileList,
    programs: { readonly [name: string]: Program },
    network: Network = noNetwork,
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
      cgroup: createUserCgroup(env),
      hardware: { ...defaultHardware, limits: {} },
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

  /**
   * Executes a command from its argument list, without a shell, and waits until it exits or times
   * out.
   */
  run(args: readonly string[], options: RunOptions = {}): CommandRunResult {
    const startedAt = this.#sim.now
    const started = this.start(args, options)
    const deadline = startedAt + (options.timeout ?? seconds(600))
    const { signal } = options
    if (signal) {
      this.#sim.runUntil(startedAt + signal.after)
      started.process?.signal(signal.name)
    }
    while (started.code === undefined && (this.#sim.nextEventTime ?? deadline + 1) <= deadline)
      this.#sim.step()
    const { stdout, stderr, code, endedAt = startedAt } = started
    return { stdout, stderr, code, seconds: (endedAt - startedAt) / 1_000_000 }
  }

  /** Starts a command without waiting for it. The result is updated as virtual time advances. */
  start(args: readonly string[], options: RunOptions = {}): StartedCommand {
    const { computer } = this
    const files = computer.files.for(options.user ?? root, options.directory)
    const variables = new Map(Object.entries(options.variables ?? {}))
    const found = findExecutable(computer, files, variables, args)
    if (!found.ok) return { stdout: '', stderr: found.why, code: found.code, process: undefined }
    const { program, args: programArgs, style } = found.value
    let stdout = ''
    let stderr = ''
    let endedAt: Micros | undefined
    const process = computer.processes.start({
      program,
      args: programArgs,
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
      // Commands are children of PID 1. The first command on a computer becomes PID 1 itself, so it
      // ignores signals that it doesn't handle.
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

const noNetwork: Network = {
  address: '10.0.0.1',
  resolve: never,
  connect: never,
  http: never,
  sendMessage: never,
  listen: () => true,
  close: () => {},
  sockets: [],
}
