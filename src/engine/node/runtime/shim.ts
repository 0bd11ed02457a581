import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../sim/process'
import type { Future } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { guessedGap } from '../../std/gap'
import { treeOf } from '../../userland/files/build'
import {
  installSystem,
  machineFiles,
  machineFilesIfUsed,
  nextChange,
} from '../../userland/files/machine-files'
import { tmpfsSpace } from '../../userland/files/machine-space'
import { once } from '../../userland/images/bases/base'
import { linuxKernel } from '../../userland/linux/kernel'
import {
  type HttpResponse,
  type NetworkPayload,
  type PortService,
  transportOf,
} from '../../userland/net/network'
import type { CpuScheduler } from '../../userland/shell/cpu/scheduler'
import type { Program } from '../../userland/shell/process'
import { argvOf } from './command'
import type { Component } from './component'
import { RunningContainer } from './container'
import { ContainerLogs } from './container-logs'
import type { ContainerHost, ContainerOptions, SystemProcesses } from './container-options'
import { type LogMounter, logMounterName, type SandboxStatus } from './cri'
import { mountLogDirectories } from './log-files'
import { machineSystem } from './machine-system'
import type { CallLog } from './network/call-log'
import { cniFiles } from './network/cni'
import { dispatchPayload } from './network/dispatch'
import type { PodNetworkPlugin } from './network/pod-network'
import { isOnLoopback, type Protocol, Sockets } from './network/sockets'
import { PauseComputer } from './pause-computer'
import { ContainerCpu } from './resources/container-cpu'
import { cpuProfileOf } from './resources/cpu-profiles'
import { cpuSchedulerOf } from './resources/machine-cpu'
import { type MachineMemory, machineMemory } from './resources/machine-memory'
import { HostPidNamespace, machinePids } from './resources/machine-pids'
import { PodCgroup } from './resources/pod-cgroup'
import { SandboxFiles } from './sandbox-files'
import { StartupProfiles } from './startup-profiles'
import type { Userland } from './userland'

export const shimName = 'containerd-shim'

const shutdownGrace: Micros = seconds(10)

/** The container options that the runtime provides. The shim fills in the rest. */
export type CreateRequest = Pick<ContainerOptions, 'config' | 'image' | 'imageFiles' | 'native'>

export interface ShimOptions {
  readonly network: (env: ProcessEnv) => PodNetworkPlugin
  /**
   * Returns the images and programs that containers run. It is not called for control-plane and
   * kube-proxy containers.
   */
  readonly userland: () => Userland
  /**
   * Creates the machine's administration programs, which a container can run after `chroot /host`.
   */
  readonly machinePrograms?: (env: ProcessEnv) => { readonly [name: string]: Program }
  readonly systemProcesses?: SystemProcesses
}

export interface ShimSandbox {
  readonly podUid: string
  pids?: ContainerOptions['pidsCgroup']
  /** The PID of the pod's shim on the machine. The pause process has the next one. */
  readonly pid: number
  readonly startedAt: Micros
  readonly firstHostId: SandboxStatus['firstHostId']
  containers: readonly RunningContainer[]
  readonly sockets: Sockets
  /** By container name. A log outlives its container, which a probe may kill for a failed call. */
  readonly callLogs: Map<string, CallLog>
  readonly cgroup: PodCgroup
  /** Undefined until the first container is created. */
  files?: SandboxFiles
  /**
   * The sandbox's pause container. Created on demand, and only if the pod shares its PID namespace.
   */
  pause?: PauseComputer
}

/**
 * Creates the shim: one process that stands for all `containerd-shim-runc-v2` processes of a
 * machine. It outlives the runtime, which reconnects to it after a restart, and stops with the
 * machine.
 */
export function shim(options: ShimOptions): ProcessFactory {
  return (env) => new Shim(env, options)
}

export class Shim implements MachineProcess {
  readonly network: PodNetworkPlugin
  readonly logs: ContainerLogs
  readonly memory: MachineMemory
  readonly cpu: CpuScheduler
  readonly #env: ProcessEnv
  readonly #containers = new Map<string, RunningContainer>()
  /**
   * The running sandboxes, by ID. A sandbox stays up after its containers exit, as a pause
   * container would ensure.
   */
  readonly #sandboxes = new Map<string, ShimSandbox>()
  readonly #host: ContainerHost
  /** The sockets in the machine's own network namespace, which all hostNetwork pods share. */
  readonly hostSockets = new Sockets()

  constructor(env: ProcessEnv, { userland, machinePrograms, ...options }: ShimOptions) {
    const network = options.network(env)
    this.#env = env
    this.network = network
    this.memory = machineMemory(env.host)
    this.memory.removeAll()
    this.cpu = cpuSchedulerOf(env)
    this.logs = new ContainerLogs(env, (id) => this.#containers.get(id)?.materializeLog())
    installSystem(env.host, () => treeOf(cniFiles(), machineSystem()))
    linuxKernel(env).overlayMounts = () => this.#sandboxes.size + this.#containers.size
    const { logs } = this
    const mountLogs: LogMounter = (machine) => mountLogDirectories(machine, env, logs)
    env.host.provide(logMounterName, mountLogs)
    const files = () => {
      const all = machineFiles(env)
      mountLogs(all)
      return all
    }
    // The log directories must also exist for a shell on the machine.
    if (machineFilesIfUsed(env)) files()
    else nextChange(env, '/').onDone(files)
    const programs = once(() => machinePrograms?.(env) ?? {})
    this.#host = {
      env,
      machine: env,
      network,
      machineFiles: files,
      machineProgram: (name) => programs()[name],
      systemProcesses: options.systemProcesses,
      userland,
      logs,
      startupProfiles: new StartupProfiles(),
      memory: this.memory,
    }
  }

  start(): void {
    this.network.reset()
    // Linux outlives the shim, and frees the CPUs of the containers that die with it.
    this.#env.host.process(shimName)?.exited.onDone(() => {
      for (const container of this.#containers.values()) container.cpu.end()
    })
  }

  /**
   * Sends SIGTERM to every container when the machine shuts down, and exits when they have, or
   * after `shutdownGrace`.
   */
  stop(): void {
    const finish = () => this.#env.exit(0)
    const running = [...this.#containers.values()].filter(({ exited }) => !exited.done)
    let remaining = running.length
    if (remaining === 0) finish()
    for (const container of running) {
      container.exited.onDone(() => {
        if (--remaining === 0) finish()
      })
      container.terminate()
    }
    this.#env.clock.after(shutdownGrace, finish, 'containerd.stop')
  }

  materializeWrites(): void {
    for (const container of this.#containers.values()) container.materializeLog()
  }

  openSandbox({ id, firstHostId, config }: SandboxStatus): void {
    const { uid: podUid, hostNetwork, limits } = config
    // Linux loads the module of a file system when it is first mounted.
    linuxKernel(this.#env).loadModule('overlay')
    const sockets = hostNetwork ? this.hostSockets : new Sockets()
    const [pid, startedAt] = [machinePids(this.#env.host).next(2), this.#env.clock.wall()]
    const cgroup = new PodCgroup(this.cpu, this.#env.clock, limits)
    this.#sandboxes.set(id, {
      podUid,
      pid,
      startedAt,
      firstHostId,
      containers: [],
      sockets,
      callLogs: new Map(),
      cgroup,
    })
  }

  get sandboxes(): ReadonlyMap<string, ShimSandbox> {
    return this.#sandboxes
  }

  hasSandbox(id: string): boolean {
    return this.#sandboxes.has(id)
  }

  closeSandbox(id: string): void {
    this.#sandboxes.get(id)?.pause?.end()
    this.#sandboxes.get(id)?.files?.close()
    this.#sandboxes.delete(id)
  }

  /** Creates a container in a sandbox, without starting it. */
  create(id: string, sandbox: SandboxStatus, request: CreateRequest): RunningContainer {
    const found = this.#sandboxes.get(sandbox.id)
    const { config, image, imageFiles, native } = request
    const profile = cpuProfileOf(image.repository, argvOf(image, config))
    const { pidsLimit: max = 0 } = sandbox.config
    // The pause container takes one PID.
    if (found && max > 0) found.pids ??= { max, current: 1 }
    const pod = found?.cgroup ?? new PodCgroup(this.cpu, this.#env.clock, sandbox.config.limits)
    const sandboxFiles =
      found?.files ?? new SandboxFiles(sandbox.config, tmpfsSpace(this.#env.host))
    if (found) found.files = sandboxFiles
    sandboxFiles.writeHosts(config.hosts ?? '', this.#env.clock.wall())
    // Build the options as one object literal with all fields, to save memory: every container
    // retains them.
    const options: ContainerOptions = {
      host: this.#host,
      id,
      machinePid: machinePids(this.#env.host).next(),
      config,
      image,
      imageFiles,
      native,
      sandbox,
      sandboxFiles,
      sockets: found?.sockets ?? new Sockets(),
      callLogs: found?.callLogs,
      cpu: new ContainerCpu(pod, profile, config),
      pidNamespace: undefined,
      pidsCgroup: found?.pids,
    }
    const pidNamespace = this.#pidNamespaceFor(options, found)
    const container = new RunningContainer(pidNamespace ? { ...options, pidNamespace } : options)
    this.#containers.set(id, container)
    if (found) found.containers = found.containers.concat(container)
    return container
  }

  /**
   * Returns a getter for the PID namespace that a container joins: the machine's, its target's,
   * or the pod's shared one. Undefined if it has its own.
   */
  #pidNamespaceFor(
    options: ContainerOptions,
    found: ShimSandbox | undefined,
  ): ContainerOptions['pidNamespace'] {
    const { config, sandbox } = options
    if (sandbox.config.hostPID) return () => new HostPidNamespace(this.#env.host, found?.pid)
    const target = config.target && this.#containers.get(config.target)
    if (target) return () => target.pidNamespace
    if (!sandbox.config.sharesProcesses || !found) return undefined
    return () => {
      found.pause ??= new PauseComputer(options)
      return found.pause.processes.pidNamespace
    }
  }

  /**
   * Returns a container by ID. It may have exited, if the runtime has not recorded its exit yet.
   */
  container(id: string): RunningContainer | undefined {
    return this.#containers.get(id)
  }

  /** Returns the pods that have a running container, for the lab. */
  runningPodUids(): ReadonlySet<string> {
    const runs = ({ containers }: ShimSandbox) => containers.some(({ exited }) => !exited.done)
    return new Set([...this.#sandboxes.values()].filter(runs).map(({ podUid }) => podUid))
  }

  /** Drops a container after the runtime has recorded its exit or removed it. */
  forget(id: string, sandboxId: string): void {
    const container = this.#containers.get(id)
    if (!container) return
    this.#containers.delete(id)
    container.cpu.end()
    const sandbox = this.#sandboxes.get(sandboxId)
    if (sandbox) sandbox.containers = sandbox.containers.filter((other) => other !== container)
  }

  listens(sandboxId: string, port: number, protocol: Protocol, onPodAddress?: boolean): boolean {
    const sandbox = this.#sandboxes.get(sandboxId)
    const socket = sandbox?.sockets.at(port, protocol, sandboxId)
    if (socket) return !onPodAddress || !isOnLoopback(socket)
    return this.#componentAt(sandboxId, port)?.listens(port, onPodAddress) === true
  }

  /** Records a gap if the pod has a stand-in, whose real program may listen on the port. */
  recordClosedPort(sandboxId: string, pod: string, port: number): void {
    const { containers = [], sockets } = this.#sandboxes.get(sandboxId) ?? {}
    if (sockets?.at(port, 'tcp') || !containers.some(({ source }) => source === 'guessed')) return
    const notice = `A stand-in refused the connection, but its real program may listen on port ${port}`
    const { causes, self } = this.#env
    causes.gaps.add(guessedGap('operand', `port ${port}`, notice), { machine: self.machine, pod })
  }

  handle(
    sandboxId: string,
    port: number,
    payload: NetworkPayload,
    from: string,
  ): Future<HttpResponse> | HttpResponse | undefined {
    const protocol = transportOf(payload)
    const service = this.service(sandboxId, port, protocol)
    return service && dispatchPayload(service, payload, from)
  }

  /**
   * Returns the service that listens on a sandbox's port, waking an idle container if necessary.
   * Undefined if nothing listens.
   */
  service(sandboxId: string, port: number, protocol: Protocol = 'tcp'): PortService | undefined {
    const fromSocket = this.#sandboxes.get(sandboxId)?.sockets.service(port, protocol, sandboxId)
    return fromSocket ?? this.#componentAt(sandboxId, port)?.serviceAt(port)
  }

  #componentAt(sandboxId: string, port: number): Component | undefined {
    for (const { component } of this.#sandboxes.get(sandboxId)?.containers ?? []) {
      if (component?.listens(port)) return component
    }
    return undefined
  }
}
