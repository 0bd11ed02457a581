import { programs } from '../../node/runtime/programs'
import { createUserCgroup } from '../../node/runtime/resources/machine-cpu'
import { memoryAndDisk } from '../../node/runtime/resources/machine-usage'
import type { ActionId } from '../../sim/actions'
import type { LazyModule } from '../../sim/lazy-module'
import { recordComponentGap } from '../../sim/notices'
import type { ProcessEnv } from '../../sim/process'
import { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import { type Gap, guessedGap } from '../../std/gap'
import type { FileSystem } from '../../userland/files/file-system'
import { machineFiles } from '../../userland/files/machine-files'
import { type LinuxKernel, linuxKernel } from '../../userland/linux/kernel'
import { machineIds } from '../../userland/linux/machine-ids'
import type { Download } from '../../userland/net/download'
import type { SocketNetwork } from '../../userland/net/network'
import type { Cgroup } from '../../userland/shell/cpu/cgroup'
import { defaultHardware, type Hardware } from '../../userland/shell/hardware'
import type { CommandRecording, Computer, Program } from '../../userland/shell/process'
import { type PidNamespace, ProcessTable } from '../../userland/shell/process-table'
import type { UnixProcess } from '../../userland/shell/running-process'
import { systemMounts } from '../../userland/shell/system-files'
import { isCommonProgram, isMistakenName, missingProgramGap } from './missing-program-gap'

/** The number of characters of a command line that the cause record keeps. */
const recordedLineMax = 300
/** Root on a machine has all 41 of Linux's capabilities. */
const allCapabilities = 2 ** 41 - 1

/** Receives the commands that the user runs, for the checks of lessons. */
export interface CommandRecorder {
  recordProgram(args: readonly string[]): CommandRecording
  recordLine(line: string, action: ActionId | undefined): CommandRecording
}

/** What a computer has only if it is meant for the user's everyday work. */
export interface UserTools extends Pick<Computer, 'adviceForHost' | 'adviceForMissing'> {
  readonly programs: { readonly [name: string]: Program }
  /** Requests a file from the host, until the requesting process has `exited`. */
  readonly download?: (url: string, exited: Future<unknown>) => Future<Download>
}

export interface HostOptions extends UserTools {
  readonly commands: CommandRecorder
  readonly hostname: string
  readonly network: SocketNetwork
  /** The programs to install in addition to the standard Linux programs, by name. */
  readonly programs: { readonly [name: string]: Program }
  /** Undefined for a namespace that starts at PID 1. */
  readonly pidNamespace?: PidNamespace
}

/** The `Computer` for shells that run directly on a simulated machine, outside any container. */
export class HostComputer implements Computer {
  readonly hostname: string
  readonly files: FileSystem
  readonly processes: ProcessTable
  readonly network: SocketNetwork
  readonly cgroup: Cgroup
  readonly kernel: LinuxKernel
  readonly download: Computer['download']
  readonly adviceForHost: Computer['adviceForHost']
  readonly adviceForMissing: Computer['adviceForMissing']
  readonly #env: ProcessEnv
  readonly #commands: CommandRecorder
  readonly #programs: { readonly [name: string]: Program }

  constructor(env: ProcessEnv, options: HostOptions) {
    const { hostname, network, download, programs: extraPrograms } = options
    this.#env = env
    this.#commands = options.commands
    this.hostname = hostname
    this.network = network
    this.download =
      download && ((url, pid) => download(url, this.processes.find(pid)?.exited ?? new Future()))
    this.adviceForHost = options.adviceForHost
    this.adviceForMissing = options.adviceForMissing
    this.kernel = linuxKernel(env)
    this.cgroup = createUserCgroup(env)
    this.#programs = { ...programs, ...extraPrograms }
    this.files = machineFiles(env)
    const spawn = (process: UnixProcess) => void env.spawn(process.run())
    this.processes = new ProcessTable(this, spawn, options.pidNamespace)
    const { systemUUID } = machineIds(env.self.machine, 0)
    for (const mount of systemMounts(this, true, systemUUID)) this.files.mount(mount)
  }

  get hardware(): Hardware {
    const { cpus, bootedAt } = this.cgroup.scheduler
    return {
      ...defaultHardware,
      ...memoryAndDisk(this.#env.host),
      capabilities: allCapabilities,
      cpus: Math.ceil(cpus),
      bootedAt: this.now() - (this.cgroup.now - bootedAt),
    }
  }

  now(): Micros {
    return this.#env.clock.wall()
  }

  setTime(time: Micros): void {
    this.#env.host.stepClock(time - this.now())
  }

  sleep(delay: Micros): Future<void> {
    return this.#env.clock.sleep(delay, 'shell.sleep')
  }

  load<T>(module: LazyModule<T>): Future<T> {
    return this.#env.load(module)
  }

  random(bound: number): number {
    return this.#env.random.below(bound)
  }

  program(name: string): Program | undefined {
    return Object.hasOwn(this.#programs, name) ? this.#programs[name] : undefined
  }

  /** Begins the line's action, and makes the line the cause of everything that it starts. */
  onCommandLine(line: string): void {
    if (line === '') return
    const { causes, self } = this.#env
    causes.current = { steps: [], action: causes.actions.begin() }
    causes.enter({
      actor: 'user',
      verb: 'typeLine',
      machine: self.machine,
      text: line.slice(0, recordedLineMax),
    })
  }

  recordProgram(args: readonly string[]): CommandRecording {
    return this.#commands.recordProgram(args)
  }

  recordGap(gap: Gap): string {
    return recordComponentGap(this.#env, gap)
  }

  noteMissingProgram(name: string): void {
    if (!isMistakenName(name))
      this.recordGap(missingProgramGap(name, this.adviceForMissing?.(name)))
  }

  noteFailedLookup(name: string): void {
    const advice = this.adviceForMissing?.(name)
    if (advice || isCommonProgram(name))
      this.recordGap(guessedGap('program', name, missingProgramGap(name, advice).notice))
  }

  recordLine(line: string): CommandRecording {
    const action = this.#env.causes.currentAction
    const recording = this.#commands.recordLine(line, action?.id)
    return {
      write: (bytes) => recording.write(bytes),
      finish: (code) => {
        action?.end()
        recording.finish(code)
      },
    }
  }

  chargeMemory(): void {}

  onException(name: string, error: unknown): string {
    return this.#env.reportProgramError(name, error)
  }
}
