import type { Deadline } from '../../api/deadline'
import type { Node, Pod, Service } from '../../api/generated/core-v1'
import { initialVersion } from '../../api/machinery/releases'
import { keyOf } from '../../api/object'
import { NODES, PODS, SERVICES } from '../../api/resources'
import { recoveryCause } from '../../client/causes'
import { EventRecorder } from '../../client/event-recorder'
import { Informer } from '../../client/informer'
import { type EventCause, mergeCauses } from '../../sim/causes'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../sim/process'
import { type ShutdownInhibitor, shutdownInhibitorName } from '../../sim/process'
import { Future, type Task, wait } from '../../sim/task'
import { type Micros, millis } from '../../sim/time'
import { whileRunning } from '../../sim/while-running'
import { type Cri, criServiceName } from '../runtime/cri'
import { admitPod } from './admission'
import { AllocationManager } from './allocation-manager'
import { Backoff } from './backoff'
import { CertificateManager } from './certificate-manager'
import { type ConfigSummary, ConfigWatch } from './config-watch'
import { durationOf, flagDefaults, periodOf } from './configuration'
import { ImagePuller } from './containers/image-puller'
import { ServiceEnvironments } from './containers/service-environment'
import { EvictionManager } from './eviction/eviction-manager'
import { type EvictionPolicy, evictionPolicy } from './eviction/thresholds'
import type { NodeFacts } from './node-object'
import { shutDownPods } from './node-shutdown'
import { NodeStatusUpdater } from './node-status-updater'
import type { KubeletOptions } from './options'
import { cleanUpOrphan } from './orphans'
import { Pleg } from './pleg'
import type { PodContext } from './pod-context'
import { containersOf, ephemeralContainersOf, initContainersOf } from './pod-view'
import { PodWatchlist } from './pod-watchlist'
import { type PodReport, PodWorker } from './pod-worker'
import { preemptFor } from './preemption'
import type { ContainerSummary } from './probes/probe-summary'
import { RuntimeConnection } from './runtime-connection'
import { aggregate, RuntimeState } from './runtime-state'
import { KubeletServer } from './server/kubelet-server'
import type { KubeletServerHost } from './server/server-host'
import { ManifestDirectory } from './static-pods/manifest-directory'
import { MirrorPods } from './static-pods/mirror-pods'
import { hashAnnotation, isMirror, mirrorAnnotation } from './static-pods/static-pods'
import { StatusManager } from './status-manager'
import { admitSysctls } from './sysctls'
import type { VolumeManager } from './volume-manager/volume-manager'
import { LazyVolumeManager } from './volumes/lazy-volume-manager'

/** The kubelet's defaults for `kubeAPIQPS` and `kubeAPIBurst`. */
const clientQps = 50
const clientBurst = 100
/** The delay between a change in the static pod directory and reading the directory. */
const fileEventDelay: Micros = millis(100)

const shutdownRejection = {
  reason: 'NodeShutdown',
  message: 'Pod was rejected as the node is shutting down.',
}

/**
 * Creates the kubelet process. It needs a container runtime on the same machine, which it finds
 * under `criServiceName`.
 */
export function kubelet(
  options: Omit<KubeletOptions, 'version' | 'configuration' | 'eviction'> & Partial<KubeletOptions>,
): ProcessFactory {
  const eviction = evictionPolicy(flagDefaults) as EvictionPolicy
  const dns = { clusterDNS: ['10.96.0.10'], clusterDomain: 'cluster.local' }
  const defaults = { version: initialVersion, configuration: { ...flagDefaults, ...dns }, eviction }
  return (env) => new Kubelet(env, { ...defaults, ...options })
}

/** Returns a node's pod CIDRs as the runtime expects them: comma-separated on a dual-stack node. */
const podCidrsOf = (node: Node | undefined): string | undefined =>
  node?.spec?.podCIDRs?.join() ?? node?.spec?.podCIDR

/**
 * The kubelet's `syncLoop`, written as event handlers: passes pod updates from the API server and
 * from static pod manifests, and PLEG events, to one pod worker per pod.
 */
export class Kubelet implements MachineProcess, ShutdownInhibitor {
  readonly watchlist = new PodWatchlist()
  readonly #env: ProcessEnv
  readonly #options: KubeletOptions
  readonly #certificates: CertificateManager
  readonly #pods: Informer<Pod>
  readonly #nodes: Informer<Node>
  readonly #services: Informer<Service>
  readonly #runtime: RuntimeConnection
  readonly #context: PodContext
  readonly #nodeStatus: NodeStatusUpdater
  readonly #eviction: EvictionManager
  readonly #mirrors: MirrorPods
  readonly #manifests: ManifestDirectory
  readonly #workers = new Map<string, PodWorker>()
  readonly #orphans = new Set<string>()
  /** Resolves on the next change of the Node. Undefined if no volume waits for one. */
  #nextNodeUpdate: Future<void> | undefined
  /** Undefined until the kubelet has connected to a runtime. */
  #runtimeState: RuntimeState | undefined
  #isShuttingDown = false

  constructor(env: ProcessEnv, options: KubeletOptions) {
    this.#env = env
    this.#options = options
    const { nodeName } = options
    const { crashLoopBackOff, serializeImagePulls, maxParallelImagePulls } = options.configuration
    this.#certificates = new CertificateManager(env, options)
    const limit = { qps: clientQps, burst: clientBurst }
    const client = this.#certificates.createClient(env, limit)
    this.#pods = new Informer(env, client, PODS, { fieldSelector: `spec.nodeName=${nodeName}` })
    this.#nodes = new Informer(env, client, NODES, { fieldSelector: `metadata.name=${nodeName}` })
    this.#services = new Informer(env, client, SERVICES)
    const recorder = new EventRecorder(env, client, 'kubelet', nodeName)
    this.#runtime = new RuntimeConnection(
      env,
      (cri) => this.#onRuntimeUp(cri),
      () => this.#onRuntimeDown(),
    )
    const allocatable = () => this.#nodeStatus.node.status?.allocatable ?? {}
    const pods = () => (this.#pods.store.synced ? [...this.#workers.values()] : undefined)
    const hasPods = Boolean(env.host.find<Cri>(criServiceName)?.podUids().length)
    const isRestart = env.host.bootCount > 1 || hasPods
    this.#context = {
      env,
      options,
      restartedAt: isRestart ? env.clock.monotonic() : undefined,
      client,
      recorder,
      puller: new ImagePuller(env, recorder, serializeImagePulls ? 1 : maxParallelImagePulls),
      statusManager: new StatusManager(env, client, (uid) => this.#apiPod(uid)),
      crashBackoff: new Backoff(durationOf(crashLoopBackOff.maxContainerRestartPeriod)),
      runtime: this.#runtime,
      pleg: new Pleg(env, (uid) => this.#workers.get(uid)?.wake()),
      serviceEnvironments: new ServiceEnvironments(this.#services.store),
      configs: new ConfigWatch(env, client),
      volumeManager: new LazyVolumeManager(env, () => this.#createVolumeManager()),
      allocations: new AllocationManager({ env, recorder, allocatable, pods }),
      watchlist: this.watchlist,
      stopTimers: new Map(),
      node: () => this.#nodeStatus.node,
      onCleanedUp: (uid) => this.#removeWorker(uid),
      allocatable,
    }
    this.#eviction = new EvictionManager({
      env,
      recorder,
      runtime: this.#runtime,
      policy: options.eviction,
      pods: () => this.#workers.values(),
      node: () => this.#nodeStatus.node,
      onConditionsChange: () => this.#nodeStatus.sync(),
    })
    this.#manifests = new ManifestDirectory(env, options.configuration.staticPodPath)
    this.#nodeStatus = new NodeStatusUpdater(env, client, recorder, {
      options,
      nodes: this.#nodes.store,
      facts: () => this.#facts(),
      onPeriodicCheck: () => this.#runtimeState?.logNetworkError(),
    })
    this.#mirrors = new MirrorPods(env, client, {
      staticPods: () => this.#manifests.pods,
      apiPods: this.#pods.store,
      node: () => this.#nodeStatus.node,
    })
  }

  get configuration(): KubeletOptions['configuration'] {
    return this.#options.configuration
  }

  get server(): string {
    return this.#options.server
  }

  get hasRegistered(): boolean {
    return this.#nodeStatus.node.metadata.uid !== undefined
  }

  start(): void {
    this.#env.note('program.version', this.#options.version)
    this.#env.spawn(this.#pollManifests())
    this.#watchManifests()
    this.#runtime.connect()
    this.#pods.store.addHandler({
      onAdd: (pod) => this.#onPodUpdate(pod),
      onUpdate: (pod, old) => {
        if (pod.metadata.uid !== old.metadata.uid) this.#onPodDelete(old)
        this.#onPodUpdate(pod)
      },
      onDelete: (pod) => this.#onPodDelete(pod),
    })
    this.#nodes.store.addHandler({
      onAdd: (node) => this.#onNodeUpdate(node),
      onUpdate: (node) => this.#onNodeUpdate(node),
    })
    new KubeletServer(this.#env, this.#serverHost()).start()
    const { shutdownGracePeriod, shutdownGracePeriodByPodPriority } = this.#options.configuration
    if (durationOf(shutdownGracePeriod) > 0 || shutdownGracePeriodByPodPriority.length > 0)
      this.#env.host.provide(shutdownInhibitorName, this)
    this.#certificates.start()
    this.#certificates.ready.onDone(() => {
      this.#nodes.start()
      this.#services.start()
      this.#context.volumeManager.start()
      this.#nodeStatus.start()
      this.#env.spawn(this.#startPodSync())
    })
  }

  prepareForShutdown(): Future<void> {
    return this.#env.spawn(this.#shutDown())
  }

  *#shutDown(): Task<void> {
    this.#isShuttingDown = true
    this.#nodeStatus.sync()
    yield* shutDownPods(this.#context, [...this.#workers.values()])
  }

  inspect(): unknown {
    return {
      node: this.#options.nodeName,
      pods: [...this.#workers.values()].map((worker) => keyOf(worker.pod)),
      runtime: this.#runtime.cri !== undefined,
    }
  }

  /**
   * Returns the probe and back-off state of a pod's containers for the lab. Undefined if this
   * kubelet has no such pod.
   */
  containerSummaries(uid: string): ContainerSummary[] | undefined {
    return this.#workers.get(uid)?.summaries()
  }

  /** Returns a pod's ConfigMaps and Secrets for the lab. Undefined if this kubelet has no such pod. */
  configSummary(uid: string): ConfigSummary | undefined {
    return this.#workers.get(uid)?.configSummary()
  }

  /** Returns the static pods, and the manifests that define none, for the diagnosis. */
  staticPods(): {
    directory: string
    invalidManifests: ManifestDirectory['invalidManifests']
    pods: readonly Pod[]
  } {
    const { invalidManifests, pods } = this.#manifests
    return { directory: this.#options.configuration.staticPodPath, invalidManifests, pods }
  }

  /** Undefined if this kubelet has no such pod. */
  podReport(uid: string): PodReport | undefined {
    return this.#workers.get(uid)?.report()
  }

  deadlines(): readonly Deadline[] {
    return this.#eviction.deadlines()
  }

  #createVolumeManager(): VolumeManager {
    const { env, client, recorder, options } = this.#context
    return options.createVolumeManager({
      env,
      client,
      recorder,
      nodeName: options.nodeName,
      node: () => this.#nodeStatus.node,
      nextNodeUpdate: () => (this.#nextNodeUpdate ??= new Future()),
      syncNodeStatus: () => this.#nodeStatus.sync(),
    })
  }

  #serverHost(): KubeletServerHost {
    const runtime = this.#runtime
    return {
      options: this.#options,
      certificates: this.#certificates,
      get cri() {
        return runtime.cri
      },
      pods: () =>
        [...this.#workers.values()].map(({ pod, uid }) => ({
          ...pod,
          status: this.#context.statusManager.status(uid) ?? pod.status,
        })),
      pod: (namespace, name) => {
        for (const { pod, uid } of this.#workers.values()) {
          if (pod.metadata.name !== name || pod.metadata.namespace !== namespace) continue
          const status = this.#context.statusManager.status(uid) ?? pod.status
          const all = [
            ...containersOf(pod),
            ...initContainersOf(pod),
            ...ephemeralContainersOf(pod),
          ]
          return { uid, containers: all.map((container) => container.name), status }
        }
        return undefined
      },
    }
  }

  /**
   * Starts the pod informer after Services have synced, because containers need the Service
   * environment variables. Then reconciles mirror pods and cleans up orphaned pods.
   */
  *#startPodSync(): Task<void> {
    yield* wait(this.#services.hasSynced)
    this.#pods.start()
    yield* wait(this.#pods.hasSynced)
    yield* wait(this.#nodes.hasSynced)
    this.#mirrors.ensure()
    this.#mirrors.deleteOrphans()
    this.#cleanUpOrphans()
    this.#context.allocations.retryPending()
    this.#context.volumeManager.current?.releaseUnusedDevices()
  }

  /**
   * Polls the static pod directory every `fileCheckFrequency`. While no manifest is broken, polling
   * pauses until the next write on the machine, because the result could not change.
   */
  *#pollManifests(): Task<void> {
    const { clock } = this.#env
    const startedAt = clock.monotonic()
    const fileCheckFrequency = periodOf(this.#options.configuration.fileCheckFrequency)
    for (;;) {
      this.#readManifests()
      if (!this.#manifests.hasInvalidManifest) yield* wait(this.#manifests.nextWrite)
      const sincePoll = (clock.monotonic() - startedAt) % fileCheckFrequency
      yield* wait(clock.sleep(fileCheckFrequency - sincePoll, 'kubelet.manifests'))
    }
  }

  /**
   * Reads the static pod directory shortly after each change in it, as inotify would. Writes within
   * `fileEventDelay` are read together.
   */
  #watchManifests(): void {
    const { causes } = this.#env
    const writerCause = new Future<EventCause>()
    this.#manifests.nextChange.addWaiter(
      whileRunning(this.#env, () => writerCause.resolve(causes.current)),
    )
    this.#env.whenDone(writerCause, (cause) => {
      causes.current = cause
      const read = () => {
        this.#watchManifests()
        this.#readManifests()
      }
      this.#env.clock.after(fileEventDelay, read, 'kubelet.manifests')
    })
  }

  #readManifests(): void {
    const before = this.#manifests.pods
    this.#manifests.refresh()
    const { pods } = this.#manifests
    if (pods !== before) {
      const isIn = (list: readonly Pod[], { metadata }: Pod) =>
        list.some((other) => other.metadata.uid === metadata.uid)
      for (const pod of before) {
        if (!isIn(pods, pod)) this.#workers.get(pod.metadata.uid ?? '')?.remove()
      }
      for (const pod of pods) if (!isIn(before, pod)) this.#addStatic(pod)
      if (this.#pods.store.synced) {
        this.#mirrors.ensure()
        this.#mirrors.deleteOrphans()
      }
    }
  }

  /**
   * Starts a static pod. If its manifest has changed, waits until the previous pod of the same name
   * is cleaned up.
   */
  #addStatic(pod: Pod): void {
    if (!this.#manifests.pods.includes(pod)) return
    const key = keyOf(pod)
    const before = [...this.#workers.values()].find((worker) => keyOf(worker.pod) === key)
    if (before) before.cleanedUp.onDone(() => this.#addStatic(pod))
    else this.#addWorker(pod, true)
  }

  /**
   * Adds the machine's recovery to the current cause if the write being handled is older: the
   * kubelet acts on it only because it has power or a network again.
   */
  #addRecoveryCause(isDeletion: boolean): void {
    const { causes, self } = this.#env
    const { current } = causes
    const recovery = recoveryCause(causes, self.machine)
    if ((recovery.steps[0] ?? 0) <= (current.steps[0] ?? 1)) return
    causes.current = isDeletion ? mergeCauses(current, recovery) : mergeCauses(recovery, current)
  }

  #onPodUpdate(pod: Pod): void {
    this.#addRecoveryCause(pod.metadata.deletionTimestamp !== undefined)
    if (isMirror(pod)) {
      this.#onMirrorChange(pod)
      return
    }
    const uid = pod.metadata.uid ?? ''
    const worker = this.#workers.get(uid)
    if (worker) {
      worker.update(pod)
      this.#context.statusManager.reconcile(uid, pod)
    } else this.#addWorker(pod, false)
  }

  #onPodDelete(pod: Pod): void {
    this.#addRecoveryCause(true)
    if (isMirror(pod)) {
      this.#onMirrorChange(pod)
      return
    }
    this.#workers.get(pod.metadata.uid ?? '')?.remove()
  }

  #onMirrorChange(mirror: Pod): void {
    if (this.#pods.store.synced) this.#mirrors.ensure()
    const uid = mirror.metadata.annotations?.[mirrorAnnotation] ?? ''
    if (!this.#workers.has(uid)) return
    if (this.#pods.store.get(keyOf(mirror)) === mirror) {
      this.#context.statusManager.flush(uid)
      this.#context.statusManager.reconcile(uid, mirror)
    } else this.#context.statusManager.forgetWritten(uid)
  }

  #addWorker(pod: Pod, isStatic: boolean): void {
    const worker = new PodWorker(this.#context, pod, isStatic)
    const others = [...this.#workers.values()]
    this.#workers.set(worker.uid, worker)
    if (!isStatic) this.#admit(worker, others)
    this.#eviction.addPod(worker)
    worker.start()
    if (pod.metadata.deletionTimestamp !== undefined) worker.update(pod)
  }

  #removeWorker(uid: string): void {
    const worker = this.#workers.get(uid)
    if (worker) this.#eviction.removePod(worker)
    this.#workers.delete(uid)
    this.watchlist.forget(uid)
  }

  /**
   * Runs admission for a pod that is bound to this node. Of a pod that has already started, only the
   * sysctls are checked again.
   */
  #admit(worker: PodWorker, others: readonly PodWorker[]): void {
    const { pod } = worker
    const { phase = 'Pending' } = pod.status ?? {}
    if (!worker.isActive || pod.metadata.deletionTimestamp !== undefined) return
    let rejection = admitSysctls(pod, this.#options.configuration.allowedUnsafeSysctls)
    if (this.#isShuttingDown) rejection = shutdownRejection
    if (phase === 'Pending' && !this.#runtime.cri?.pod(worker.uid).sandboxes.length) {
      rejection ??=
        this.#eviction.admit(worker) ??
        admitPod(this.#nodeStatus.node, pod, worker.footprint, others)
    }
    if (!rejection) return
    if (rejection.reason.startsWith('OutOf') && preemptFor(this.#context, worker, others)) return
    worker.reject(rejection.reason, rejection.message)
    this.#context.recorder.event(pod, 'Warning', rejection.reason, rejection.message)
  }

  /**
   * Returns the API server's Pod object for a pod worker's UID; for a static pod, its mirror pod.
   * Undefined if there is none.
   */
  #apiPod(uid: string): Pod | undefined {
    const worker = this.#workers.get(uid)
    if (!worker) return undefined
    if (!worker.isStatic) return worker.isRemoved ? undefined : worker.pod
    const found = this.#pods.store.get(keyOf(worker.pod))
    return found?.metadata.annotations?.[hashAnnotation] === uid ? found : undefined
  }

  #onNodeUpdate(node: Node): void {
    const updated = this.#nextNodeUpdate
    this.#nextNodeUpdate = undefined
    updated?.resolve()
    const podCidr = podCidrsOf(node)
    const cri = this.#runtime.cri
    const wasReady = cri?.status().networkReady
    // A Node that was deleted and has joined again may have another range.
    if (podCidr) cri?.updatePodCidr(podCidr)
    if (podCidr && wasReady === false) {
      this.#wakeAll()
      this.#nodeStatus.syncNow()
    }
    if (this.#pods.store.synced) this.#mirrors.ensure()
  }

  #onRuntimeUp(cri: Cri): void {
    const isFirst = !this.#runtimeState
    this.#runtimeState ??= new RuntimeState(this.#env, cri)
    this.#eviction.onRuntimeUp(cri)
    cri.subscribe(({ podUid }) => this.#context.pleg.markChanged(podUid))
    const node = this.#nodes.store.get(this.#options.nodeName)
    const podCidr = podCidrsOf(node) ?? this.#options.podCidr
    if (podCidr) cri.updatePodCidr(podCidr)
    this.#wakeAll()
    if (isFirst) this.#nodeStatus.syncNow()
    else this.#nodeStatus.recordChange()
    if (this.#pods.store.synced) this.#cleanUpOrphans()
  }

  #onRuntimeDown(): void {
    // Interrupt the pod workers first, so that a worker that is queued for an image pull does not
    // start it when the puller is reset.
    for (const worker of this.#workers.values()) worker.interrupt()
    this.#context.puller.reset()
    this.#runtimeState?.markLost({
      tryRecover: () => {
        const { cri } = this.#runtime
        if (cri) this.#runtimeState = new RuntimeState(this.#env, cri)
        return cri !== undefined
      },
      onDown: () => this.#nodeStatus.recordChange(),
      onGcFailure: (error) =>
        this.#context.recorder.event(this.#nodeStatus.node, 'Warning', 'ContainerGCFailed', error),
    })
  }

  #wakeAll(): void {
    for (const worker of this.#workers.values()) worker.wake()
  }

  /**
   * Removes the containers and volumes of pods that have no pod worker. The kubelet's
   * `HandlePodCleanups`.
   */
  #cleanUpOrphans(): void {
    const { cri } = this.#runtime
    const volumes = this.#context.volumeManager.current
    for (const uid of [...(cri?.podUids() ?? []), ...(volumes?.podUids() ?? [])]) {
      if (!cri || this.#workers.has(uid) || this.#orphans.has(uid)) continue
      this.#orphans.add(uid)
      const done = this.#env.spawn(cleanUpOrphan(this.#context, cri, uid))
      done.onDone(() => this.#orphans.delete(uid))
    }
  }

  #facts(): NodeFacts {
    const runtime = this.#runtimeState
    const errors = runtime?.errors ?? ['container runtime status check may not have completed yet']
    const shutdown = this.#isShuttingDown ? ['node is shutting down'] : []
    return {
      bootCount: this.#env.host.bootCount,
      runtimeVersion: runtime?.version ?? 'Unknown',
      notReadyMessage: aggregate([...errors, ...shutdown]),
      images: runtime?.images ?? [],
      pressure: this.#eviction.conditions,
      volumesInUse: this.#context.volumeManager.current?.volumesInUse,
      now: this.#env.clock.wall(),
    }
  }
}
