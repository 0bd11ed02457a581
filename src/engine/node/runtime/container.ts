import type { ProcessEnv } from '../../sim/process'
import { Future } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { type Bytes, textOf } from '../../std/bytes'
import type { Gap } from '../../std/gap'
import { root } from '../../userland/files/user'
import { isPartial } from '../../userland/images/image'
import type { Executable } from '../../userland/shell/execute'
import type { CompletionContext } from '../../userland/shell/language/typing/completion-context'
import type { PidNamespace } from '../../userland/shell/process-table'
import type { UnixProcess } from '../../userland/shell/running-process'
import { signalNamed } from '../../userland/shell/signals'
import { argvOf } from './command'
import { Component, type ProcessProgramFactory } from './component'
import { type ComputerOwner, ContainerComputer } from './container-computer'
import { recordContainerGap, recordGuess, recordUnknownImage } from './container-gaps'
import type { LineText } from './container-logs'
import type { ContainerOptions } from './container-options'
import type { BehaviorSource, ContainerExit, ProgramState } from './container-state'
import { type ResolvedUser, resolveContainerUser } from './container-user'
import type {
  ConfigVolumeFiles,
  ContainerConfig,
  ContainerLimits,
  ExecRequest,
  ExecResult,
  OomScope,
} from './cri'
import { openExecSession } from './exec-session'
import { type ExecStart, execSync, successfulExec } from './exec-sync'
import { resolveCommand } from './launch'
import { writeLogLines } from './log-lines'
import { argsFor, PodProcess, type PodProgram } from './pod-program'
import { type ContainerProcessContext, ContainerProcessOptions } from './process-options'
import type { ContainerCpu } from './resources/container-cpu'
import { machinePids } from './resources/machine-pids'
import { type CgroupOwner, MemoryCgroup, noPid } from './resources/memory-cgroup'
import { nativeMemoryBytes } from './resources/native-memory'
import { initOomError, runcMemoryBytesMin } from './runtime-kind'
import type { ProfileSource, StartupProfile } from './startup-profiles'
import {
  AttachableStreams,
  type OutputSink,
  type StreamName,
  StreamSession,
} from './stream-session'

/**
 * How long after its start a container is checked for being idle. Most servers have finished
 * starting by then.
 */
const idleCheckDelay: Micros = seconds(5)
const exitKilled = 137
/** The exit code after an exception in a simulated program: 128 + SIGSEGV. */
const exitCrashed = 139
const exitNoProgram = 255
const forkError = 'resource temporarily unavailable'

/**
 * A running container: its init process, and all processes that the init process or an exec starts.
 * The counterpart of a containerd task.
 */
export class RunningContainer implements CgroupOwner, ComputerOwner, ProfileSource {
  readonly exited = new Future<ContainerExit>()
  /** The wall-clock time at which the container exited; 0 while it runs. */
  endedAt: Micros = 0
  readonly memory: MemoryCgroup
  #options: ContainerOptions
  #state: ProgramState
  /** The wall-clock time at which the container started. */
  startedAt: Micros = 0
  /** The container's start time on the monotonic clock. `startedAt` is the wall-clock equivalent. */
  #startedAtMonotonic: Micros = 0
  #startupProfile: StartupProfile | undefined
  /**
   * Config volume updates that arrived while the container was deferred or idle, by mount path.
   * They are applied when it wakes.
   */
  #pendingVolumeUpdates: Map<string, ConfigVolumeFiles> | undefined
  /**
   * Whether an exec has run in this container, or another container has joined its PID namespace.
   * If so, its programs are never discarded when idle, because replaying their startup would lose
   * those changes.
   */
  #wasEntered = false
  #isGuess = false
  #isTerminating = false
  #component: Component | undefined
  #podProcess: PodProcess | undefined
  #initProcess: UnixProcess | undefined
  #streams: AttachableStreams | undefined
  #attached: Set<StreamSession> | undefined
  /** The incomplete last lines of stdout and stderr, which are not logged yet. */
  #line = ''
  #errorLine = ''

  constructor(options: ContainerOptions) {
    this.#options = options
    this.memory = new MemoryCgroup(options.host.memory, options.cpu.pod, this)
    this.#state = { kind: 'running', computer: new ContainerComputer(options, this) }
  }

  /**
   * The container's simulated operating system, if its programs are in memory. Undefined while the
   * container is deferred or idle. Unlike `#computer`, this never starts the programs.
   */
  get #loadedComputer(): ContainerComputer | undefined {
    return this.#state.computer
  }

  get #computer(): ContainerComputer {
    if (!this.#loadedComputer) this.wake()
    return this.#loadedComputer as ContainerComputer
  }

  get source(): BehaviorSource | undefined {
    if (this.#options.image.isUserDescribed) return 'described'
    return this.#isGuess || this.#options.image.isStandIn ? 'guessed' : undefined
  }

  /** Whether it has been sent its stop signal. */
  get isTerminating(): boolean {
    return this.#isTerminating
  }

  recordGuessedProgram(gap: Gap): void {
    this.#isGuess = true
    recordGuess(this.#computer, this.#options, gap)
  }

  get workingSetBytes(): number {
    return this.memory.workingSetBytes
  }

  get uptime(): Micros {
    return this.#options.host.env.clock.monotonic()
  }

  commandOf(pid: number): string {
    const { image, config } = this.#options
    const args = this.#loadedComputer?.processes.find(pid)?.args
    // The entrypoint script of an idle container has replaced itself with the server.
    const path = args?.[0] ?? argvOf(image, config).find((arg) => !arg.endsWith('.sh')) ?? 'sh'
    return path.slice(path.lastIndexOf('/') + 1)
  }

  machinePidOf(pid: number): number {
    const { host, machinePid, sandbox } = this.#options
    const process = this.#loadedComputer?.processes.find(pid)
    if (sandbox.config.hostPID) return (process ?? this.#initProcess)?.pid ?? machinePid
    const isChild = process && process !== this.#initProcess
    return isChild ? machinePids(host.machine.host).pidOf(process) : machinePid
  }

  /** The container's own processes. Empty if its program is native, or not in memory. */
  get loadedProcesses(): readonly UnixProcess[] {
    const loaded = this.#initProcess && this.#loadedComputer
    return loaded?.processes.all.filter(({ computer }) => computer === loaded) ?? []
  }

  /** The container's files. Undefined while they aren't in memory. */
  get loadedFiles(): ContainerComputer['filesIfCreated'] {
    return this.#loadedComputer?.filesIfCreated
  }

  /** The container's mounts, with the latest files of its config volumes. */
  get currentMounts(): NonNullable<ContainerConfig['mounts']> {
    return ((this.#loadedComputer ?? this.config).mounts ?? []).map((mount) => {
      const configVolume = this.#pendingVolumeUpdates?.get(mount.path)
      return configVolume && mount.subPath === undefined ? { ...mount, configVolume } : mount
    })
  }

  get image(): ContainerOptions['image'] {
    return this.#options.image
  }

  onOutOfMemory(oom: OomScope): void {
    this.#end({ code: exitKilled, reason: 'OOMKilled', oom })
    this.kill()
  }

  log(line: string): void {
    this.#options.host.logs.write(this.#options.id, line)
  }

  crash(error: unknown): string {
    const { host, image, config } = this.#options
    const name = this.#initProcess?.args[0] ?? argvOf(image, config)[0] ?? config.image
    const message = host.env.reportProgramError(name, error)
    if (this.exited.done) return message
    this.log(message)
    this.#end({ code: exitCrashed, message })
    this.#podProcess?.kill()
    return message
  }

  /**
   * Starts the programs of a deferred or idle container, and fast-forwards them from the original
   * start time to the present.
   */
  wake(): void {
    if (this.#loadedComputer || this.exited.done) return
    const { sockets, host } = this.#options
    sockets.close(({ owner }) => owner === this)
    const left = host.env.clock.monotonic() - this.#startedAtMonotonic
    const computer = new ContainerComputer(this.#options, this, { now: this.startedAt, left })
    this.#state = { kind: this.#state.kind === 'idle' ? 'replaying' : 'running', computer }
    this.#launch()
    this.#state = { kind: 'running', computer }
    computer.endReplay()
    this.memory.endReplay()
    // Apply volume updates only after the container's startup has been replayed, because its
    // programs originally started with the older files.
    for (const [path, configVolume] of this.#pendingVolumeUpdates ?? [])
      computer.updateVolume(path, configVolume)
    this.#pendingVolumeUpdates = undefined
  }

  /**
   * Discards the programs of an idle container to save memory. Its ports stay open, and the first
   * request wakes it.
   */
  #discardIfIdle(): void {
    if (this.exited.done || this.#wasEntered || !this.#loadedComputer?.isIdle) return
    this.#startupProfile = this.startupProfile
    this.#options.sockets.markIdle(this)
    this.memory.unload()
    this.#state = { kind: 'idle' }
    this.#initProcess = undefined
  }

  get isLog(): boolean {
    return true
  }

  get cpu(): ContainerCpu {
    return this.#options.cpu
  }

  get config(): ContainerConfig {
    return this.#options.config
  }

  get startupProfile(): StartupProfile | undefined {
    const isReusable = !this.#wasEntered && !this.#isGuess
    return (
      this.#startupProfile ??
      (isReusable ? this.#loadedComputer?.startupProfile(this.#startedAtMonotonic) : undefined)
    )
  }

  /**
   * Starts the container without running its programs: only opens its ports, after the delay that
   * was recorded for an identical container.
   */
  #startDeferred({ after, ports, allocatedBytes, gaps }: StartupProfile): void {
    for (const gap of gaps) recordContainerGap(this.#options, gap)
    const { host, sockets, sandbox, id } = this.#options
    const { id: sandboxId, ip: address } = sandbox
    this.#state = { kind: 'deferred', arePortsOpen: false }
    const open = () => {
      if (this.#state.kind !== 'deferred' || this.exited.done) return
      const listeners = ports.map(({ port, protocol, pid }) => {
        return { protocol, address, port, pid, owner: this, sandboxId }
      })
      const arePortsOpen = sockets.openDeferred(listeners)
      this.#state = { kind: 'deferred', arePortsOpen }
      if (!arePortsOpen || host.logs.isFollowed(id)) this.wake()
    }
    host.env.clock.after(after, open, 'container.ports')
    this.memory.chargeUnloaded(allocatedBytes)
  }

  /** Runs a deferred startup, because the container's log is about to be read. */
  materializeLog(): void {
    if (this.#state.kind === 'deferred' && this.#state.arePortsOpen) this.wake()
  }

  /** Starts the container's init process. Returns an error message, or undefined on success. */
  start(): string | undefined {
    if ((this.config.memoryLimitBytes || runcMemoryBytesMin) < runcMemoryBytesMin)
      return initOomError
    this.memory.open()
    const error = this.#start()
    if (error) this.memory.close()
    else if (this.#component ?? this.#podProcess) {
      this.memory.charge(noPid, nativeMemoryBytes(this.#options.image.repository))
    }
    return error
  }

  #start(): string | undefined {
    const { image, config, native, host, pidNamespace } = this.#options
    const { env, startupProfiles } = host
    this.startedAt = env.clock.wall()
    this.#startedAtMonotonic = env.clock.monotonic()
    const argv = argvOf(image, config)
    const { machine } = host
    const args = native?.podProgram && argsFor(native.podProgram, argv)
    if (args) return this.#startPodProgram(machine, native.podProgram, args)
    if (native?.processProgram) {
      const [command = ''] = argv
      const name = command.slice(command.lastIndexOf('/') + 1)
      // Only a command named after the image is the native component. Any other command is looked
      // up in the image's files.
      if (config.image.includes(`/${name}:`)) {
        this.#startComponent(machine, name, native.processProgram)
        return undefined
      }
    }
    recordUnknownImage(this.#options)
    // A stated behavior belongs to the pod, so no other container's startup can stand for it.
    const canIdle = !config.stdin && !config.tty && !config.callScope?.().behavior
    // A container that shares its PID namespace can't defer its startup, because other containers
    // see its processes.
    const profile = canIdle && !pidNamespace ? startupProfiles.find(image, config) : undefined
    if (profile) {
      this.#startDeferred(profile)
      return undefined
    }
    const error = this.#launch()
    if (error || !canIdle || pidNamespace) return error
    startupProfiles.learnFrom(image, this)
    env.clock.after(idleCheckDelay, () => this.#discardIfIdle(), 'container.rest')
    return undefined
  }

  #launch(): string | undefined {
    const { image, config, host } = this.#options
    const args = argvOf(image, config)
    const owner = resolveContainerUser(config, image)
    if (!owner.ok) return owner.error
    const launch = resolveCommand(this.#launchContext(owner), args)
    if (!launch.ok && !launch.isBroken) return launch.why
    if (!launch.ok) {
      this.emit('stderr', `${launch.why}\n`)
      host.env.clock.after(0, () => this.#end({ code: exitNoProgram }), 'container.program')
      return undefined
    }
    if (config.stdin || config.tty) {
      this.#streams = new AttachableStreams(config, () => this.#computer.processes, this)
    }
    this.#startInit(owner, launch.value)
    return undefined
  }

  #startInit(owner: ResolvedUser & { ok: true }, executable: Executable, isGuess = false): void {
    const computer = this.#computer
    const context = this.#processContext(owner)
    const options = new ContainerProcessOptions(context, executable, this.#streams)
    const process = computer.processes.start(options)
    this.#initProcess = process
    if (!process) return
    if (process.pid !== 1) computer.fallback.initPid = process.pid
    this.#streams?.setForeground(process.pid)
    process.exited.onDone((code) => {
      const isFinal = isGuess || this.#streams || this.#isTerminating || this.endedAt > 0
      const program = !isFinal && computer.fallback.successorOf(process, code, this.config.isTask)
      const message = code === exitCrashed ? computer.crashMessage : undefined
      if (program) this.#startInit(owner, { ...executable, program }, true)
      else this.#end({ code, message })
    })
  }

  #launchContext({ user }: ResolvedUser & { ok: true }) {
    const { image, config } = this.#options
    return { computer: this.#computer, image, config, user, workingDir: this.#workingDir }
  }

  #processContext(owner: ResolvedUser & { ok: true }): ContainerProcessContext {
    const { image, config, sandbox } = this.#options
    const { hostname } = sandbox.config
    return {
      container: this,
      computer: this.#computer,
      hostname,
      image,
      config,
      owner,
      workingDir: this.#workingDir,
    }
  }

  get #workingDir(): string {
    const { image, config } = this.#options
    return config.workingDir ?? image.workingDir ?? '/'
  }

  #startComponent(env: ProcessEnv, name: string, factory: ProcessProgramFactory): void {
    const { host, config, sandbox, native, id } = this.#options
    const log = (line: LineText) => host.logs.write(id, line)
    const httpHandler = native?.processService
    const options = { env, config, pod: sandbox.config, httpHandler, log, factory }
    this.#component = new Component(name, options)
    this.#component.exited.onDone((code) => this.#end({ code }))
  }

  #startPodProgram(
    env: ProcessEnv,
    program: PodProgram,
    args: readonly string[],
  ): string | undefined {
    const { host, config: container, image, sandbox, id } = this.#options
    const owner = resolveContainerUser(container, image)
    if (!owner.ok) return owner.error
    const { cpu, memory } = this
    const { network } = this.#computer
    const files = this.#computer.files.for(owner.user, this.#workingDir)
    const print = (line: LineText) => host.logs.write(id, line)
    const pod = sandbox.config
    const context = { pod, container, args, network, files, cpu, memory, print }
    this.#podProcess = new PodProcess(env, program, context, (error) => this.crash(error))
    this.#podProcess.exited.onDone((code) => this.#end({ code }))
    return undefined
  }

  /** The contents of the container's termination log; empty if it wrote none. */
  get terminationLog(): string {
    const { terminationLog } = this.#options.config
    const files = this.loadedFiles?.for(root)
    const read = files && terminationLog ? files.read(terminationLog) : undefined
    return read?.ok ? textOf(read.value) : ''
  }

  /** Applies new resource limits to the running container. */
  update(limits: ContainerLimits): void {
    this.#options = { ...this.#options, config: { ...this.#options.config, ...limits } }
    this.#loadedComputer?.update(limits)
    this.cpu.update(this.#options.config)
  }

  /** Replaces the files of the config volume that is mounted at `path`. */
  updateVolume(path: string, configVolume: ConfigVolumeFiles): void {
    if (this.#loadedComputer) this.#loadedComputer.updateVolume(path, configVolume)
    else {
      this.#pendingVolumeUpdates ??= new Map()
      this.#pendingVolumeUpdates.set(path, configVolume)
    }
  }

  terminate(): void {
    const { config, image } = this.#options
    const signal = signalNamed(config.stopSignal ?? image.stopSignal ?? 'TERM') ?? 'TERM'
    const nativeProcess = this.#component ?? this.#podProcess
    this.#isTerminating = true
    if (nativeProcess) nativeProcess.terminate()
    else {
      this.wake()
      this.#initProcess?.signal(signal)
    }
  }

  kill(): void {
    this.#component?.kill()
    this.#podProcess?.kill()
    this.#end({ code: exitKilled })
  }

  /** The control-plane component that runs in this container. Undefined for other containers. */
  get component(): Component | undefined {
    return this.#component
  }

  /**
   * The container's PID namespace, for another container to join. Reading it wakes the container
   * and keeps it from going idle.
   */
  get pidNamespace(): PidNamespace {
    this.#wasEntered = true
    return this.#computer.processes.pidNamespace
  }

  /** Starts a command in the container, next to its init process. */
  startExec(request: ExecRequest, sink: OutputSink): ExecStart {
    const { image, config } = this.#options
    const owner = resolveContainerUser(config, image)
    if (!owner.ok) return { ok: false, why: owner.error }
    const context = { ...this.#launchContext(owner), liveFiles: this.#computer.filesIfCreated }
    const launch = resolveCommand(context, request.command)
    if (!launch.ok) return { ok: false, why: launch.why }
    this.#wasEntered = true
    const { processes } = this.#computer
    const streams = new AttachableStreams(request, () => processes, sink)
    // An exec of an unknown program is usually a health check, so it never starts a server.
    const { unknownProgram, unknownCommand } = this.#computer.fallback
    const isUnknown = [unknownProgram, image.programs?.guess].includes(launch.value.program)
    const value = isUnknown ? { ...launch.value, program: unknownCommand } : launch.value
    const process = processes.start(
      new ContainerProcessOptions(this.#processContext(owner), value, streams),
    )
    if (!process) return { ok: false, why: `fork/exec: ${forkError}` }
    process.isFromExec = true
    process.isTyped = !request.guesses
    streams.setForeground(process.pid)
    return { ok: true, process, streams }
  }

  /**
   * Returns the tab-completion context for a line in the container's newest shell. Undefined if no
   * shell is open.
   */
  completionContext(line: string): CompletionContext | undefined {
    return (
      this.#loadedComputer && this.#options.host.userland().completeLine(this.#loadedComputer, line)
    )
  }

  /**
   * Runs a command without stdin, and resolves with its exit code and output. The CRI's `ExecSync`.
   */
  exec(command: readonly string[], timeout: Micros): Future<ExecResult> {
    const start = (sink: OutputSink) =>
      this.startExec({ command, stdin: false, tty: false, guesses: true }, sink)
    const { host, image } = this.#options
    const options = { clock: host.env.clock, timeout }
    if (image.isStandIn) return successfulExec()
    if (!isPartial(image)) return execSync(start, options)
    const { fallback } = this.#computer
    const { missCount } = fallback
    return execSync(start, options, () => {
      const notice = fallback.overrideProbe(command, missCount, this.#isGuess)
      if (notice) this.emit('stderr', notice)
      return notice !== undefined
    })
  }

  /**
   * Runs a command with interactive streams, like the CRI's `Exec`. Returns an error message if it
   * cannot start.
   */
  open(request: ExecRequest): StreamSession | string {
    const start = (sink: OutputSink) => this.startExec(request, sink)
    return openExecSession(start, request.tty, () => this.#computer.fallback)
  }

  attach(guesses: boolean): StreamSession {
    this.#attached ??= new Set()
    const attached = this.#attached
    const session = new StreamSession(
      () => this.#streams,
      () => {
        attached.delete(session)
        if (this.#options.config.stdinOnce) this.#streams?.closeInput()
      },
      () => {
        // The container's own shell runs typed commands from here on, as after `kubectl run -it`.
        for (const process of this.loadedProcesses)
          if (process.input === this.#streams?.input) process.isTyped = !guesses
      },
    )
    attached.add(session)
    this.exited.onDone(({ code }) => session.exited.resolve(code))
    return session
  }

  /** Writes the init process's output to the container's log and to attached clients. */
  emit(stream: StreamName, bytes: Bytes): void {
    if (this.#state.kind === 'replaying') return
    if (this.#attached) for (const session of this.#attached) session.emit(stream, bytes)
    const { id, host } = this.#options
    host.logs.batch(id, () => this.#logOutput(stream, bytes))
  }

  throttle(bytes: Bytes): Future<void> | undefined {
    return this.#loadedComputer?.processes.current?.busyWriting(bytes)
  }

  #logOutput(stream: StreamName, bytes: Bytes): void {
    const isError = stream === 'stderr'
    const { id, host } = this.#options
    const rest = writeLogLines(
      (isError ? this.#errorLine : this.#line) + bytes,
      (text, isPartial) => host.logs.write(id, text, isPartial, this.#loadedComputer?.now()),
    )
    if (isError) this.#errorLine = rest
    else this.#line = rest
  }

  #end(exit: ContainerExit): void {
    if (this.exited.done || this.endedAt > 0) return
    this.memory.close()
    if (this.#state.kind === 'deferred') this.wake()
    const { id, host } = this.#options
    this.endedAt = host.env.clock.wall()
    for (const line of [this.#line, this.#errorLine]) {
      if (line !== '') host.logs.write(id, textOf(line), true)
    }
    this.#loadedComputer?.end()
    this.cpu.end()
    this.#options.sockets.close(({ owner }) => owner === this)
    const { badScript, skippedWork } = this.#loadedComputer ?? {}
    const failedCalls = this.#options.callLogs?.get(this.config.name)?.all
    this.exited.resolve({ ...exit, badScript, skippedWork, failedCalls })
  }
}
