import type { LazyModule } from '../../sim/lazy-module'
import type { Timer } from '../../sim/process'
import { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { Gap } from '../../std/gap'
import { isPort } from '../../std/ports'
import type { FileSystem } from '../../userland/files/file-system'
import { usesMusl } from '../../userland/files/musl'
import { root } from '../../userland/files/user'
import type { ImageFallback } from '../../userland/images/fallback'
import { isPartial } from '../../userland/images/image'
import { type LinuxKernel, linuxKernel } from '../../userland/linux/kernel'
import type { Cgroup } from '../../userland/shell/cpu/cgroup'
import { machineProgramPrefix } from '../../userland/shell/execute'
import type { Hardware } from '../../userland/shell/hardware'
import type { ListedProcess } from '../../userland/shell/listed-process'
import type { NamespaceIds } from '../../userland/shell/namespaces'
import type {
  BadScript,
  Computer,
  ContainerDeclaration,
  Program,
  StandIn,
} from '../../userland/shell/process'
import { ProcessTable } from '../../userland/shell/process-table'
import type { UnixProcess } from '../../userland/shell/running-process'
import { capabilitiesOf } from './capabilities'
import { containerFiles, updateConfigVolume } from './container-files'
import { recordContainerGap } from './container-gaps'
import type { ContainerOptions } from './container-options'
import type { ConfigVolumeFiles, ContainerConfig, ContainerLimits } from './cri'
import { createFallback } from './launch'
import { ContainerNetwork, type NetworkOwner } from './network/container-network'
import { isOnLoopback } from './network/sockets'
import { containerNamespaceIds, podSysctls } from './pod-namespaces'
import { writableLayers } from './resources/container-disk'
import { memoryAndDisk } from './resources/machine-usage'
import type { MemoryCgroup } from './resources/memory-cgroup'
import type { StartupProfile } from './startup-profiles'

/**
 * The limit on the memory that programs keep as real strings in the browser's memory. Exceeding it
 * counts as out of memory.
 */
const retainedBytesMax = 64 * 2 ** 20
const startupGapsMax = 10

export interface ComputerOwner extends NetworkOwner {
  /** The container's cgroup. Undefined for a pause container, whose memory doesn't count. */
  readonly memory: MemoryCgroup | undefined
  /** The wall-clock time at which the container started. */
  readonly startedAt?: Micros
  recordGuessedProgram(gap: Gap): void
}

/**
 * The clock of a container that is replaying its startup: its sleeps return immediately until it
 * has caught up.
 */
export interface Replay {
  /** The wall-clock time that the container's replayed startup has reached. */
  readonly now: Micros
  /** How far the container's replayed startup is still behind the simulation's clock. */
  readonly left: Micros
}

/**
 * The operating system that a container's programs see. Its file system, process table and network
 * are created lazily.
 */
export class ContainerComputer implements Computer {
  readonly #options: ContainerOptions
  readonly #owner: ComputerOwner
  #config: ContainerConfig
  #files: FileSystem | undefined
  #processes: ProcessTable | undefined
  #network: ContainerNetwork | undefined
  #fallback: ImageFallback | undefined
  #sleeps: Set<Timer> | undefined
  #retainedBytes = 0
  #hasUsedRandom = false
  #hasUsedKernel = false
  #hasUsedSandboxFiles = false
  #replay: Replay | undefined
  /** Whether a program has read the hostname. If so, its behavior may differ from pod to pod. */
  #hasReadHostname = false
  /** The paths of the accessed config volumes. Undefined if none. */
  #accessedMounts: Set<string> | undefined
  /** The first gaps that the programs have reached, for the startup profile. */
  #gaps: readonly Gap[] = []
  /** When a program last woke from a sleep, on the monotonic clock. */
  #lastWakeAt: Micros = 0
  /**
   * The message of the last exception in one of the container's processes. Undefined if there was
   * none.
   */
  crashMessage: string | undefined
  /** The latest script that couldn't start. */
  badScript: BadScript | undefined
  /** The first work that counted as a success without having run. */
  skippedWork: string | undefined

  /**
   * With `replay`, the programs fast-forward from their original start time to the present.
   */
  constructor(options: ContainerOptions, owner: ComputerOwner, replay?: Replay) {
    this.#options = options
    this.#config = options.config
    this.#owner = owner
    this.#replay = replay
  }

  get hostname(): string {
    this.#hasReadHostname = true
    return this.#options.sandbox.config.hostname
  }

  get declared(): ContainerDeclaration {
    const { image, ports, isTask = false, isBatch = false, servicePorts = [] } = this.#config
    const { ports: exposed = [], built } = this.#options.image
    const pod = this.#options.sandbox.config.name
    const own = ports.map(({ containerPort }) => containerPort)
    if (!built || exposed.length === 0)
      return { image, pod, ports: own, isTask, isBatch, servicePorts }
    // EXPOSE may be outdated, or a variable may move the port, if the pod names only other ones.
    const others = own.some((port) => exposed.includes(port)) ? [] : own
    const moved = [Number(this.#config.env.PORT)].filter(isPort)
    return { image, pod, ports: [...new Set([...exposed, ...others, ...moved])], isTask, isBatch }
  }

  get standIn(): StandIn | undefined {
    const scope = this.#config.callScope?.()
    const { startedAt = 0 } = this.#owner
    return scope && { ...scope, startedAt, log: (line) => this.#owner.log(line) }
  }

  get fallback(): ImageFallback {
    const { host, image } = this.#options
    this.#fallback ??= createFallback(host.userland(), {
      image,
      config: this.#config,
      computer: this,
    })
    return this.#fallback
  }

  get hardware(): Hardware {
    const { memoryLimitBytes, cpuLimitMillis, cpuRequestMillis = 0, sysctls } = this.#config
    const { clock } = this.#options.host.env
    const { scheduler } = this.#options.cpu
    return {
      kernel: '6.12.48+deb13-amd64',
      architecture: 'x86_64',
      cpus: Math.ceil(scheduler.cpus),
      ...memoryAndDisk(this.#options.host.machine.host),
      workingSetBytes: this.#owner.memory?.workingSetBytes,
      oomScoreAdj: this.#config.oomScoreAdj,
      bootedAt: clock.wall() - (clock.monotonic() - scheduler.bootedAt),
      limits: {
        ...(memoryLimitBytes === undefined ? {} : { memoryBytes: memoryLimitBytes }),
        ...(cpuLimitMillis === undefined ? {} : { milliCpu: cpuLimitMillis }),
        requestMillis: cpuRequestMillis,
      },
      ...(sysctls ? { settings: sysctls } : {}),
      allowsPrivilegeEscalation: !this.#config.noNewPrivileges,
      hasSeccompFilter: this.#config.seccomp === true,
      capabilities: capabilitiesOf(this.#config),
      firstHostId: this.#options.sandbox.firstHostId,
    }
  }

  get kernel(): LinuxKernel {
    this.#hasUsedKernel = true
    return linuxKernel(this.#options.host.machine)
  }

  namespacedSysctls(path: string): Map<string, string> | undefined {
    return podSysctls(this.#options, path)
  }

  namespaceIds(): NamespaceIds {
    this.#hasUsedKernel = true
    return containerNamespaceIds(this.#options)
  }

  systemProcesses(wakesContainers: boolean): readonly ListedProcess[] | undefined {
    const { host, sandbox } = this.#options
    if (!sandbox.config.hostPID) return undefined
    return host.systemProcesses?.(this, host.machine, wakesContainers)
  }

  get cgroup(): Cgroup | undefined {
    return this.#replay ? undefined : this.#options.cpu.cgroup
  }

  get processes(): ProcessTable {
    if (this.#processes) return this.#processes
    const run = (process: UnixProcess) => {
      process.exited.onDone((code) => {
        this.#fallback?.noteExit(process, code)
        this.#network?.closeAll(process.pid)
        this.#owner.memory?.charge(process.pid, Number.NEGATIVE_INFINITY)
      })
      this.#options.host.env.spawn(process.run())
    }
    this.#processes = new ProcessTable(this, run, this.#options.pidNamespace?.())
    this.#processes.pidsCgroup = this.#options.pidsCgroup
    return this.#processes
  }

  update(limits: ContainerLimits): void {
    this.#config = { ...this.#config, ...limits }
  }

  /**
   * Replaces the files of the config volume that is mounted at `path`. subPath mounts are not
   * updated.
   */
  updateVolume(path: string, configVolume: ConfigVolumeFiles): void {
    const mounts = this.#config.mounts?.map((mount) =>
      mount.path === path && mount.subPath === undefined ? { ...mount, configVolume } : mount,
    )
    this.#config = { ...this.#config, ...(mounts ? { mounts } : {}) }
    if (this.#files) updateConfigVolume(this.#files, path, configVolume, this.now())
  }

  get mounts(): ContainerConfig['mounts'] {
    return this.#config.mounts
  }

  /** The container's file system, without creating it. Undefined if nothing has accessed it yet. */
  get filesIfCreated(): FileSystem | undefined {
    return this.#files
  }

  get files(): FileSystem {
    if (this.#files) return this.#files
    const { sandboxFiles, image, imageFiles, host } = this.#options
    const config = this.#config
    this.#files = containerFiles({
      computer: this,
      image: image.files,
      declaredVolumes: image.volumes ?? [],
      config,
      workingDir: config.workingDir ?? image.workingDir ?? '/',
      sandboxFiles: () => {
        this.#hasUsedSandboxFiles = true
        return sandboxFiles
      },
      machine: host.machineFiles,
      layerSpace: writableLayers(host.machine.host).newSpace(this.#options.id),
      memory: this.#owner.memory,
      imageFiles,
      onMissing: (path) =>
        (isPartial(image) ? this.fallback : this.#fallback)?.noteMissingFile(path),
      onMountAccess: (path) => {
        this.#accessedMounts ??= new Set()
        this.#accessedMounts.add(path)
      },
    })
    return this.#files
  }

  get network(): ContainerNetwork {
    if (this.#network) return this.#network
    const { sandbox, host, sockets } = this.#options
    this.#network = new ContainerNetwork({
      address: sandbox.ip,
      sandboxId: sandbox.id,
      pod: `${sandbox.config.namespace}/${sandbox.config.name}`,
      plugin: host.network,
      sockets,
      owner: this.#owner,
      cpu: this.#options.cpu,
      processes: () => this.processes,
      computer: this,
      onCallLog: (log) => this.#options.callLogs?.set(this.#config.name, log),
      now: () => host.env.clock.monotonic(),
      hosts: () => this.#readFile('/etc/hosts'),
      resolvConf: () => this.#readFile('/etc/resolv.conf'),
      musl: { clock: host.env.clock, isUsed: () => usesMusl(this.files.for(root)) },
    })
    return this.#network
  }

  #readFile(path: string): string {
    const read = this.files.for(root).read(path)
    return read.ok ? read.value : ''
  }

  /**
   * Whether the container can be discarded and replayed later: its only process waits for a first
   * request, and it has not used randomness, outbound requests or shared files, so a replay would
   * reach the same state.
   */
  get isIdle(): boolean {
    const { all } = this.processes
    const { sockets } = this.#options
    const listeners = sockets.all.filter((listener) => listener.owner === this.#owner)
    const awaitsFirstRequest =
      listeners.length > 0 && listeners.every(({ hasReceivedRequest }) => !hasReceivedRequest)
    const hasNoOtherWork =
      all.length === 1 && (this.#sleeps?.size ?? 0) === 0 && !all[0]?.isRunnable
    const isDeterministic =
      !this.#hasUsedRandom &&
      !this.#hasUsedKernel &&
      !this.#hasUsedSandboxFiles &&
      !this.#network?.hasSentRequests &&
      !all[0]?.hasComputed
    return (
      awaitsFirstRequest &&
      hasNoOtherWork &&
      isDeterministic &&
      !this.#config.mounts?.some(({ hostPath }) => hostPath)
    )
  }

  /**
   * Returns the startup profile of this container, which started at `start`. Undefined unless it is
   * idle, opened all its ports in its last step, and read nothing pod-specific such as its hostname
   * or address.
   */
  startupProfile(start: Micros): StartupProfile | undefined {
    const { opened, hasReadAddress = false } = this.#network ?? {}
    if (!opened || opened.first !== opened.last || opened.last !== this.#lastWakeAt)
      return undefined
    if (this.#hasReadHostname || hasReadAddress || !this.isIdle) return undefined
    const listeners = this.#options.sockets.all.filter(({ owner }) => owner === this.#owner)
    // A profile's ports open on the pod's address.
    if (listeners.some(isOnLoopback)) return undefined
    const ports = listeners.map(({ port, protocol, pid }) => ({ port, protocol, pid }))
    const allocatedBytes = this.#owner.memory?.allocatedBytes ?? 0
    const accessedMounts = this.#accessedMounts ?? new Set()
    return { after: opened.last - start, ports, allocatedBytes, accessedMounts, gaps: this.#gaps }
  }

  /**
   * Ends the replay of the container's startup, so that its programs follow the simulation's clock
   * again.
   */
  endReplay(): void {
    this.#replay = undefined
  }

  now(): Micros {
    return this.#replay?.now ?? this.#options.host.env.clock.wall()
  }

  watchPower(): () => Micros | undefined {
    const { host, self } = this.#options.host.machine
    const shim = host.process(self.process)
    return () => shim?.endedAt
  }

  sleep(delay: Micros): Future<void> {
    const future = new Future<void>()
    const { clock } = this.#options.host.env
    const { now, left } = this.#replay ?? { now: 0, left: 0 }
    if (this.#replay && delay <= left) {
      this.#replay = { now: now + delay, left: left - delay }
      future.resolve()
      return future
    }
    this.endReplay()
    this.#sleeps ??= new Set()
    const sleeps = this.#sleeps
    const wake = () => {
      sleeps.delete(timer)
      this.#lastWakeAt = clock.monotonic()
      try {
        future.resolve()
      } catch (error) {
        this.#owner.crash(error)
      }
    }
    const timer = clock.after(delay - left, wake, 'container.sleep')
    sleeps.add(timer)
    return future
  }

  load<T>(module: LazyModule<T>): Future<T> {
    return this.#options.host.env.load(module)
  }

  random(bound: number): number {
    this.#hasUsedRandom = true
    return this.#options.host.env.random.below(bound)
  }

  program(name: string): Program | undefined {
    const { host, image } = this.#options
    return name.startsWith(machineProgramPrefix)
      ? host.machineProgram(name)
      : host.userland().findProgram(image, name)
  }

  recordGap(gap: Gap): string {
    this.skippedWork ??= gap.skippedWork
    if (this.#gaps.length < startupGapsMax) this.#gaps = [...this.#gaps, gap]
    // A replayed startup reaches the gaps of the first one again.
    return this.#replay ? gap.notice : recordContainerGap(this.#options, gap)
  }

  recordGuessedProgram(gap: Gap): void {
    this.skippedWork ??= gap.skippedWork
    this.#owner.recordGuessedProgram(gap)
  }

  noteBadScript(script: BadScript): void {
    this.badScript = script
  }

  onException(name: string, error: unknown): string {
    this.crashMessage = this.#options.host.env.reportProgramError(name, error)
    return this.crashMessage
  }

  chargeMemory(bytes: number, pid: number, isStored = false): void {
    const { memory } = this.#owner
    memory?.charge(pid, bytes)
    if (isStored) this.#retainedBytes = Math.max(0, this.#retainedBytes + bytes)
    if (this.#retainedBytes > retainedBytesMax) memory?.kill('limit')
  }

  allocatedBytes(pid: number): number {
    return this.#owner.memory?.bytesOf(pid) ?? 0
  }

  /** Kills all processes and closes all sockets, after the init process has exited. */
  end(): void {
    for (const timer of this.#sleeps ?? []) timer.cancel()
    this.#sleeps = undefined
    this.#processes?.killAll()
    this.#network?.closeAll()
  }
}
