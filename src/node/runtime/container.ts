import type { ProcessEnv } from '../../sim/process'
import { Future, type Task } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { type Bytes, textOf } from '../../userland/files/bytes'
import type { FileSystem } from '../../userland/files/file-system'
import type { Directory } from '../../userland/files/node'
import { root } from '../../userland/files/user'
import type { Image } from '../../userland/images/image'
import type { CompletionContext } from '../../userland/shell/language/typing/completion-context'
import type { PidNamespace } from '../../userland/shell/process-table'
import type { RunningProcess } from '../../userland/shell/running-process'
import { signalNamed } from '../../userland/shell/signals'
import { argvOf } from './command'
import { Component, type ProcessProgramFactory, type ProcessService } from './component'
import { type ComputerOwner, ContainerComputer } from './container-computer'
import type { ContainerLogs, LineText } from './container-logs'
import { type Owner, ownerOf } from './container-user'
import type {
  ContainerConfig,
  ContainerLimits,
  ExecRequest,
  ExecResult,
  GivenFiles,
  SandboxStatus,
} from './cri'
import { FirstStart, type ProcessPlace } from './first-start'
import { launchOf } from './launch'
import type { PodNetworkPlugin } from './pod-network'
import { argsFor, PodProcess, type PodProgram } from './pod-program'
import type { Example, QuietStart, QuietStarts } from './quiet-start'
import { OpenSession, OpenStreams, type Screen, type StreamName } from './session'
import type { Sockets } from './sockets'
import type { Userland } from './userland'

export interface ContainerExit {
  readonly code: number
  readonly reason?: string
  readonly message?: string | undefined
}

/** The services that all containers of a machine share. */
export interface ContainerHost {
  readonly env: Pick<ProcessEnv, 'clock' | 'random' | 'spawn' | 'note' | 'reportProgramError'>
  /**
   * The environment in which native programs start as simulation kernel processes. Undefined while
   * profiling a startup.
   */
  readonly machine: ProcessEnv | undefined
  readonly network: Pick<PodNetworkPlugin, 'ask' | 'otherFamily'>
  readonly machineFiles: () => FileSystem
  readonly userland: () => Userland
  readonly logs: Pick<ContainerLogs, 'write' | 'batch' | 'isFollowed'>
  readonly starts: Pick<QuietStarts, 'find' | 'learnFrom'>
}

/**
 * The native programs of an image: those that run as simulation kernel processes, such as
 * kube-apiserver or CoreDNS.
 */
export interface RealPrograms {
  readonly processProgram: ProcessProgramFactory | undefined
  readonly processService: ProcessService | undefined
  readonly podProgram: PodProgram | undefined
}

export interface ContainerPlace {
  readonly host: ContainerHost
  readonly id: string
  readonly config: ContainerConfig
  readonly image: Image
  readonly imageFiles: (name: string) => Directory | undefined
  /** The image's native programs. Undefined for nearly all images, which have none. */
  readonly real: RealPrograms | undefined
  readonly sandbox: SandboxStatus
  readonly sockets: Sockets
  /** Returns the PID namespace that the container joins. Undefined if it has its own. */
  readonly numbers: (() => PidNamespace) | undefined
}

/**
 * Where a container's behavior comes from when its program isn't simulated: the user's description,
 * or a generic guess.
 */
export type Source = 'described' | 'guessed'

type Begun =
  | { readonly ok: true; readonly process: RunningProcess; readonly streams: OpenStreams }
  | { readonly ok: false; readonly why: string }

/**
 * Whether a container's programs exist in memory. Thousands of identical servers that only wait for
 * requests don't need to: they are started again, and fast-forwarded, when something needs them.
 */
type State =
  | { readonly kind: 'running'; readonly computer: ContainerComputer }
  /** The programs of an idle container are repeating their startup, whose output is already logged. */
  | { readonly kind: 'replaying'; readonly computer: ContainerComputer }
  /** The programs have never run, and the log is empty. The ports open as in an identical container. */
  | { readonly kind: 'deferred'; readonly computer?: undefined; readonly arePortsOpen: boolean }
  /** The programs have started, and were discarded while they waited for their first request. */
  | { readonly kind: 'idle'; readonly computer?: undefined }

const logLineMax = 4_096
/**
 * How long after its start a container is checked for being idle. Most servers have finished
 * starting by then.
 */
const restAfter: Micros = seconds(5)
const execOutputMax = 10_240
const exitKilled = 137
/** The exit code after an exception in a simulated program: 128 + SIGSEGV. */
const exitCrashed = 139
const exitTimedOut = 124
const exitNoProgram = 255
const tooMany = 'resource temporarily unavailable'

/**
 * A running container: its init process, and all processes that the init process or an exec starts.
 * The counterpart of a containerd task.
 */
export class RunningContainer implements ComputerOwner, Example {
  readonly exited = new Future<ContainerExit>()
  /** The wall-clock time at which the container exited; 0 while it runs. */
  endedAt: Micros = 0
  #place: ContainerPlace
  #state: State
  #startedAt: Micros = 0
  /**
   * The container's start time on the monotonic clock. `#startedAt` is the wall-clock equivalent.
   */
  #begunAt: Micros = 0
  #quietStart: QuietStart | undefined
  /**
   * Config volume updates that arrived while the container was deferred or idle, by mount path.
   * They are applied when it wakes.
   */
  #renewed: Map<string, GivenFiles> | undefined
  /**
   * Whether an exec or another container has entered this one. A replay would lose their changes,
   * so its programs are never discarded.
   */
  #isVisited = false
  #isGuess = false
  #component: Component | undefined
  #podProcess: PodProcess | undefined
  #first: RunningProcess | undefined
  #streams: OpenStreams | undefined
  #attached: Set<OpenSession> | undefined
  /** The incomplete last lines of stdout and stderr, which are not logged yet. */
  #line = ''
  #errorLine = ''

  constructor(place: ContainerPlace) {
    this.#place = place
    this.#state = { kind: 'running', computer: new ContainerComputer(place, this) }
  }

  /**
   * The container's computer, without waking it. Undefined while the container is deferred or idle.
   */
  get #own(): ContainerComputer | undefined {
    return this.#state.computer
  }

  get #computer(): ContainerComputer {
    if (!this.#own) this.wake()
    return this.#own as ContainerComputer
  }

  get source(): Source | undefined {
    if (this.#place.image.isUserDescribed) return 'described'
    return this.#isGuess ? 'guessed' : undefined
  }

  noteGuess(): void {
    this.#isGuess = true
  }

  memoryIsFull(): void {
    this.#end({ code: exitKilled, reason: 'OOMKilled' })
  }

  log(line: string): void {
    this.#place.host.logs.write(this.#place.id, line)
  }

  crash(error: unknown): string {
    const { host, image, config } = this.#place
    const name = this.#first?.args[0] ?? argvOf(image, config)[0] ?? config.image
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
    if (this.#own || this.exited.done) return
    const { sockets, host } = this.#place
    sockets.close(({ owner }) => owner === this)
    const left = host.env.clock.monotonic() - this.#begunAt
    const computer = new ContainerComputer(this.#place, this, { now: this.#startedAt, left })
    this.#state = { kind: this.#state.kind === 'idle' ? 'replaying' : 'running', computer }
    this.#launch()
    this.#state = { kind: 'running', computer }
    computer.goOn()
    // Apply volume updates after the replay, because the programs originally started with the older
    // files.
    for (const [path, given] of this.#renewed ?? []) computer.renewFolder(path, given)
    this.#renewed = undefined
  }

  /**
   * Discards the programs of an idle container to save memory. Its ports stay open, and the first
   * request wakes it.
   */
  #rest(): void {
    if (this.exited.done || this.#isVisited || !this.#own?.isResting) return
    this.#quietStart = this.quietStart
    this.#place.sockets.rest(this)
    this.#state = { kind: 'idle' }
    this.#first = undefined
  }

  get config(): ContainerConfig {
    return this.#place.config
  }

  get quietStart(): QuietStart | undefined {
    const isUsual = !this.#isVisited && !this.#isGuess
    return this.#quietStart ?? (isUsual ? this.#own?.quietStart(this.#begunAt) : undefined)
  }

  /**
   * The container-specific mounts that its programs have accessed. Undefined if none, or while it
   * is deferred or idle.
   */
  get seen(): ReadonlySet<string> | undefined {
    return this.#own?.seen
  }

  /**
   * Starts the container without running its programs: only opens its ports, at the time that the
   * startup profile specifies.
   */
  #startAtRest({ after, ports }: QuietStart): void {
    const { host, sockets, sandbox, id } = this.#place
    const { id: sandboxId, ip: address } = sandbox
    this.#state = { kind: 'deferred', arePortsOpen: false }
    const open = () => {
      if (this.#state.kind !== 'deferred' || this.exited.done) return
      const own = ports.map(({ port, protocol, pid }) => {
        return { protocol, address, port, pid, owner: this, sandboxId }
      })
      const arePortsOpen = sockets.openAtRest(own)
      this.#state = { kind: 'deferred', arePortsOpen }
      if (!arePortsOpen || host.logs.isFollowed(id)) this.wake()
    }
    host.env.clock.after(after, open, 'container.ports')
  }

  /** Runs a deferred startup, because the container's log is about to be read. */
  tell(): void {
    if (this.#state.kind === 'deferred' && this.#state.arePortsOpen) this.wake()
  }

  /** Starts the container's init process. Returns an error message, or undefined on success. */
  start(): string | undefined {
    const { image, config, real, host, numbers } = this.#place
    const { env, starts } = host
    this.#startedAt = env.clock.wall()
    this.#begunAt = env.clock.monotonic()
    const argv = argvOf(image, config)
    const { machine } = host
    const args = real?.podProgram && argsFor(real.podProgram, argv)
    if (machine && args) return this.#startPodProgram(machine, real.podProgram, args)
    if (machine && real?.processProgram) {
      const [command = ''] = argv
      const name = command.slice(command.lastIndexOf('/') + 1)
      // Only a command named after the image is the native component. Any other command is looked
      // up in the image's files.
      if (config.image.includes(`/${name}:`)) {
        this.#startComponent(machine, name, real.processProgram)
        return undefined
      }
    }
    const canRest = !config.stdin && !config.tty
    // A container that shares its PID namespace can't defer its startup, because other containers
    // see its processes.
    const known = canRest && !numbers ? starts.find(image, config) : undefined
    if (known) {
      this.#startAtRest(known)
      return undefined
    }
    const error = this.#launch()
    if (error || !canRest) return error
    starts.learnFrom(image, this)
    env.clock.after(restAfter, () => this.#rest(), 'container.rest')
    return undefined
  }

  #launch(): string | undefined {
    const { image, config, host } = this.#place
    const args = argvOf(image, config)
    const owner = ownerOf(config, image)
    if (!owner.ok) return owner.error
    const launch = launchOf(this.#launchPlace(owner), args)
    if (!launch.ok && !launch.isBroken) return launch.why
    if (!launch.ok) {
      this.show('stderr', `${launch.why}\n`)
      host.env.clock.after(0, () => this.#end({ code: exitNoProgram }), 'container.program')
      return undefined
    }
    if (config.stdin || config.tty) {
      this.#streams = new OpenStreams(config, () => this.#computer.processes, this)
    }
    const start = new FirstStart(this.#processPlace(owner), launch.value, this.#streams)
    const process = this.#computer.processes.start(start)
    this.#first = process
    if (process) this.#streams?.begin(process.pid)
    process?.exited.onDone((code) => {
      this.#end({ code, message: code === exitCrashed ? this.#own?.crashMessage : undefined })
    })
    return undefined
  }

  #launchPlace({ user }: Owner & { ok: true }) {
    const { image, config } = this.#place
    return { computer: this.#computer, image, config, user, folder: this.#folder }
  }

  #processPlace(owner: Owner & { ok: true }): ProcessPlace {
    const { image, config, sandbox } = this.#place
    const { hostname } = sandbox.config
    return {
      container: this,
      computer: this.#computer,
      hostname,
      image,
      config,
      owner,
      folder: this.#folder,
    }
  }

  get #folder(): string {
    const { image, config } = this.#place
    return config.workingDir ?? image.folder ?? '/'
  }

  #startComponent(env: ProcessEnv, name: string, factory: ProcessProgramFactory): void {
    const { host, config, sandbox, real, id } = this.#place
    const log = (line: LineText) => host.logs.write(id, line)
    const answer = real?.processService
    const place = { env, config, pod: sandbox.config, answer, log, factory }
    this.#component = new Component(name, place)
    this.#component.exited.onDone((code) => this.#end({ code }))
  }

  #startPodProgram(
    env: ProcessEnv,
    program: PodProgram,
    args: readonly string[],
  ): string | undefined {
    const { host, config: container, image, sandbox, id } = this.#place
    const owner = ownerOf(container, image)
    if (!owner.ok) return owner.error
    const { network, files } = this.#computer
    const print = (line: LineText) => host.logs.write(id, line)
    const pod = sandbox.config
    const place = { pod, container, args, network, files: files.for(owner.user), print }
    this.#podProcess = new PodProcess(env, program, place, (error) => this.crash(error))
    this.#podProcess.exited.onDone((code) => this.#end({ code }))
    return undefined
  }

  /** The contents of the container's termination log; empty if it wrote none. */
  get terminationLog(): string {
    const { terminationLog } = this.#place.config
    const files = this.#own?.seenFiles?.for(root)
    const read = files && terminationLog ? files.read(terminationLog) : undefined
    return read?.ok ? textOf(read.value) : ''
  }

  /** The bytes that the container has written to its writable layer. */
  get writtenBytes(): number {
    const files = this.#own?.seenFiles
    return files?.mounts.find(({ at }) => at === '')?.tree.written ?? 0
  }

  /** Applies new resource limits to the running container. */
  update(limits: ContainerLimits): void {
    this.#place = { ...this.#place, config: { ...this.#place.config, ...limits } }
    this.#own?.update(limits)
  }

  /** Replaces the files of the config volume that is mounted at `path`. */
  renewFolder(path: string, given: GivenFiles): void {
    if (this.#own) this.#own.renewFolder(path, given)
    else {
      this.#renewed ??= new Map()
      this.#renewed.set(path, given)
    }
  }

  terminate(): void {
    const { config, image } = this.#place
    const signal = signalNamed(config.stopSignal ?? image.stopSignal ?? 'TERM') ?? 'TERM'
    const held = this.#component ?? this.#podProcess
    if (held) held.terminate()
    else {
      this.wake()
      this.#first?.signal(signal)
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
  get numbers(): PidNamespace {
    this.#isVisited = true
    return this.#computer.processes.pidNamespace
  }

  /** Starts a command in the container, next to its init process. */
  begin(request: ExecRequest, screen: Screen): Begun {
    const { image, config } = this.#place
    const owner = ownerOf(config, image)
    if (!owner.ok) return { ok: false, why: owner.error }
    const launch = launchOf(this.#launchPlace(owner), request.command)
    if (!launch.ok) return { ok: false, why: launch.why }
    this.#isVisited = true
    const { processes } = this.#computer
    const streams = new OpenStreams(request, () => processes, screen)
    // An exec of an unknown program succeeds, because it is usually a health check whose result
    // can't be simulated.
    const value = launch.isGuess ? { ...launch.value, program: succeeds } : launch.value
    const process = processes.start(new FirstStart(this.#processPlace(owner), value, streams))
    if (!process) return { ok: false, why: `fork/exec: ${tooMany}` }
    streams.begin(process.pid)
    return { ok: true, process, streams }
  }

  /**
   * Returns the tab-completion context for a line in the container's newest shell. Undefined if no
   * shell is open.
   */
  typedPlace(line: string): CompletionContext | undefined {
    return this.#own && this.#place.host.userland().completeLine(this.#own, line)
  }

  /**
   * Runs a command without stdin, and resolves with its exit code and output. The CRI's `ExecSync`.
   */
  exec(command: readonly string[], timeout: Micros): Future<ExecResult> {
    const result = new Future<ExecResult>()
    let output = ''
    const begun = this.begin(
      { command, stdin: false, tty: false },
      {
        show: (_, bytes) => {
          if (output.length < execOutputMax) output += bytes
        },
      },
    )
    if (!begun.ok) {
      result.resolve({ exitCode: 126, output: '', error: begun.why })
      return result
    }
    const { process } = begun
    const stop = () => {
      result.resolve({ exitCode: exitTimedOut, output: '' })
      process.kill()
    }
    const timer = this.#place.host.env.clock.after(timeout, stop, 'exec.timeout')
    process.exited.onDone((exitCode) => {
      timer.cancel()
      result.resolve({ exitCode, output: textOf(output).trimEnd() })
    })
    return result
  }

  /**
   * Runs a command with interactive streams, like the CRI's `Exec`. Returns an error message if it
   * cannot start.
   */
  open(request: ExecRequest): OpenSession | string {
    const session: OpenSession = new OpenSession(
      () => streams,
      () => streams?.hangUp(),
    )
    const begun = this.begin(request, session)
    if (!begun.ok) return begun.why
    const { streams } = begun
    begun.process.exited.onDone((code) => session.exited.resolve(code))
    return session
  }

  attach(): OpenSession {
    this.#attached ??= new Set()
    const attached = this.#attached
    const session = new OpenSession(
      () => this.#streams,
      () => {
        attached.delete(session)
        if (this.#place.config.stdinOnce) this.#streams?.closeInput()
      },
    )
    attached.add(session)
    this.exited.onDone(({ code }) => session.exited.resolve(code))
    return session
  }

  /** Writes the init process's output to the container's log and to attached clients. */
  show(stream: StreamName, bytes: Bytes): void {
    if (this.#state.kind === 'replaying') return
    if (this.#attached) for (const session of this.#attached) session.show(stream, bytes)
    const { id, host } = this.#place
    host.logs.batch(id, () => this.#logOutput(stream, bytes))
  }

  throttle(bytes: Bytes): Future<void> | undefined {
    return this.#own?.processes.current?.busyWriting(bytes)
  }

  #logOutput(stream: StreamName, bytes: Bytes): void {
    const isError = stream === 'stderr'
    let rest = (isError ? this.#errorLine : this.#line) + bytes
    let end = rest.indexOf('\n')
    while (end >= 0) {
      this.#log(rest.slice(0, end))
      rest = rest.slice(end + 1)
      end = rest.indexOf('\n')
    }
    while (rest.length > logLineMax) rest = this.#logPart(rest)
    if (isError) this.#errorLine = rest
    else this.#line = rest
  }

  #log(line: Bytes): void {
    const { id, host } = this.#place
    let rest = line
    while (rest.length > logLineMax) rest = this.#logPart(rest)
    host.logs.write(id, textOf(rest).replace(/\r$/, ''), false, this.#own?.now())
  }

  /** Logs the start of an overlong line as a partial line, and returns the rest. */
  #logPart(line: Bytes): Bytes {
    const { id, host } = this.#place
    let end = logLineMax
    // Don't split a multi-byte UTF-8 character.
    while ((line.charCodeAt(end) & 0xc0) === 0x80 && end > logLineMax - 3) end--
    host.logs.write(id, textOf(line.slice(0, end)), true, this.#own?.now())
    return line.slice(end)
  }

  #end(exit: ContainerExit): void {
    if (this.exited.done || this.endedAt > 0) return
    if (this.#state.kind === 'deferred') this.wake()
    const { id, host } = this.#place
    this.endedAt = host.env.clock.wall()
    for (const line of [this.#line, this.#errorLine]) {
      if (line !== '') host.logs.write(id, textOf(line), true)
    }
    this.#own?.end()
    this.#place.sockets.close(({ owner }) => owner === this)
    this.exited.resolve(exit)
  }
}

// biome-ignore lint/correctness/useYield: the program exits immediately
function* succeeds(): Task<number> {
  return 0
}
