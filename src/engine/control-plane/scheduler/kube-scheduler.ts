import type { Node, Pod } from '../../api/generated/core-v1'
import { semanticEqual } from '../../api/machinery/semantic-equal'
import { keyOf } from '../../api/object'
import { NODES, PODS } from '../../api/resources'
import { ApiClient, type Credentials } from '../../client/api-client'
import { creationCause } from '../../client/causes'
import { EventRecorder } from '../../client/event-recorder'
import { InformerSet } from '../../client/informer'
import {
  componentElection,
  type ElectionOptions,
  type LeaderElection,
} from '../../client/leader-election'
import type { ClientLimit } from '../../client/rate-limit'
import { SeriesRecorder } from '../../client/series-recorder'
import { type Decision, type EventCause, mergeCauses, unknownCause } from '../../sim/causes'
import { LazyModule } from '../../sim/lazy-module'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../sim/process'
import { type Future, type Task, wait } from '../../sim/task'
import { PodBinder, type PreBind, type SchedulingFailure } from './binder'
import { SchedulerCache } from './cache'
import { SchedulingCycle, type SchedulingDecision } from './cycle'
import { DecisionLog, type DecisionReport } from './decision-log'
import { explainFailure, explainPlacement } from './explanation'
import type { ClusterChange, SchedulerPlugin } from './framework'
import { createSchedulerListers } from './listers'
import { type PodInfo, podInfo } from './node-info'
import { runPostFilter } from './post-filter'
import type { Preemption } from './preemption'
import { defaultProfile, type Profile } from './profile'
import { hasSchedulingGates, type QueueBackoff, SchedulingQueue } from './queue'
import { isScaledDown } from './resources'
import { VolumeBinder } from './volume-binder'

/** The effects of a KubeSchedulerConfiguration. Undefined selects the default. */
export interface SchedulerSettings {
  readonly profiles?: readonly Profile[]
  /** False turns leader election off. */
  readonly election?: Partial<ElectionOptions> | false
  readonly backoff?: QueueBackoff
}

export interface SchedulerOptions extends SchedulerSettings {
  /** The host name of the scheduler's pod, if it has its own network. */
  readonly hostname?: string
  /** The `host:port` of the API server. */
  readonly server: string
  /** Undefined means the scheduler's usual user, with credentials that never expire. */
  readonly credentials?: Credentials
  /**
   * The API client's rate limit: `--kube-api-qps` and `--kube-api-burst`. Defaults to 50 and 100.
   */
  readonly clientLimit?: ClientLimit
}

type ProfileRuntime = { readonly cycle: SchedulingCycle; readonly binder: PodBinder }

export const defaultSchedulerClientLimit: ClientLimit = { qps: 50, burst: 100 }
const devicesModule = new LazyModule(() => import('./devices/devices'))

/**
 * kube-scheduler. The replica that holds the leader Lease starts its informers and schedules pods.
 */
export function kubeScheduler(options: SchedulerOptions): ProcessFactory {
  return (env) => new KubeScheduler(env, options)
}

export class KubeScheduler implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #cache: SchedulerCache
  readonly #queue: SchedulingQueue
  readonly #client: ApiClient
  readonly #informers: InformerSet
  readonly #profiles = new Map<string | undefined, ProfileRuntime>()
  readonly #volumeBinder: VolumeBinder
  readonly #election: LeaderElection | undefined
  readonly #decisions = new DecisionLog()
  /** The change that requeued each unschedulable pod, by uid, until its next attempt. */
  readonly #wakeCauses = new Map<string, EventCause>()
  #devicesLoader: Future<void> | undefined

  constructor(env: ProcessEnv, options: SchedulerOptions) {
    this.#env = env
    const { profiles = [defaultProfile], election, hostname } = options
    const { name: firstName } = profiles[0] as Profile
    const client = new ApiClient(env, {
      server: options.server,
      identity: { user: 'system:kube-scheduler', groups: ['system:authenticated'] },
      ...options.credentials,
      userAgent: 'kube-scheduler',
      actor: env.self.process === 'kube-scheduler' ? undefined : `kube-scheduler/${firstName}`,
      ...(options.clientLimit ?? defaultSchedulerClientLimit),
    })
    this.#client = client
    const recorder = new EventRecorder(env, client, firstName)
    this.#queue = new SchedulingQueue(env.clock, (pod) => this.#isGated(pod), options.backoff)
    this.#informers = new InformerSet(env, client)
    const listers = createSchedulerListers(this.#informers, {
      namespaces: () => this.#cache.onNamespacesChanged(),
      storage: (change) => this.#wake(change),
    })
    this.#cache = new SchedulerCache(listers)
    for (const profile of profiles) {
      const cycle = new SchedulingCycle(profile, (workload) => env.sharedRandom(`node/${workload}`))
      const binder = new PodBinder(env, client, new SeriesRecorder(env, client, profile.name))
      this.#profiles.set(profile.name, { cycle, binder })
    }
    const nodes = this.#informers.for(NODES).store
    const pods = this.#informers.for(PODS).store
    this.#volumeBinder = new VolumeBinder(env, { client, listers, nodes, pods })
    if (election === false) return
    const lead = () => void env.spawn(this.#lead())
    const candidate = client.as(client.identity, 'leader-election')
    const lease = { name: 'kube-scheduler', ...election }
    const lostLine = 'E server.go:338] "Leaderelection lost"'
    this.#election = componentElection(env, candidate, {
      ...lease,
      hostname,
      recorder,
      lead,
      lostLine,
    })
  }

  start(): void {
    this.#watchPods()
    this.#watchNodes()
    if (this.#election) this.#election.start()
    else this.#env.spawn(this.#lead())
  }

  /** Releases the Lease, so that a standby takes over without waiting for it to expire. */
  stop(): void {
    this.#election?.release()
    this.#env.exit(0)
  }

  inspect(): unknown {
    const decisions = () => this.#decisions.reports()
    return {
      leading: true,
      holder: '',
      ...this.#election?.inspect(),
      queue: this.#queue.counts(),
      /** The decision reports, as a getter so that they are built only when read. */
      get decisions() {
        return decisions()
      },
    }
  }

  /**
   * Reports the last decision for the pod with this `namespace/name` key. Undefined if the decision
   * log has none.
   */
  decision(pod: string): DecisionReport | undefined {
    return this.#decisions.report(pod)
  }

  isRequeued(uid: string): boolean {
    return this.#queue.isRequeued(uid)
  }

  /**
   * Runs when this replica becomes the leader. As with upstream's `delayCacheUntilActive`, a
   * standby has no watches, so a new leader first syncs its informers.
   */
  *#lead(): Task<void> {
    this.#informers.start()
    yield* this.#informers.waitForCacheSync()
    yield* this.#scheduleForever()
  }

  /** Only a pod that names one of this scheduler's profiles enters its queue. */
  #profileOf({ spec }: Pod): ProfileRuntime {
    return this.#profiles.get(spec.schedulerName) as ProfileRuntime
  }

  #isGated(pod: Pod): boolean {
    const { preEnqueue } = this.#profileOf(pod).cycle.profile
    if (hasSchedulingGates(pod) && preEnqueue.includes('SchedulingGates')) return true
    if (!pod.spec.resourceClaims?.length) return false
    this.#devicesLoader ??= this.#env.spawn(this.#loadDevices())
    const { devices } = this.#cache
    return !devices || (preEnqueue.includes('DynamicResources') && !devices.hasClaims(pod))
  }

  *#loadDevices(): Task<void> {
    const { Devices } = yield* wait(this.#env.load(devicesModule))
    const onChange = () => {
      this.#wake({ type: 'Devices' })
      for (const pod of this.#queue.gatedPods()) this.#enqueue(pod)
    }
    const informers = new InformerSet(this.#env, this.#client)
    const devices = new Devices(this.#env, { client: this.#client, informers, onChange })
    informers.start()
    yield* informers.waitForCacheSync()
    this.#cache.devices = devices
    onChange()
  }

  /** A pod with claims may have been waiting for the current change. */
  #enqueue(pod: Pod): void {
    const uid = pod.metadata.uid ?? ''
    if (pod.spec.resourceClaims) this.#wakeCauses.set(uid, this.#env.causes.current)
    this.#queue.set(pod)
  }

  #watchPods(): void {
    this.#informers.for(PODS).store.addHandler({
      onAdd: (pod) => this.#onPodChanged(pod),
      onUpdate: (pod, old) => this.#onPodChanged(pod, old),
      onDelete: (pod) => this.#onPodDeleted(pod),
    })
  }

  #onPodChanged(pod: Pod, old?: Pod): void {
    const isTerminated = pod.status.phase === 'Succeeded' || pod.status.phase === 'Failed'
    if (pod.spec.nodeName) this.#onAssignedPodChanged(pod, old)
    else if (this.#profiles.has(pod.spec.schedulerName) && !isTerminated)
      this.#onPendingPodChanged(pod, old)
    else this.#stopScheduling(pod)
  }

  #onAssignedPodChanged(pod: Pod, old: Pod | undefined): void {
    const uid = pod.metadata.uid ?? ''
    const { phase } = pod.status
    if (!old?.spec.nodeName) this.#queue.delete(uid)
    this.#cache.setPod(pod)
    if (phase === 'Succeeded' || phase === 'Failed') {
      if (old?.status.phase !== phase) this.#wake({ type: 'AssignedPodDelete', pod })
    } else if (!old?.spec.nodeName) this.#wake({ type: 'AssignedPodAdd', pod })
    else if (!semanticEqual(pod.metadata.labels, old.metadata.labels)) {
      this.#wake({ type: 'AssignedPodLabels', pod })
    } else if (isScaledDown(pod, old)) this.#wake({ type: 'AssignedPodScaleDown', pod })
  }

  #onPendingPodChanged(pod: Pod, old: Pod | undefined): void {
    const uid = pod.metadata.uid ?? ''
    if (pod.metadata.deletionTimestamp) {
      this.#stopScheduling(pod)
      return
    }
    if (this.#cache.isAssumed(uid)) return
    const nominatedNode = pod.status.nominatedNodeName
    if (nominatedNode && this.#cache.nominations.nodeOf(uid) !== nominatedNode) {
      this.#cache.nominations.set(podInfo(pod), nominatedNode)
    } else if (!nominatedNode && old?.status.nominatedNodeName) this.#clearNomination(pod)
    this.#enqueue(pod)
    if (!old) return
    const changed =
      !semanticEqual(old.spec, pod.spec) || !semanticEqual(old.metadata.labels, pod.metadata.labels)
    if (!changed) return
    this.#wakeCauses.set(uid, this.#env.causes.current)
    this.#queue.wakeOne(uid)
  }

  /** Removes a pod that no longer needs scheduling from the queue, and clears its nomination. */
  #stopScheduling(pod: Pod): void {
    const uid = pod.metadata.uid ?? ''
    this.#queue.delete(uid)
    this.#wakeCauses.delete(uid)
    this.#clearNomination(pod)
  }

  /**
   * Clears a pod's nomination, and wakes the pods that may fit in the resources it had reserved.
   */
  #clearNomination(pod: Pod): void {
    const uid = pod.metadata.uid ?? ''
    if (this.#cache.nominations.nodeOf(uid) === undefined) return
    this.#cache.nominations.delete(uid)
    this.#wake({ type: 'AssignedPodDelete', pod })
  }

  #onPodDeleted(pod: Pod): void {
    const uid = pod.metadata.uid ?? ''
    this.#stopScheduling(pod)
    this.#decisions.delete(uid)
    if (this.#cache.removePod(uid)) this.#wake({ type: 'AssignedPodDelete', pod })
  }

  #watchNodes(): void {
    this.#informers.for(NODES).store.addHandler({
      onAdd: (node) => {
        this.#cache.setNode(node)
        this.#wake({ type: 'NodeAdd', node })
      },
      onUpdate: (node, old) => {
        this.#cache.setNode(node)
        for (const type of nodeChanges(node, old)) this.#wake({ type, node })
      },
      onDelete: (node) => this.#cache.removeNode(node.metadata.name),
    })
  }

  /**
   * Requeues the unschedulable pods that a change may help, according to the queueing hints of the
   * plugins that rejected them.
   */
  #wake(change: ClusterChange): void {
    this.#queue.wake((name, waiting) => {
      const plugin = this.#filterOf(waiting, name)
      if (!plugin?.events.includes(change.type)) return false
      const mayHelp = plugin.queueingHint?.(waiting, change, this.#cache) ?? true
      if (mayHelp) this.#wakeCauses.set(waiting.uid, this.#env.causes.current)
      return mayHelp
    })
  }

  /** Undefined if the pod's profile has disabled the filter. */
  #filterOf({ pod }: PodInfo, name: string): SchedulerPlugin | undefined {
    return this.#profileOf(pod).cycle.profile.filters.find((plugin) => plugin.name === name)
  }

  *#scheduleForever(): Task<void> {
    for (;;) {
      const pod = yield* wait(this.#queue.pop())
      this.#scheduleOne(pod)
    }
  }

  /**
   * The scheduler's `scheduleOne`: runs the scheduling cycle synchronously, assumes the pod on the
   * selected node, and binds it in a separate task.
   */
  #scheduleOne(pod: PodInfo): void {
    const { causes } = this.#env
    const wakeCause = this.#wakeCauses.get(pod.uid) ?? unknownCause
    this.#wakeCauses.delete(pod.uid)
    causes.current = mergeCauses(creationCause(causes, pod.pod), wakeCause)
    const { cycle, binder } = this.#profileOf(pod.pod)
    const { profile } = cycle
    const decision = cycle.decide(pod, this.#cache)
    if (decision.error) {
      causes.decide({ saw: `failed while ${decision.error}` })
      this.#queue.addFailed(pod.uid)
      this.#env.spawn(binder.reportError(pod.pod, decision.error))
      return
    }
    if (decision.node === undefined) {
      this.#explain(profile, explainFailure(decision))
      this.#handleSchedulingFailure(pod, decision)
      return
    }
    const at = this.#env.clock.monotonic()
    this.#decisions.add({ pod, profile, at, decision, message: undefined, victims: undefined })
    const nominatedNode = this.#cache.nominations.nodeOf(pod.uid)
    this.#explain(profile, explainPlacement(decision, nominatedNode))
    this.#cache.assume(pod, decision.node)
    if (nominatedNode !== undefined && nominatedNode !== decision.node) {
      this.#wake({ type: 'AssignedPodDelete', pod: pod.pod })
    }
    this.#env.spawn(this.#bind(pod, decision.node, this.#reserve(pod, decision.node)))
  }

  #explain({ name }: Profile, decision: Decision): void {
    const prefix = this.#profiles.size > 1 ? `used its profile ${name} and ` : ''
    this.#env.causes.decide(prefix ? { ...decision, saw: prefix + decision.saw } : decision)
  }

  /** Runs the Reserve plugins, and returns their PreBind steps. */
  #reserve(pod: PodInfo, name: string): PreBind[] {
    const steps: PreBind[] = []
    const volumes = this.#filterOf(pod, 'VolumeBinding') && this.#volumeBinder.reserve(pod, name)
    if (volumes) {
      const task = this.#volumeBinder.bind(volumes)
      steps.push({ plugin: 'VolumeBinding', subject: 'volumes', task })
    }
    const { devices, nodes } = this.#cache
    if (devices && pod.pod.spec.resourceClaims && this.#filterOf(pod, 'DynamicResources')) {
      const task = devices.reserve(pod.pod, nodes.get(name)?.node as Node)
      steps.push({ plugin: 'DynamicResources', subject: 'devices', task })
    }
    return steps
  }

  *#bind(pod: PodInfo, node: string, steps: readonly PreBind[]): Task<void> {
    const { binder } = this.#profileOf(pod.pod)
    let isReady = true
    // Every step must run, because it also ends its plugin's reservation.
    for (const step of steps) if (!(yield* binder.preBind(pod.pod, node, step))) isReady = false
    if (isReady && (yield* binder.bind(pod.pod, node))) return
    this.#cache.forget(pod.uid)
    // The queue has missed the updates that arrived while the pod was assumed.
    const latest = this.#informers.for(PODS).store.get(keyOf(pod.pod))
    if (latest?.metadata.uid === pod.uid && !latest.spec.nodeName)
      this.#onPodChanged(latest, latest)
    this.#queue.addFailed(pod.uid)
    this.#wake({ type: 'AssignedPodDelete', pod: pod.pod })
  }

  /**
   * Handles a pod that fits on no node: attempts preemption (upstream's PostFilter), moves the pod
   * to the unschedulable set, and reports the failure in a separate task.
   */
  #handleSchedulingFailure(pod: PodInfo, decision: SchedulingDecision): void {
    const { nominations } = this.#cache
    const { cycle } = this.#profileOf(pod.pod)
    const { preemption, message } = runPostFilter(pod, decision, { cluster: this.#cache, cycle })
    const victims = preemption?.victims
    const at = this.#env.clock.monotonic()
    const displaced = victims ? nominations.withLowerPriority(pod, victims.node) : []
    for (const { uid } of displaced) nominations.delete(uid)
    const nominated = nominatedNodeAfter(preemption)
    if (nominated) nominations.set(pod, nominated)
    else if (nominated === '') this.#clearNomination(pod.pod)
    const entry = { pod, profile: cycle.profile, at, decision, message, victims }
    this.#decisions.add(entry, nominations.nodeOf(pod.uid))
    this.#queue.addUnschedulable(pod.uid, rejectingPlugins(decision))
    if (victims) this.#queue.hold(pod.uid)
    this.#env.spawn(
      this.#reportFailure({
        pod: pod.pod,
        message,
        victims,
        displaced: displaced.map((other) => other.pod),
        nominated,
      }),
    )
  }

  *#reportFailure(failure: SchedulingFailure): Task<void> {
    yield* this.#profileOf(failure.pod).binder.handleFailure(failure)
    this.#queue.release(failure.pod.metadata.uid ?? '')
  }
}

/**
 * Returns a pod's new nominated node after preemption: a node name, '' to clear the nomination, or
 * undefined to leave it unchanged.
 */
function nominatedNodeAfter(preemption: Preemption | undefined): string | undefined {
  if (preemption?.victims) return preemption.victims.node
  return preemption?.outcome.type === 'impossible' ? '' : undefined
}

function rejectingPlugins({ podRejection, rejected }: SchedulingDecision): ReadonlySet<string> {
  const plugins = new Set<string>()
  if (podRejection) plugins.add(podRejection.plugin)
  for (const { plugin } of rejected.values()) plugins.add(plugin)
  return plugins
}

type NodeChange = Extract<ClusterChange, { readonly node: Node }>['type']

function nodeChanges(node: Node, old: Node): NodeChange[] {
  const changes: NodeChange[] = []
  if (!semanticEqual(node.status.allocatable, old.status.allocatable)) {
    changes.push('NodeAllocatable')
  }
  if (!semanticEqual(node.metadata.labels, old.metadata.labels)) changes.push('NodeLabel')
  if (!semanticEqual(node.spec.taints, old.spec.taints)) changes.push('NodeTaint')
  if (node.spec.unschedulable !== old.spec.unschedulable) changes.push('NodeUnschedulable')
  return changes
}
