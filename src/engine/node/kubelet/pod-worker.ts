import type { Container, Pod, PodStatus } from '../../api/generated/core-v1'
import { parseTime } from '../../api/machinery/time'
import { type EventCause, mergeCauses, unknownCause } from '../../sim/causes'
import type { Timer } from '../../sim/process'
import { Future, firstOf, type Task, wait } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { jsonEqual } from '../../std/json-equal'
import type { ContainerStatus, Cri } from '../runtime/cri'
import { type Footprint, footprintOf } from './admission'
import { addJitter, crashBackoffKey, syncRetryDelay } from './backoff'
import type { ConfigSummary } from './config-watch'
import { periodOf } from './configuration'
import { ContainerStarter } from './containers/container-starter'
import { prepareDynamicResources } from './containers/dynamic-resources'
import { purgeInitContainers, runSandbox, stopSandboxes } from './containers/pod-sandbox'
import { checkPullSecrets } from './containers/pull-secrets'
import { nodeAddresses } from './options'
import { computePodActions, type PodActions } from './pod-actions'
import type { PodContext } from './pod-context'
import { killContainers } from './pod-killer'
import { type PodFailure, podStatus, rejectionPrefix } from './pod-status'
import { recordPodAction, waitingAction } from './pod-steps'
import {
  containersOf,
  initContainersOf,
  type KubeletPod,
  latestContainer,
  sandboxOf,
  type WaitingReason,
} from './pod-view'
import { PodProbes } from './probes/pod-probes'
import type { ContainerSummary } from './probes/probe-summary'
import { resizeInPlace } from './resize'
import { shouldRestartAll } from './restart-all'
import { PodVolumes } from './volumes/pod-volumes'

const networkRetryDelay: Micros = seconds(1)
const noneWaiting: ReadonlyMap<string, WaitingReason> = new Map()
const deadlineMessage = 'Pod was active on the node longer than the specified deadline'

export interface PodReport {
  readonly pod: Pod
  /** Undefined before the first sync. */
  readonly status: PodStatus | undefined
  /** Undefined unless the latest attempt to set up the volumes has failed. */
  readonly mountError: string | undefined
  /** Undefined unless a startup or liveness probe is failing. */
  readonly probeFailure: string | undefined
}

interface Termination {
  graceSeconds: number
  /** Whether the Pod object was already removed from the API server when termination started. */
  readonly orphan: boolean
  readonly cause: EventCause
}

/**
 * A pod worker: one task that does all the kubelet's work for one pod. Each sync compares the pod
 * with the runtime's state and acts on the difference; between syncs the worker waits to be woken,
 * and resyncs periodically only while that has an effect. The kubelet's `podWorkerLoop` and `syncPod`.
 */
export class PodWorker {
  readonly uid: string
  readonly isStatic: boolean
  /**
   * Whether the pod was removed from the API server or, for a static pod, from the manifest
   * directory.
   */
  isRemoved = false
  /** Whether the pod has ended, and its containers are stopped and its emptyDir volumes deleted. */
  isReleased = false
  readonly #context: PodContext
  readonly #probes: PodProbes
  readonly #volumes: PodVolumes
  #cleanedUp: Future<void> | undefined
  /**
   * Why the last start of each container failed, by container name. Most pods share one empty map.
   * The kubelet's `reasonCache`: a sync reports the status before it acts, so a reason shows one sync later.
   */
  #waiting: ReadonlyMap<string, WaitingReason> = noneWaiting
  #pod: Pod
  #footprint: Footprint | undefined
  #wake = new Future<void>()
  /** Why the worker was woken since its last sync began, latest cause first. */
  #wakeCause = unknownCause
  #interrupt = new Future<void>()
  #timer: Timer | undefined
  #timerAt = 0
  #termination: Termination | undefined
  #isTerminated = false
  #failure: PodFailure | undefined

  constructor(context: PodContext, pod: Pod, isStatic: boolean) {
    this.#context = context
    this.uid = pod.metadata.uid ?? ''
    this.#pod = context.allocations.onPodAdd(this, pod)
    this.isStatic = isStatic
    this.#volumes = new PodVolumes(context, this)
    this.#probes = new PodProbes(context, this)
  }

  /** Resolves when everything of the pod has been removed from this node. */
  get cleanedUp(): Future<void> {
    this.#cleanedUp ??= new Future()
    return this.#cleanedUp
  }

  /** The pod, with the resources that are allocated to it. A pending resize isn't included. */
  get pod(): Pod {
    return this.#pod
  }

  /** The resources and host ports that the pod takes from the node. */
  get footprint(): Footprint {
    this.#footprint ??= footprintOf(this.#pod)
    return this.#footprint
  }

  /** Returns the probe and back-off state of each container, for the lab. */
  summaries(): ContainerSummary[] {
    const containers = [...initContainersOf(this.#pod), ...containersOf(this.#pod)]
    return containers.map((container) => {
      const remaining = this.#remainingBackOff(container)
      const probes = this.#probes.summaries(container)
      const stopTimer = this.#context.stopTimers.get(`${this.uid}/${container.name}`)?.()
      if (stopTimer) return { name: container.name, probes, stopTimer }
      if (remaining <= 0) return { name: container.name, probes }
      const backOffUntil = this.#context.env.clock.monotonic() + remaining
      return { name: container.name, probes, backOffUntil }
    })
  }

  configSummary(): ConfigSummary {
    return this.#volumes.summary()
  }

  /** Returns what the kubelet knows about the pod, also while it can't report that to the API. */
  report(): PodReport {
    const isFailing = this.summaries().some(({ probes }) =>
      probes.some(({ type, streak, passing }) => type !== 'readiness' && streak > 0 && !passing),
    )
    return {
      pod: this.#pod,
      status: this.#previousStatus(),
      mountError: this.#volumes.mountError,
      probeFailure: isFailing ? this.#probes.lastFailure : undefined,
    }
  }

  #remainingBackOff(container: Container): Micros {
    const { env, runtime, crashBackoff, puller } = this.#context
    const latest = runtime.cri && latestContainer(runtime.cri.pod(this.uid), container.name)
    const key = crashBackoffKey(this.uid, container)
    if (latest?.state === 'running' || this.#termination) return 0
    const ended = latest?.state === 'exited' ? latest.finishedAt : undefined
    const isBackedOff = ended !== undefined && !crashBackoff.triedSince(key, ended)
    const crash = isBackedOff ? crashBackoff.remaining(key, ended, env.clock.wall()) : 0
    const pull = puller.remainingBackOff(this.uid, container.image ?? '')
    // The time of the next retry is unknown until a sync has hit the back-off and set the timer.
    if (!this.#waiting.has(container.name) || this.#timer === undefined) return 0
    return Math.max(0, crash, pull, this.#timerAt - env.clock.monotonic())
  }

  /**
   * Whether the pod still uses the node's resources, and so counts in the admission of other pods.
   */
  get isActive(): boolean {
    return !this.#isTerminated && !this.#hasTerminalPhase()
  }

  start(): void {
    this.#wakeCause = this.#context.env.causes.current
    this.#context.env.spawn(this.#run())
  }

  update(pod: Pod): void {
    const before = this.#pod
    const { allocations } = this.#context
    this.#pod = allocations.onPodUpdate(this, pod)
    if (pod.metadata.generation !== before.metadata.generation) allocations.retryPending()
    this.#volumes.onPodUpdate(before)
    const { deletionTimestamp, deletionGracePeriodSeconds } = pod.metadata
    if (deletionTimestamp !== undefined) this.terminate(deletionGracePeriodSeconds ?? 30, false)
    else if (needsSync(before, pod)) this.wake()
  }

  /** Fails the pod because the kubelet's admission rejected it. */
  reject(reason: string, message: string): void {
    this.#failure = { reason, message: rejectionPrefix + message }
    this.wake()
  }

  /** Gives the pod the resources of a resize that fits on the node. */
  allocate(pod: Pod): void {
    this.#pod = pod
    this.#footprint = undefined
    this.#volumes.onResize()
    this.wake()
  }

  evict(failure: PodFailure): void {
    this.#failure ??= failure
    if (this.#termination) this.terminate(failure.graceSeconds ?? 0, false)
    else this.interrupt()
  }

  /** Starts terminating the pod. A later call can only shorten the grace period. */
  terminate(graceSeconds: number, orphan: boolean): void {
    const before = this.#termination
    if (before && (before.graceSeconds <= graceSeconds || this.#isTerminated)) return
    if (before) {
      before.graceSeconds = graceSeconds
      const cri = this.#context.runtime.cri
      for (const status of cri?.pod(this.uid).containers ?? []) {
        if (status.state === 'running') cri?.stopContainer(status.id, seconds(graceSeconds))
      }
      return
    }
    this.#termination = { graceSeconds, orphan, cause: this.#context.env.causes.current }
    this.interrupt()
  }

  /**
   * Handles the removal of the pod's object or manifest: terminates the pod if necessary, then
   * cleans up.
   */
  remove(): void {
    this.isRemoved = true
    if (this.#termination) this.wake()
    else this.terminate(this.#pod.spec?.terminationGracePeriodSeconds ?? 30, true)
  }

  wake(): void {
    this.#wakeCause = mergeCauses(this.#context.env.causes.current, this.#wakeCause)
    this.#wake.resolve(undefined)
  }

  /**
   * Cancels the worker's wait for an image pull and the rest of its current sync, then wakes it.
   */
  interrupt(): void {
    this.#interrupt.resolve(undefined)
    this.wake()
  }

  *#run(): Task<void> {
    for (;;) {
      this.#wake = new Future()
      this.#interrupt = new Future()
      const cri = this.#context.runtime.cri
      if (cri) {
        this.#context.env.causes.current = this.#wakeCause
        this.#wakeCause = unknownCause
        this.#probes.reconcile(cri, cri.pod(this.uid))
        if (!this.#termination) yield* this.#syncPod(cri)
        if (this.#termination && !this.#isTerminated) yield* this.#syncTerminatingPod(cri)
        if (this.#isTerminated && this.isRemoved) {
          this.#cleanUp(cri)
          return
        }
      }
      yield this.#wake
    }
  }

  /** Stops the containers and sandbox of a deleted pod. The kubelet's `SyncTerminatingPod`. */
  *#syncTerminatingPod(cri: Cri): Task<void> {
    const termination = this.#termination as Termination
    this.#context.env.causes.current = termination.cause
    this.#probes.terminate()
    this.#reportStatus(cri, false)
    yield* killContainers(
      this.#context,
      cri,
      this.#pod,
      this.#running(cri),
      () => termination.graceSeconds,
    )
    if (this.#running(cri).length > 0 && this.#context.runtime.cri === cri) return this.wake()
    yield* stopSandboxes(this.#context, cri, this.uid)
    this.#probes.stop()
    const unmounted = this.#volumes.unmountManaged()
    if (unmounted) {
      // The Pod object stays until its volumes are unmounted. The kubelet's `SyncTerminatedPod`.
      this.#reportStatus(cri, true)
      yield* wait(unmounted)
    }
    this.#isTerminated = true
    this.#reportStatus(cri, true)
    this.#release(cri)
  }

  *#syncPod(cri: Cri): Task<void> {
    this.#cancelTimer()
    if (this.#failure || this.#hasTerminalPhase() || this.#checkDeadline()) {
      yield* this.#finish(cri)
      return
    }
    this.#reportStatus(cri, false)
    if (this.#probes.awaitsSync) this.#wakeAfter(this.#resyncDelay())
    this.#volumes.onSync(cri)
    this.#resize(cri)
    if (shouldRestartAll(this.#view(cri))) yield* this.#removeAllContainers(cri)
    let actions = computePodActions(this.#view(cri))
    if (actions.killPod) {
      yield* this.#finish(cri)
      return
    }
    this.#volumes.mountManaged()
    if (this.#pod.spec.imagePullSecrets)
      this.#context.env.spawn(checkPullSecrets(this.#context, this.#pod))
    if (actions.kill.length > 0) yield* this.#killPlanned(cri, actions)
    if (this.#interrupt.done) return
    const isNew = actions.createSandbox !== undefined
    if ((isNew || actions.start.length > 0) && !this.#checkNetwork(cri)) return
    if (actions.createSandbox !== undefined) {
      if (!(yield* this.#createSandbox(cri, actions.createSandbox))) return
      actions = computePodActions(this.#view(cri))
    }
    const started = actions.start.length > 0 && (yield* this.#startAll(cri, actions))
    if (!isNew && !started && actions.kill.length === 0) return
    // The PLEG triggers another sync within a second, and that sync sets the retry timer again.
    this.#cancelTimer()
    this.#context.pleg.markChanged(this.uid)
  }

  /**
   * Kills all containers without a grace period and removes their records, so that they restart in
   * the same sandbox (`RestartAllContainers`).
   */
  *#removeAllContainers(cri: Cri): Task<void> {
    const running = this.#running(cri)
    yield* killContainers(this.#context, cri, this.#pod, running, () => 0, 'killing')
    for (const { id } of cri.pod(this.uid).containers) cri.removeContainer(id)
    this.#waiting = noneWaiting
    this.#reportStatus(cri, false)
  }

  /**
   * Stops a pod that has completed or that the kubelet has failed, and reports its terminal status.
   */
  *#finish(cri: Cri): Task<void> {
    this.#probes.terminate()
    const running = this.#running(cri)
    const grace = this.#failure?.graceSeconds ?? this.#pod.spec.terminationGracePeriodSeconds ?? 30
    if (running.length > 0)
      yield* killContainers(this.#context, cri, this.#pod, running, () => grace)
    yield* stopSandboxes(this.#context, cri, this.uid)
    this.#probes.stop()
    this.#reportStatus(cri, true)
    this.#volumes.unmountManaged()
    if (this.#context.runtime.cri === cri) this.#release(cri)
  }

  /** Frees what an ended pod still holds. An evicted pod also loses its containers and logs. */
  #release(cri: Cri): void {
    this.isReleased = true
    this.#volumes.release()
    this.#context.allocations.release(this.uid)
    if (this.#failure?.reason !== 'Evicted') return
    for (const { id } of cri.pod(this.uid).containers) cri.removeContainer(id)
  }

  /** Applies newly allocated resources to the running containers. */
  #resize(cri: Cri): void {
    const { allocations } = this.#context
    // Any changed pod is checked, because it may have been resized while the kubelet was down.
    if ((this.#pod.metadata.generation ?? 1) <= 1) return
    const { error, isDone } = resizeInPlace(cri, this.#pod)
    if (isDone) allocations.complete(this)
    if (error !== undefined) {
      allocations.fail(this, error)
      this.#wakeAfter(syncRetryDelay([], this.#context.env.random))
    }
    this.#reportStatus(cri, false)
  }

  *#killPlanned(cri: Cri, actions: PodActions): Task<void> {
    for (const { container, status, message, cause } of actions.kill) {
      const probe = cause === 'startup' ? container.startupProbe : container.livenessProbe
      const podGrace = this.#pod.spec?.terminationGracePeriodSeconds ?? 30
      const grace =
        (cause === 'definition' ? undefined : probe?.terminationGracePeriodSeconds) ?? podGrace
      yield* killContainers(this.#context, cri, this.#pod, [status], () => grace, message)
    }
  }

  /** Whether the pod has the network that it needs. If not, schedules a retry. */
  #checkNetwork(cri: Cri): boolean {
    if (this.#pod.spec?.hostNetwork) return true
    const { networkReady, networkReason, networkMessage } = cri.status()
    if (networkReady) return true
    const reason = `NetworkReady=false reason:${networkReason} message:${networkMessage}`
    const message = `network is not ready: container runtime network not ready: ${reason}`
    this.#context.recorder.event(this.#pod, 'Warning', 'NetworkNotReady', message)
    this.#wakeAfter(addJitter(networkRetryDelay, this.#context.env.random))
    return false
  }

  *#createSandbox(cri: Cri, attempt: number): Task<boolean> {
    const context = this.#context
    if (!(yield* this.#mount())) return false
    this.#probes.start()
    if (sandboxOf(cri.pod(this.uid))) {
      const text = 'Pod sandbox changed, it will be killed and re-created.'
      context.recorder.event(this.#pod, 'Normal', 'SandboxChanged', text)
      yield* stopSandboxes(context, cri, this.uid)
      purgeInitContainers(cri, this.#pod)
    }
    if (!(yield* prepareDynamicResources(context, this.#pod))) {
      this.#wakeAfter(this.#resyncDelay())
      return false
    }
    if (yield* runSandbox(context, cri, { pod: this.#pod, attempt })) return !this.#interrupt.done
    this.#wakeAfter(syncRetryDelay([], context.env.random))
    return false
  }

  #resyncDelay(): Micros {
    const { options, env } = this.#context
    return addJitter(periodOf(options.configuration.syncFrequency), env.random)
  }

  *#mount(): Task<boolean> {
    const delay = yield* this.#volumes.mount()
    if (delay !== undefined) this.#wakeAfter(delay)
    return delay === undefined && this.#volumes.mountManaged()
  }

  #setWaiting(container: string, reason: WaitingReason | undefined): void {
    if (!reason && !this.#waiting.has(container)) return
    const others = [...this.#waiting].filter(([name]) => name !== container)
    this.#waiting = new Map(reason ? [...others, [container, reason]] : others)
  }

  /** Starts the containers in order. Returns whether at least one was started. */
  *#startAll(cri: Cri, { start, kill }: PodActions): Task<boolean> {
    let hasStartedAny = false
    const backOffs: Micros[] = []
    const starter = new ContainerStarter(this.#context, kill)
    if (!(yield* this.#mount())) return hasStartedAny
    for (const container of start) {
      const sandbox = sandboxOf(cri.pod(this.uid))
      const { configVolumes } = this.#volumes
      if (!sandbox?.ready || this.#interrupt.done || !configVolumes) return hasStartedAny
      const outcome = yield* starter.start(
        cri,
        this.#pod,
        container,
        sandbox,
        this.#volumes,
        (future) => this.#waitInterruptibly(future),
      )
      if (outcome.ok) {
        this.#setWaiting(container.name, undefined)
        hasStartedAny = true
        continue
      }
      const before = this.#waiting.get(container.name)?.reason
      // Failed pulls also extend the crash back-off. Its reason would hide theirs.
      const hidesPull = outcome.backOff !== undefined && /^(Err)?ImagePull/.test(before ?? '')
      const waiting = hidesPull ? undefined : outcome.waiting
      if (waiting && !this.#interrupt.done && waiting.reason !== before) {
        const { env } = this.#context
        const action = { ...waitingAction(container, waiting), backOffMicros: outcome.backOff }
        env.causes.current = recordPodAction(env, this.#pod, action)
      }
      if (waiting) this.#setWaiting(container.name, waiting)
      if (outcome.backOff !== undefined) backOffs.push(outcome.backOff)
      this.#wakeAfter(syncRetryDelay(backOffs, this.#context.env.random))
      if (initContainersOf(this.#pod).includes(container)) return hasStartedAny
    }
    return hasStartedAny
  }

  #cleanUp(cri: Cri): void {
    for (const sandbox of cri.pod(this.uid).sandboxes) cri.removePodSandbox(sandbox.id)
    for (const status of cri.pod(this.uid).containers) cri.removeContainer(status.id)
    const { puller, crashBackoff, statusManager } = this.#context
    this.#cancelTimer()
    this.#volumes.stop()
    puller.forget(this.uid)
    crashBackoff.forget(`${this.uid}_`)
    statusManager.forget(this.uid)
    this.#context.onCleanedUp(this.uid)
    this.#cleanedUp?.resolve()
  }

  #running(cri: Cri): ContainerStatus[] {
    return cri.pod(this.uid).containers.filter((status) => status.state === 'running')
  }

  #view(cri: Cri): KubeletPod {
    return {
      pod: this.#pod,
      runtime: cri.pod(this.uid),
      probe: (id) => this.#probes.state(id),
      waiting: this.#waiting,
      log: (id) => cri.logs(id),
    }
  }

  #previousStatus(): PodStatus | undefined {
    return this.#context.statusManager.status(this.uid)
  }

  #hasTerminalPhase(): boolean {
    const phase = this.#previousStatus()?.phase
    return phase === 'Succeeded' || phase === 'Failed'
  }

  #reportStatus(cri: Cri, terminal: boolean): void {
    const { statusManager, env, options } = this.#context
    const status = podStatus(this.#view(cri), {
      hostIps: nodeAddresses(options),
      runtime: cri.name,
      now: env.clock.wall(),
      previous: this.#previousStatus(),
      terminal,
      failure: this.#failure,
      resize: this.#context.allocations.status(this.uid),
    })
    const remove =
      this.#isTerminated && this.#termination !== undefined && !this.#termination.orphan
    if (!this.#termination?.orphan) statusManager.set(this.uid, status, remove)
  }

  #checkDeadline(): boolean {
    const limit = this.#pod.spec?.activeDeadlineSeconds
    if (limit === undefined) return false
    const startTime = this.#previousStatus()?.startTime
    const startedAt = startTime === undefined ? undefined : parseTime(startTime)
    const now = this.#context.env.clock.wall()
    const remaining = (startedAt ?? now) + seconds(limit) - now
    if (remaining > 0) {
      this.#wakeAfter(remaining)
      return false
    }
    this.#failure = { reason: 'DeadlineExceeded', message: deadlineMessage }
    this.#context.recorder.event(this.#pod, 'Normal', 'DeadlineExceeded', deadlineMessage)
    return true
  }

  /** Cancels the retry timer. Each sync sets it again if the pod needs a retry. */
  #cancelTimer(): void {
    this.#timer?.cancel()
    this.#timer = undefined
  }

  #wakeAfter(delay: Micros): void {
    const { clock } = this.#context.env
    const at = clock.monotonic() + delay
    if (this.#timer && this.#timerAt <= at) return
    this.#timer?.cancel()
    this.#timerAt = at
    this.#timer = clock.after(
      delay,
      () => {
        this.#timer = undefined
        this.wake()
      },
      'kubelet.pod-retry',
    )
  }

  *#waitInterruptibly<T>(future: Future<T>): Task<T | undefined> {
    const first = firstOf(future as Future<unknown>, this.#interrupt as Future<unknown>)
    if ((yield* wait(first)) === 0) return future.value as T
    return undefined
  }
}

/**
 * Whether a pod update requires a sync. Status-only updates, such as the kubelet's own writes,
 * don't, unless the pod has readiness gates.
 */
function needsSync(before: Pod, after: Pod): boolean {
  if (after.spec?.readinessGates?.length) return true
  const { generation, labels, annotations } = after.metadata
  if (!jsonEqual(before.metadata.labels, labels)) return true
  if (!jsonEqual(before.metadata.annotations, annotations)) return true
  if (generation !== undefined) return generation !== before.metadata.generation
  return !jsonEqual(before.spec, after.spec)
}
