import type { Login } from '../../api/images/private-image'
import type { NodeStats } from '../../api/kubelet-stats'
import { unknownCause } from '../../sim/causes'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../sim/process'
import { Future } from '../../sim/task'
import { type Micros, millis } from '../../sim/time'
import { machineFiles } from '../../userland/files/machine-files'
import type { PortService } from '../../userland/net/network'
import type { CompletionContext } from '../../userland/shell/language/typing/completion-context'
import { AttachedSandbox } from './attached-sandbox'
import type { RunningContainer } from './container'
import { type ContainerDiagnosis, diagnose } from './container-diagnosis'
import { ContainerRecords } from './container-records'
import type { ContainerExit } from './container-state'
import { resolveContainerUser } from './container-user'
import { type ContainerdOptions, nativePrograms, preloadPrograms } from './containerd-options'
import {
  type ConfigVolumeFiles,
  type ContainerConfig,
  type ContainerLimits,
  type ContainerStatus,
  type ContainerUsage,
  type Cri,
  type CriResult,
  criServiceName,
  type Endpoint,
  type ExecRequest,
  type ExecResult,
  type ExecSession,
  hostAliasesHeader,
  type ImageStatus,
  type LogFollower,
  type LogLine,
  type NodeListener,
  type NodeUsage,
  type PodHttpRequest,
  type PodHttpResult,
  type PodRuntimeStatus,
  type RuntimeEvent,
  type RuntimeStatus,
  type SandboxConfig,
  type SandboxStatus,
} from './cri'
import { done, failure, success } from './cri-results'
import { recordExit } from './exit-step'
import { guessedPartOf } from './guessed-part'
import { validateImageMounts } from './images/image-mounts'
import { type ImagePull, ImageStore } from './images/image-store'
import { UserImages } from './images/user-images'
import { validateCommand } from './launch'
import { validateMountPoints } from './mount-points'
import { loadPlugins, setUpPodNetwork, watchCniFiles } from './network/cni'
import { dispatchPayload } from './network/dispatch'
import { dialPod, type ProbeSource, sendPodHttp } from './network/pod-http'
import type { PodNetworkPlugin } from './network/pod-network'
import { newId } from './new-id'
import { allocateHostIds } from './pod-namespaces'
import { writableLayers } from './resources/container-disk'
import { nodeUsage, watchNode } from './resources/machine-usage'
import { nodeStats } from './resources/stats'
import { initOomError, type RuntimeKind, runcMemoryBytesMin, runtimeKinds } from './runtime-kind'
import { validateSecurityProfiles } from './security-profiles'
import { type Shim, shim, shimName } from './shim'

/** The valid runtime handlers: `runc`, the only OCI runtime installed, and the empty default. */
const handlers: ReadonlySet<string> = new Set(['', 'runc'])
const notRunning = 'container is in CONTAINER_EXITED state'
/** The size of a new writable layer, with its directories and mount points. */
const emptyLayerBytes = 24 * 2 ** 10
const podCidrFile = 'containerd/pod-cidr'

/**
 * Creates a machine's container runtime: containerd with its CRI plugin. Containers run in a shim,
 * so they survive a restart of the runtime or the kubelet, but not a power loss. On startup, a
 * container that is recorded on disk but missing from the shim is reported as exited with 255 and
 * reason `Unknown`, as containerd does after a reboot.
 */
export function containerd(options: ContainerdOptions): ProcessFactory {
  return (env) => new Containerd(env, options)
}

export class Containerd implements MachineProcess, Cri {
  readonly #kind: RuntimeKind
  readonly #env: ProcessEnv
  readonly #options: ContainerdOptions
  readonly #images: ImageStore
  readonly #records: ContainerRecords
  #shim: Shim
  #listener: ((event: RuntimeEvent) => void) | undefined
  /** Returns the `hostAliases` lines of a sandbox's `/etc/hosts`. */
  readonly #aliases = (sandboxId: string): string => {
    const { hosts = '' } = this.#records.containersOf(sandboxId)[0]?.config ?? {}
    return hosts.split(hostAliasesHeader)[1] ?? ''
  }

  readonly imageStore = () => this.#images
  readonly #imageFiles = (name: string) => this.#images.manifest(name)?.image.files()

  constructor(env: ProcessEnv, options: ContainerdOptions) {
    this.#env = env
    this.#options = options
    const { userImages = new UserImages(options.userland) } = options
    this.#kind = options.kind ?? runtimeKinds.containerd
    this.#images = new ImageStore(env, userImages, this.#kind)
    this.#records = new ContainerRecords(env)
    this.#shim = this.#findShim()
  }

  get name(): string {
    return this.#kind.name
  }

  get version(): string {
    return this.#kind.version
  }

  get socket(): string {
    return this.#kind.socket
  }

  get process(): string {
    return this.#kind.process
  }

  start(): void {
    this.#images.preload(this.#options.preloadedImages ?? [])
    this.#recover()
    watchCniFiles(this.#env)
    this.#env.host.provide(criServiceName, this)
  }

  /**
   * Returns the shim that is still running from an earlier runtime process, or starts a new one.
   */
  #findShim(): Shim {
    const { host } = this.#env
    const found = host.process(shimName)
    const process = found?.status === 'running' ? found : host.start(shimName, shim(this.#options))
    this.#env.whenDone(process.exited, () => this.#onShimExit())
    return process.program as Shim
  }

  /**
   * Restores the pod CIDR and the container records from disk, and watches the containers that
   * survived in the shim.
   */
  #recover(): void {
    const cidr = this.#env.disk.read(podCidrFile)?.[0]
    if (typeof cidr === 'string' && !this.#network.ready) this.#network.configure(cidr)
    for (const id of this.#records.recover(this.#shim)) {
      this.#watch(id, this.#shim.container(id) as RunningContainer)
    }
    // A power cut can lose the record of a container that had just started.
    for (const id of this.#shim.logs.ids())
      if (!this.#records.container(id)) this.#shim.logs.remove(id)
  }

  /**
   * Handles the death of the shim, which took all containers and pod networks with it: starts a new
   * shim and notifies the kubelet.
   */
  #onShimExit(): void {
    this.#shim = this.#findShim()
    this.#recover()
    for (const podUid of this.#records.podUids()) this.#listener?.({ podUid })
  }

  get #network(): PodNetworkPlugin {
    return this.#shim.network
  }

  inspect(): unknown {
    return {
      images: this.#images.list(),
      pods: this.#records.podUids().map((uid) => this.#records.pod(uid)),
    }
  }

  /** The image pulls in progress. The array is replaced on every change. */
  get pulls(): readonly ImagePull[] {
    return this.#images.pulls
  }

  /** A counter that increases on every change to a sandbox or container. */
  get podsVersion(): number {
    return this.#records.version
  }

  status(): RuntimeStatus {
    if (this.#network.ready && typeof loadPlugins(this.#env) !== 'string')
      return { networkReady: true, networkReason: '', networkMessage: '' }
    return {
      networkReady: false,
      networkReason: 'NetworkPluginNotReady',
      networkMessage: 'Network plugin returns error: cni plugin not initialized',
    }
  }

  updatePodCidr(podCidr: string): void {
    if (podCidr === '' || this.#env.disk.read(podCidrFile)?.[0] === podCidr) return
    // Skip the fsync: the pod CIDR becomes durable together with the first sandbox that uses it.
    this.#env.disk.put(podCidrFile, [podCidr])
    this.#network.configure(podCidr)
  }

  podUids(): readonly string[] {
    return this.#records.podUids()
  }

  pod(uid: string): PodRuntimeStatus {
    return this.#records.pod(uid)
  }

  container(id: string): ContainerStatus | undefined {
    return this.#records.container(id)
  }

  /** Diagnoses the latest run of each container of a pod, by the container's name. */
  diagnosePod(podUid: string, state?: 'exited'): ReadonlyMap<string, ContainerDiagnosis> {
    const runs = this.#records.pod(podUid).containers.filter((one) => !state || one.state === state)
    return new Map(runs.map((one) => [one.config.name, diagnose(one, this.#shim, this.#images)]))
  }

  runPodSandbox(config: SandboxConfig): Future<CriResult<SandboxStatus>> {
    return this.#withLatency(this.#env.random.between(118, 122), () => {
      if (!handlers.has(config.handler ?? '')) {
        const reason = `no runtime for "${config.handler}" is configured`
        return failure(`rpc error: code = Unknown desc = failed to get sandbox runtime: ${reason}`)
      }
      const id = newId(this.#env.random)
      if ((config.limits.memoryLimitBytes ?? runcMemoryBytesMin) < runcMemoryBytesMin) {
        const { message } = this.#kind.startError(id, initOomError)
        return failure(`rpc error: code = Unknown desc = ${message}`)
      }
      const shim = this.#shim
      const port = new AttachedSandbox(id, config, shim, this.#aliases)
      const addresses = setUpPodNetwork(this.#env, this.#network, { id, port, config })
      if (typeof addresses === 'string') {
        const error = `failed to setup network for sandbox "${id}": ${addresses}`
        return failure(`rpc error: code = Unknown desc = ${error}`)
      }
      const [ip, secondIp] = addresses
      const createdAt = this.#env.clock.wall()
      const firstHostId =
        config.hostUsers === false ? allocateHostIds(this.#records, config.uid) : undefined
      const status = { id, config, ready: true, ip, secondIp, firstHostId, createdAt }
      shim.openSandbox(status)
      this.#records.putSandbox(status)
      return success(status)
    })
  }

  stopPodSandbox(id: string): Future<CriResult<undefined>> {
    for (const { id: containerId } of this.#records.containersOf(id)) {
      this.#running(containerId)?.kill()
    }
    return this.#withLatency(this.#env.random.between(29, 31), () => {
      const sandbox = this.#records.sandbox(id)
      this.#shim.closeSandbox(id)
      this.#network.detach(id)
      if (sandbox?.ready) this.#records.putSandbox({ ...sandbox, ready: false, ip: '' })
      return success(undefined)
    })
  }

  removePodSandbox(id: string): Future<CriResult<undefined>> {
    for (const { id: containerId } of this.#records.containersOf(id)) this.#forget(containerId)
    this.#shim.closeSandbox(id)
    this.#network.detach(id)
    this.#records.removeSandbox(id)
    return done
  }

  updatePodSandbox(id: string, limits: ContainerLimits): void {
    const sandbox = this.#records.sandbox(id)
    if (sandbox) this.#records.putSandbox({ ...sandbox, config: { ...sandbox.config, limits } })
    this.#shim.sandboxes.get(id)?.cgroup.update(limits)
  }

  createContainer(sandboxId: string, config: ContainerConfig): Future<CriResult<ContainerStatus>> {
    return this.#withLatency(this.#env.random.between(19, 21), () => {
      const sandbox = this.#records.sandbox(sandboxId)
      if (!sandbox?.ready) {
        return failure(`rpc error: code = Unknown desc = sandbox "${sandboxId}" is not running`)
      }
      const manifest = this.#images.manifestFor(sandbox.config, config)
      if (!manifest) {
        return failure(
          `rpc error: code = NotFound desc = failed to resolve image "${config.image}": not found`,
        )
      }
      const mountError = validateImageMounts(config, (name) => this.#images.manifest(name)?.image)
      if (mountError !== undefined) return failure(mountError)
      const profileError = validateSecurityProfiles(config, () => machineFiles(this.#env))
      if (profileError !== undefined) return failure(profileError)
      const launchError = this.#kind.createError && validateCommand(manifest.image, config)
      if (launchError) return failure(this.#kind.createError?.(launchError) ?? launchError)
      const imageName = this.#images.status(config.image)?.names[0] ?? config.image
      const owner = config.user && resolveContainerUser(config, manifest.image)
      const status: ContainerStatus = {
        id: newId(this.#env.random),
        sandboxId,
        podUid: sandbox.config.uid,
        config,
        state: 'created',
        ...(owner?.ok ? { user: owner.user } : {}),
        createdAt: this.#env.clock.wall(),
        startedAt: 0,
        finishedAt: 0,
        exitCode: 0,
        reason: '',
        message: '',
        imageName: this.#kind.formatImage(imageName),
        imageId: this.#kind.formatImage(manifest.id),
        guessed: guessedPartOf(this.#options, { ...manifest, pod: sandbox.config, config }),
      }
      preloadPrograms(this.#env, this.#options, { ...manifest, pod: sandbox.config, config })
      this.#records.putContainer(status)
      return success(status)
    })
  }

  startContainer(id: string): Future<CriResult<undefined>> {
    return this.#withLatency(this.#env.random.between(29, 31), () => {
      const status = this.#records.container(id)
      const sandbox = status && this.#records.sandbox(status.sandboxId)
      const manifest = status && sandbox && this.#images.manifestFor(sandbox.config, status.config)
      if (!status || !sandbox || !manifest) {
        return failure(
          `rpc error: code = NotFound desc = an error occurred when try to find container "${id}": not found`,
        )
      }
      const [{ config }, { image }] = [status, manifest]
      const native = nativePrograms(this.#options, { pod: sandbox.config, config, image })
      const request = { config, image, imageFiles: this.#imageFiles, native }
      const running = this.#shim.create(id, sandbox, request)
      const now = this.#env.clock.wall()
      this.#shim.logs.create(id)
      const isNative = native?.podProgram ?? native?.processProgram
      const error = (isNative ? undefined : validateMountPoints(status, image)) ?? running.start()
      if (error) {
        this.#shim.forget(id, sandbox.id)
        const startFailure = this.#kind.startError(id, error)
        // The container never ran, so `startedAt` stays at the Unix epoch.
        this.#records.putContainer({ ...status, ...startFailure, finishedAt: now, state: 'exited' })
        return failure(startFailure.message)
      }
      this.#records.putContainer({ ...status, state: 'running', startedAt: now })
      this.#env.note(
        'container.start',
        `${sandbox.config.namespace}/${sandbox.config.name} ${config.name}`,
      )
      this.#watch(id, running)
      return success(undefined)
    })
  }

  #watch(id: string, running: RunningContainer): void {
    const { causes } = this.#env
    let trigger = unknownCause
    running.exited.onDone(() => {
      trigger = causes.current
    })
    this.#env.whenDone(running.exited, (exit) => {
      causes.current = trigger
      this.#onExit(id, running, exit)
    })
  }

  /** Returns the container with this ID if it has started and not exited. */
  #running(id: string): RunningContainer | undefined {
    const container = this.#shim.container(id)
    return container?.exited.done ? undefined : container
  }

  stopContainer(id: string, grace: Micros): Future<CriResult<undefined>> {
    const result = new Future<CriResult<undefined>>()
    const running = this.#running(id)
    if (!running) {
      result.resolve(success(undefined))
      return result
    }
    this.#env.whenDone(running.exited, () => result.resolve(success(undefined)))
    if (grace > 0) running.terminate()
    if (!running.exited.done) {
      const timer = this.#env.clock.after(grace, () => running.kill(), 'container.kill')
      running.exited.onDone(() => timer.cancel())
    }
    return result
  }

  removeContainer(id: string): Future<CriResult<undefined>> {
    this.#forget(id)
    return done
  }

  updateContainer(id: string, limits: ContainerLimits): void {
    const status = this.#records.container(id)
    if (!status) return
    this.#running(id)?.update(limits)
    this.#records.putContainer({ ...status, config: { ...status.config, ...limits } })
  }

  updateVolume(id: string, path: string, configVolume: ConfigVolumeFiles): void {
    this.#running(id)?.updateVolume(path, configVolume)
  }

  exec(id: string, command: readonly string[], timeout: Micros): Future<ExecResult> {
    const running = this.#running(id)
    const result = new Future<ExecResult>()
    const fail = (error: string) => result.resolve({ exitCode: 126, output: '', error })
    if (!running) fail(this.#execError(notRunning))
    else {
      running.exec(command, timeout).onDone((ended) => {
        if (ended.error === undefined) result.resolve(ended)
        else fail(this.#execError(ended.error))
      })
    }
    return result
  }

  openExec(id: string, request: ExecRequest): CriResult<ExecSession> {
    const opened = this.#running(id)?.open(request)
    if (typeof opened === 'object') return success(opened)
    return failure(this.#execError(opened ?? notRunning))
  }

  #execError(reason: string): string {
    if (reason !== notRunning) return this.#kind.execError(newId(this.#env.random), reason)
    return `rpc error: code = Unknown desc = failed to exec in container: ${reason}`
  }

  openAttach(id: string, guesses = false): CriResult<ExecSession> {
    const running = this.#running(id)
    if (running) return success(running.attach(guesses))
    return failure(`rpc error: code = Unknown desc = failed to attach to container: ${notRunning}`)
  }

  connectPort(sandboxId: string, port: number): PortService | undefined {
    const service = this.#shim.service(sandboxId, port)
    if (!service?.http) return service
    return { ...service, http: (http, from) => dispatchPayload(service, { http }, from)! }
  }

  containerUsage(id: string): ContainerUsage {
    const { residentBytes = 0, workingSetBytes = 0 } = this.#running(id)?.memory ?? {}
    const rootfsBytes = emptyLayerBytes + writableLayers(this.#env.host).bytesOf(id)
    const logBytes = this.#shim.logs.bytesOf(id)
    const isThrottled = this.#running(id)?.cpu.isThrottled ?? false
    return { residentBytes, workingSetBytes, rootfsBytes, logBytes, isThrottled }
  }

  nodeUsage(): NodeUsage {
    return nodeUsage(this.#env.host)
  }

  watchNode(listener: NodeListener): void {
    watchNode(this.#env.host, listener)
  }

  limitPodsMemory(bytes: number): void {
    this.#shim.memory.podsLimitBytes = bytes
  }

  stats(): NodeStats {
    return nodeStats(this.#env.clock, this.#shim, this.#records)
  }

  logs(id: string): readonly LogLine[] | undefined {
    return this.#shim.logs.read(id)
  }

  followLogs(id: string, follower: LogFollower): () => void {
    return this.#shim.logs.follow(id, follower)
  }

  http(sandboxId: string, request: PodHttpRequest, timeout: Micros): Future<PodHttpResult> {
    return sendPodHttp(this.#probeSource(sandboxId), request, timeout)
  }

  dial(sandboxId: string, to: Endpoint, timeout: Micros): Future<string | undefined> {
    return dialPod(this.#probeSource(sandboxId), to, timeout)
  }

  #probeSource(sandboxId: string): ProbeSource {
    const podIp = this.#records.sandbox(sandboxId)?.ip
    return { env: this.#env, shim: this.#shim, sandboxId, podIp }
  }

  images(): readonly ImageStatus[] {
    return this.#images.list()
  }

  image(name: string): ImageStatus | undefined {
    return this.#images.status(name)
  }

  pullImage(name: string, login?: Login): Future<CriResult<ImageStatus>> {
    return this.#images.pull(name, this.#contact, login)
  }

  /** Whether a pull would succeed now. It doesn't pull. */
  canPull(name: string): boolean {
    return this.#images.resolve(name, this.#contact).resolution.ok
  }

  readonly #contact = (host: string) => this.#options.contactRegistry?.(this.#env, host)

  removeImage(name: string): void {
    this.#images.remove(name)
  }

  subscribe(listener: (event: RuntimeEvent) => void): void {
    this.#listener = listener
  }

  /** Returns the UIDs of the pods with this name that have a sandbox on this node, oldest first. */
  uidsOf(namespace: string, name: string): string[] {
    return this.#records.podUids().filter((uid) => {
      const config = this.#records.pod(uid).sandboxes.at(-1)?.config
      return config?.namespace === namespace && config.name === name
    })
  }

  /** Sends SIGKILL to a pod's container, for the lab. False if no such container is running. */
  crashContainer(namespace: string, pod: string, container: string | undefined): boolean {
    for (const uid of this.uidsOf(namespace, pod)) {
      for (const { id, config } of this.#records.pod(uid).containers) {
        const running = this.#running(id)
        if (!running || (container !== undefined && config.name !== container)) continue
        running.kill()
        return true
      }
    }
    return false
  }

  /**
   * Returns the tab-completion context for a line in a container's newest shell, without changing
   * any state. Undefined if no shell is open.
   */
  completionContext(uid: string, container: string, line: string): CompletionContext | undefined {
    return this.runningContainer(uid, container)?.completionContext(line)
  }

  /** Returns a pod's container by name. Undefined unless it runs. */
  runningContainer(uid: string, container: string): RunningContainer | undefined {
    const found = this.#records
      .pod(uid)
      .containers.findLast(({ id, config }) => config.name === container && this.#running(id))
    return found && this.#running(found.id)
  }

  #onExit(id: string, running: RunningContainer, exit: ContainerExit): void {
    const { code: exitCode, reason, message, badScript, skippedWork, failedCalls } = exit
    const { terminationLog } = running
    const status = this.#records.container(id)
    if (!status) return
    this.#shim.forget(id, status.sandboxId)
    this.#shim.logs.finish(id)
    const exited: ContainerStatus = {
      ...status,
      state: 'exited',
      finishedAt: running.endedAt,
      exitCode,
      reason: reason ?? (exitCode === 0 ? 'Completed' : 'Error'),
      ...(message ? { message } : {}),
      ...(badScript && { badScript }),
      ...(skippedWork && { skippedWork }),
      ...(failedCalls?.[0] && { failedCalls }),
      ...(terminationLog ? { terminationLog } : {}),
    }
    this.#records.putContainer(exited)
    const sandbox = this.#records.sandbox(status.sandboxId)?.config
    this.#env.note(
      'container.exit',
      `${sandbox?.namespace}/${sandbox?.name} ${status.config.name} ${exitCode}`,
    )
    const pod = { kind: 'Pod', namespace: sandbox?.namespace ?? '', name: sandbox?.name ?? '' }
    const { lastOutput } = diagnose(exited, this.#shim, this.#images)
    this.#env.causes.current = recordExit(this.#env, pod, exited, { oom: exit.oom, lastOutput })
    this.#listener?.({ podUid: status.podUid })
  }

  #forget(id: string): void {
    this.#running(id)?.kill()
    const sandboxId = this.#records.container(id)?.sandboxId
    if (sandboxId !== undefined) this.#shim.forget(id, sandboxId)
    this.#shim.logs.remove(id)
    writableLayers(this.#env.host).set(id, 0)
    this.#records.removeContainer(id)
  }

  #withLatency<T>(delayMillis: number, action: () => CriResult<T>): Future<CriResult<T>> {
    const result = new Future<CriResult<T>>()
    this.#env.clock.after(millis(delayMillis), () => result.resolve(action()), 'cri.work')
    return result
  }
}
