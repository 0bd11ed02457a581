import type { Container, Pod } from '../../../api/generated/core-v1'
import { apiOutageCause } from '../../../client/causes'
import type { Cause } from '../../../sim/causes'
import type { ContainerStatus, Cri, PodRuntimeStatus } from '../../runtime/cri'
import type { PodContext } from '../pod-context'
import { type PodAction, recordPodAction } from '../pod-steps'
import {
  containersOf,
  fieldPathOf,
  initContainersOf,
  isSidecar,
  type ProbeState,
  podIpOf,
} from '../pod-view'
import { isStatic } from '../static-pods/static-pods'
import { type ProbeSummary, probesOf, summarizeProbe } from './probe-summary'
import { ContainerProbes, initialProbeState, type ProbeVerdict } from './prober'

/** An empty map that is shared by all pods without probes. */
const noProbes: ReadonlyMap<string, ContainerProbes> = new Map()
const notRunningState: ProbeState = { started: true, ready: false, unhealthy: undefined }
const unprobedState: ProbeState = { started: true, ready: true, unhealthy: undefined }

interface ProbeOwner {
  readonly pod: Pod
  /** Requests a pod sync, because a probe result has changed. */
  wake(): void
}

/**
 * Runs the probes of one pod's running containers. The per-pod part of the kubelet's probe manager
 * (`pkg/kubelet/prober`).
 */
export class PodProbes {
  readonly #context: PodContext
  readonly #owner: ProbeOwner
  #byId: ReadonlyMap<string, ContainerProbes> = noProbes
  /** The pod's containers as of the last `reconcile`. */
  #containers: readonly ContainerStatus[] = []
  #terminating = false

  constructor(context: PodContext, owner: ProbeOwner) {
    this.#context = context
    this.#owner = owner
  }

  state(containerId: string): ProbeState {
    const probes = this.#byId.get(containerId)
    if (probes) return probes.state
    return this.#isRunning(containerId) ? unprobedState : notRunningState
  }

  #isRunning(containerId: string): boolean {
    return this.#containers.some(({ id, state }) => id === containerId && state === 'running')
  }

  /**
   * Returns the state of a container's probes for the lab, or their initial state if they are not
   * running.
   */
  summaries(container: Container): ProbeSummary[] {
    for (const probes of this.#byId.values()) {
      if (probes.container === container.name) return probes.summaries()
    }
    const notStarted = { nextAt: undefined, streak: undefined }
    return probesOf(container).map((declared) => summarizeProbe(container, declared, notStarted))
  }

  /** Starts probes for running containers, and stops the probes of all other containers. */
  reconcile(cri: Cri, runtime: PodRuntimeStatus): void {
    this.#containers = runtime.containers
    for (const status of runtime.containers) {
      if (status.state !== 'running') continue
      const existing = this.#byId.get(status.id)
      if (existing?.cri === cri) {
        existing.probeReadinessNow()
        continue
      }
      existing?.stop()
      const container = this.#findContainer(status.config.name)
      if (!container || !hasProbes(container)) continue
      const target = { cri, container, status, podIp: podIpOf(runtime) }
      const probes = new ContainerProbes(
        this.#context.env.clock,
        target,
        {
          onChange: (verdict) => this.#onChange(container, status.id, verdict),
          onFailure: (message) => this.#recordFailure(container, message),
          onWarning: (message) => this.#recordEvent(container, 'ProbeWarning', message),
        },
        existing?.state ??
          initialProbeState(container, this.#wasReady(status.id) || this.#isPreinstalled()),
      )
      this.#byId = new Map([...this.#byId, [status.id, probes]])
      if (this.#terminating) probes.terminate()
    }
    for (const [id, probes] of this.#byId) {
      if (this.#isRunning(id)) continue
      probes.stop()
      this.#byId = new Map([...this.#byId].filter(([other]) => other !== id))
    }
  }

  /**
   * Stops liveness and startup probes, so that a container that shuts down slowly is not killed by
   * them.
   */
  terminate(): void {
    this.#terminating = true
    for (const probes of this.#byId.values()) probes.terminate()
  }

  stop(): void {
    for (const probes of this.#byId.values()) probes.stop()
    this.#byId = noProbes
    this.#containers = []
  }

  /**
   * Whether the last reported status has this container as ready. After a kubelet restart, it stays
   * ready until its probe fails.
   */
  #wasReady(containerId: string): boolean {
    const status = this.#context.statusManager.status(this.#owner.pod.metadata.uid ?? '')
    const all = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])]
    return all.some((s) => s.containerID?.endsWith(`://${containerId}`) && s.ready)
  }

  /**
   * Whether the pod is part of the control plane that a new cluster comes with. It starts out ready,
   * because the boot doesn't wait for its startup probes.
   */
  #isPreinstalled(): boolean {
    const { host } = this.#context.env
    const isInstalling = host.bootCount === 1 && host.process('kubeadm')?.status === 'running'
    return isInstalling && isStatic(this.#owner.pod) && this.#containers.length === 1
  }

  #onChange(container: Container, id: string, verdict: ProbeVerdict | undefined): void {
    const { env, runtime } = this.#context
    const wake = () => this.#owner.wake()
    if (!verdict) {
      wake()
      return
    }
    const { kind, ok, length } = verdict
    const times = length > 1 ? ` ${length} times in a row` : ''
    const isThrottled = !ok && runtime.cri?.containerUsage(id).isThrottled
    const when = isThrottled ? ' while its CPU limit throttled it' : ''
    const text = `saw the ${kind.toLowerCase()} probe of {container} ${ok ? 'pass' : 'fail'}${times}${when}`
    const reason = `${kind}Probe${ok ? 'Passed' : 'Failed'}`
    const action = { verb: 'probe', text, container, reason, isThrottled } as const
    env.causes.within(
      ok ? recordPodAction(env, this.#owner.pod, action) : this.#explain(action),
      wake,
    )
  }

  /** Records a failed probe. On a master, an outage of etcd is its cause, if there is one. */
  #explain(action: PodAction): Cause {
    const { env } = this.#context
    const { pod } = this.#owner
    const outage = isStatic(pod) ? apiOutageCause(env.causes, env.self.machine) : undefined
    const record = () => recordPodAction(env, pod, action)
    return outage?.steps.length ? env.causes.within(outage, record) : record()
  }

  #recordFailure(container: Container, message: string): void {
    const { namespace, name } = this.#owner.pod.metadata
    this.#recordEvent(container, 'Unhealthy', message)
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

  #findContainer(name: string): Container | undefined {
    const pod = this.#owner.pod
    return (
      containersOf(pod).find((container) => container.name === name) ??
      initContainersOf(pod).find((container) => container.name === name && isSidecar(container))
    )
  }
}

function hasProbes(container: Container): boolean {
  const { livenessProbe, readinessProbe, startupProbe } = container
  return Boolean(livenessProbe ?? readinessProbe ?? startupProbe)
}
