import type { Container, Pod, Probe } from '../../../api/generated/core-v1'
import { apiOutageCause } from '../../../client/causes'
import type { EventCause } from '../../../sim/causes'
import { type Micros, seconds } from '../../../sim/time'
import type { ContainerStatus, Cri, PodRuntimeStatus } from '../../runtime/cri'
import { reportedContainer } from '../lost-container'
import type { PodContext } from '../pod-context'
import { type PodAction, recordPodAction } from '../pod-steps'
import {
  containersOf,
  fieldPathOf,
  initContainersOf,
  isSidecar,
  latestContainer,
  type ProbeState,
  podIpOf,
  sandboxOf,
} from '../pod-view'
import { isStatic } from '../static-pods/static-pods'
import { type ProbeKind, type ProbeSummary, probesOf, summarizeProbe } from './probe-summary'
import { type ProbeListener, type ProbeStreak, ProbeWorker } from './probe-worker'

/** An empty list that is shared by all pods without probes. */
const noWorkers: readonly ProbeWorker[] = []
const notRunningState: ProbeState = { started: true, ready: false, unhealthy: undefined }
const unprobedState: ProbeState = { started: true, ready: true, unhealthy: undefined }

interface ProbeOwner {
  readonly pod: Pod
  /** Requests a pod sync, because a probe result has changed. */
  wake(): void
}

/**
 * Runs the probes of one pod's containers. The per-pod part of the kubelet's probe manager
 * (`pkg/kubelet/prober`).
 */
export class PodProbes implements ProbeListener {
  /** The message of the latest failed startup or liveness probe. Undefined if none has failed. */
  lastFailure: string | undefined
  readonly #context: PodContext
  readonly #owner: ProbeOwner
  /** Undefined until `start`. */
  #workers: readonly ProbeWorker[] | undefined
  /** The pod's containers as of the last `reconcile`. */
  #containers: readonly ContainerStatus[] = []

  constructor(context: PodContext, owner: ProbeOwner) {
    this.#context = context
    this.#owner = owner
  }

  /** Whether a sync of the pod would run a readiness probe. */
  get awaitsSync(): boolean {
    return this.#workers?.some((worker) => worker.isTriggeredBySync) ?? false
  }

  state(containerId: string): ProbeState {
    if (!this.#containers.some(({ id, state }) => id === containerId && state === 'running'))
      return notRunningState
    if (!this.#workers?.length) return unprobedState
    const startup = this.#result(containerId, 'Startup')
    const isDead = this.#result(containerId, 'Liveness') === false
    return {
      started: startup === true,
      ready: startup === true && this.#result(containerId, 'Readiness') === true,
      unhealthy: isDead ? 'liveness' : startup === false ? 'startup' : undefined,
    }
  }

  /** True if the container has no such probe, and undefined if that has no result yet. */
  #result(id: string, kind: ProbeKind): boolean | undefined {
    const worker = this.#workers?.find((one) => one.kind === kind && one.containerId === id)
    return worker ? worker.isPassing : true
  }

  /** Returns the state of a container's probes for the lab. */
  summaries(container: Container): ProbeSummary[] {
    const own = this.#workers?.filter((worker) => worker.container.name === container.name)
    if (own?.length) return own.map(({ summary }) => summary)
    const notStarted = { nextAt: undefined, streak: undefined }
    return probesOf(container).map((declared) => summarizeProbe(container, declared, notStarted))
  }

  /** Starts the tickers of all probes, once. The probe manager's `AddPod`. */
  start(): void {
    if (this.#workers) return
    const { pod } = this.#owner
    const containers = [...initContainersOf(pod).filter(isSidecar), ...containersOf(pod)]
    const workers = containers.flatMap((container) =>
      probesOf(container).map(([kind, probe]) => {
        const options = { container, kind, probe, startAt: this.#tickerStart(container, probe) }
        return new ProbeWorker(this.#context.env.clock, this, options)
      }),
    )
    this.#workers = workers.length > 0 ? workers : noWorkers
  }

  /** A kubelet that has just restarted spreads its first probes over their period. */
  #tickerStart({ startupProbe }: Container, { periodSeconds = 10 }: Probe): Micros {
    const { env, restartedAt = Number.NEGATIVE_INFINITY } = this.#context
    const now = env.clock.monotonic()
    if (this.#isPreinstalled()) return now + seconds(startupProbe?.initialDelaySeconds ?? 0)
    const period = seconds(periodSeconds)
    return now - restartedAt < period ? now + env.random.below(period) : now
  }

  /** Passes the pod's containers to their probes. Called at the start of each sync. */
  reconcile(cri: Cri, runtime: PodRuntimeStatus): void {
    this.#containers = runtime.containers
    if (sandboxOf(runtime)?.ready) this.start()
    for (const worker of this.#workers ?? noWorkers) {
      const { container, kind } = worker
      const status = latestContainer(runtime, container.name)
      if (!status || status.state === 'created') continue
      // A container's startup probe comes first in the list, so its result is current here.
      const hasStarted = this.#result(status.id, 'Startup') === true
      const hasPassed = worker.containerId === undefined && this.#hasPassed(status, kind)
      worker.update({ cri, container, status, podIp: podIpOf(runtime) }, hasStarted, hasPassed)
    }
  }

  /**
   * Stops liveness and startup probes, so that a container that shuts down slowly is not killed by
   * them.
   */
  terminate(): void {
    for (const worker of this.#workers ?? noWorkers) if (worker.kind !== 'Readiness') worker.stop()
  }

  stop(): void {
    for (const worker of this.#workers ?? noWorkers) worker.stop()
    this.#workers = noWorkers
    this.#containers = []
  }

  /** After a restart of the kubelet, a container keeps its reported state until a probe fails. */
  #hasPassed({ id, podUid, config }: ContainerStatus, kind: ProbeKind): boolean {
    if (this.#isPreinstalled()) return true
    const reported = reportedContainer(this.#context.statusManager.status(podUid), config.name)
    if (!reported?.containerID?.endsWith(`://${id}`)) return false
    return kind === 'Startup' ? reported.started === true : reported.ready
  }

  /**
   * Whether the pod is part of the control plane that a new cluster comes with. It starts out ready,
   * because the boot doesn't wait for its startup probes.
   */
  #isPreinstalled(): boolean {
    const { host } = this.#context.env
    const isInstalling = host.bootCount === 1 && host.process('kubeadm')?.status === 'running'
    return isInstalling && isStatic(this.#owner.pod) && this.#containers.length <= 1
  }

  onAssumedResult(): void {
    this.#context.pleg.markChanged(this.#owner.pod.metadata.uid ?? '')
  }

  onChange({ container, kind, containerId: id = '' }: ProbeWorker, streak: ProbeStreak): void {
    const { env, runtime } = this.#context
    const { ok, length } = streak
    const times = length > 1 ? ` ${length} times in a row` : ''
    const isThrottled = !ok && runtime.cri?.containerUsage(id).isThrottled
    const when = isThrottled ? ' while its CPU limit throttled it' : ''
    const text = `saw the ${kind.toLowerCase()} probe of {container} ${ok ? 'pass' : 'fail'}${times}${when}`
    const reason = `${kind}Probe${ok ? 'Passed' : 'Failed'}`
    const action = { verb: 'probe', text, container, reason, isThrottled } as const
    env.causes.within(
      ok ? recordPodAction(env, this.#owner.pod, action) : this.#explain(action),
      () => this.#owner.wake(),
    )
  }

  /** Records a failed probe. On a master, an outage of etcd is its cause, if there is one. */
  #explain(action: PodAction): EventCause {
    const { env } = this.#context
    const { pod } = this.#owner
    const outage = isStatic(pod) ? apiOutageCause(env.causes, env.self.machine) : undefined
    const record = () => recordPodAction(env, pod, action)
    return outage?.steps.length ? env.causes.within(outage, record) : record()
  }

  onWarning(container: Container, message: string): void {
    this.#recordEvent(container, 'ProbeWarning', message)
  }

  onFailure(container: Container, message: string): void {
    const { namespace, name, uid = '' } = this.#owner.pod.metadata
    this.#context.watchlist.failedProbes.add(uid)
    this.#recordEvent(container, 'Unhealthy', message)
    if (!message.startsWith('Readiness')) this.lastFailure = message
    this.#context.env.note('probe.fail', `${namespace}/${name} ${message}`)
    // A component's startup probe takes four minutes to reach its threshold.
    if (!isStatic(this.#owner.pod) || !message.startsWith('Startup')) return
    const error = message.slice(message.lastIndexOf(': ') + 2).replace(/^\d+$/, 'status $&')
    const text = `saw the startup probe of {container} fail (${error})`
    this.#explain({ verb: 'probe', text, container, reason: 'Unhealthy' })
  }

  #recordEvent(container: Container, reason: string, message: string): void {
    const { pod } = this.#owner
    this.#context.recorder.event(pod, 'Warning', reason, message, fieldPathOf(pod, container))
  }
}
