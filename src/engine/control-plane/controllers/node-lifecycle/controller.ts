import type { Deadline } from '../../../api/deadline'
import type { Lease } from '../../../api/generated/coordination-v1'
import type { Node, Pod, Taint } from '../../../api/generated/core-v1'
import { isReady, readyCondition } from '../../../api/machinery/conditions'
import { LEASES, NODES, PODS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { explain, laterCause, withCause } from '../../../client/decisions'
import type { EventRecorder } from '../../../client/event-recorder'
import { hasTaint, swapTaints } from '../../../client/node-taints'
import type { Reflector } from '../../../client/reflector'
import { isNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import { unknownCause } from '../../../sim/causes'
import { type Future, type Task, wait } from '../../../sim/task'
import { type Micros, millis } from '../../../sim/time'
import type { Controller, ControllerContext } from '../context'
import { byNode, nodeIndex } from '../pod-index'
import { withPodCondition } from '../pod-state'
import {
  explainConditionTaints,
  explainReadiness,
  readinessCause,
  SilenceCauses,
} from './decisions'
import {
  conditionTaints,
  disruptionChange,
  evictionRate,
  type NodeHealth,
  notReadyTaint,
  observeHealth,
  unknownConditions,
  unreachableTaint,
  type ZoneCount,
  type ZoneState,
  zoneOf,
  zoneState,
} from './plan'
import { ZoneTainter } from './zone-tainter'

const taintWorkers = 8
const writeAttemptsMax = 5
const writeRetryDelay = millis(100)
const leaseNamespace = 'kube-node-lease'
const excludedLabel = 'node.kubernetes.io/exclude-disruption'
const byPressure = 'pressure'
const pressureIndex = ({ status }: Node) =>
  status?.conditions?.find((one) => one.status === 'True' && one.type.endsWith('Pressure'))
    ?.status ?? ''

/**
 * Monitors node heartbeats, and sets a node's conditions to Unknown when they stop. Keeps taints
 * consistent with conditions, and marks the pods of unready nodes as not ready. Upstream's
 * `monitorNodeHealth`.
 */
export const nodeLifecycleController: Controller = {
  name: 'node-lifecycle-controller',
  setup: (context) => {
    const monitor = new NodeLifecycleController(context)
    context.inspectors.heartbeatDeadline = (node) => monitor.heartbeatDeadline(node)
    context.inspectors.nodeDeadlines = (disconnected) => monitor.deadlines(disconnected)
    context.inspectors.nodesUnderPressure = () => monitor.nodesUnderPressure()
    return () => monitor.run()
  },
}

/**
 * The last observed state of a node for which the controller has recorded a RegisteredNode event.
 */
interface KnownNode {
  node: Node
  zone: string
}

interface Zone {
  state: ZoneState
  readonly tainter: ZoneTainter
}

class NodeLifecycleController {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #nodes: Reflector<Node>
  readonly #leases: Reflector<Lease>
  readonly #pods: Reflector<Pod>
  readonly #taintQueue: WorkQueue
  readonly #health = new Map<string, NodeHealth>()
  readonly #knownNodes = new Map<string, KnownNode>()
  readonly #zones = new Map<string, Zone>()
  /** Nodes with pods that could not be marked as not ready. The next pass retries them. */
  readonly #nodesToRetry = new Set<string>()
  readonly #silences: SilenceCauses
  /** When the latest pass over all nodes started. Undefined before the first. */
  #lastPassAt: Micros | undefined
  /** When the next pass starts. Undefined during a pass. */
  #nextPassAt: Micros | undefined

  constructor(context: ControllerContext) {
    this.#context = context
    this.#client = context.client('node-controller')
    this.#recorder = context.recorder(this.#client, 'node-controller')
    this.#taintQueue = new WorkQueue(context.env)
    this.#silences = new SilenceCauses(context.env)
    this.#nodes = context.informer(NODES).store
    this.#leases = context.informer(LEASES).store
    this.#pods = context.informer(PODS).store
    this.#pods.addIndex(byNode, nodeIndex)
    this.#nodes.addIndex(byPressure, pressureIndex)
    const enqueue = (node: Node) => this.#taintQueue.add(node.metadata.name)
    this.#nodes.addHandler({
      onAdd: enqueue,
      onUpdate: (node, old) => {
        if (node.spec !== old.spec || node.status !== old.status) enqueue(node)
      },
    })
    this.#pods.addHandler({
      onAdd: (pod) => this.#podBound(pod),
      onUpdate: (pod, old) => {
        if (pod.spec.nodeName !== old.spec.nodeName) this.#podBound(pod)
      },
    })
  }

  run(): void {
    const { env } = this.#context
    startWorkers(env, this.#taintQueue, taintWorkers, (name) => this.#syncTaints(name))
    env.spawn(this.#monitorLoop())
  }

  nodesUnderPressure(): readonly string[] {
    return this.#nodes.byIndex(byPressure, 'True').map(({ metadata }) => metadata.name)
  }

  *deadlines(disconnected: readonly string[]): Iterable<Deadline> {
    for (const name of new Set([...disconnected, ...this.#silences.nodes])) {
      const deadline = this.heartbeatDeadline(name)
      if (!deadline) continue
      // A silent node has resumed its heartbeats if the next pass is going to observe one.
      const hasResumed = deadline.since > this.#context.env.clock.monotonic()
      if (!hasResumed || disconnected.includes(name)) yield deadline
    }
    for (const { tainter } of this.#zones.values()) yield* tainter.deadlines()
  }

  /** The grace period starts at the pass that observes a heartbeat, and only a pass can end it. */
  heartbeatDeadline(name: string): Deadline | undefined {
    const node = this.#nodes.get(name)
    if (!node || !isReady(node) || this.#lastPassAt === undefined) return undefined
    const { nodeMonitorPeriod: period, nodeMonitorGracePeriod: grace } = this.#context.settings
    const nextPassAt = this.#nextPassAt ?? this.#context.env.clock.monotonic() + period
    const since = this.#healthAt(node, nextPassAt).probedAt
    const passes = Math.max(0, Math.ceil((since + grace - nextPassAt) / period))
    const at = since + grace <= this.#lastPassAt ? this.#lastPassAt : nextPassAt + passes * period
    return { type: 'nodeNotReady', machine: name, since, at }
  }

  *#monitorLoop(): Task<void> {
    const { env, settings } = this.#context
    for (;;) {
      env.causes.current = unknownCause
      this.#lastPassAt = env.clock.monotonic()
      this.#nextPassAt = undefined
      yield* this.#monitorNodeHealth()
      this.#nextPassAt = env.clock.monotonic() + settings.nodeMonitorPeriod
      yield* wait(env.clock.sleep(settings.nodeMonitorPeriod, 'node.monitor'))
    }
  }

  *#monitorNodeHealth(): Task<void> {
    const nodes = [...this.#nodes.values()]
    this.#syncKnownNodes(nodes)
    const counts = new Map<string, { ready: number; notReady: number }>()
    const checks: (Future<string | undefined> | undefined)[] = []
    for (const node of nodes) {
      checks.push(
        this.#isHealthy(node) ? undefined : this.#context.env.spawn(this.#updateNodeHealth(node)),
      )
    }
    for (let i = 0; i < nodes.length; i++) {
      const [node, future] = [nodes[i] as Node, checks[i]]
      const status = future ? yield* wait(future) : 'True'
      if (status === undefined || node.metadata.labels?.[excludedLabel] !== undefined) continue
      const zone = this.#knownNodes.get(node.metadata.name)?.zone ?? ''
      let count = counts.get(zone)
      if (!count) {
        count = { ready: 0, notReady: 0 }
        counts.set(zone, count)
      }
      if (status === 'True') count.ready++
      else count.notReady++
    }
    yield* this.#handleDisruption(counts)
  }

  #syncKnownNodes(nodes: readonly Node[]): void {
    for (const node of nodes) {
      const { name, uid } = node.metadata
      const known = this.#knownNodes.get(name)
      if (known?.node === node) continue
      const zone = zoneOf(node)
      this.#zoneNamed(zone)
      this.#knownNodes.set(name, { node, zone })
      if (known?.node.metadata.uid === uid) continue
      this.#recordNodeEvent(node, 'RegisteredNode', `Registered Node ${name} in Controller`)
    }
    if (this.#knownNodes.size === nodes.length) return
    const present = new Set(nodes.map(({ metadata }) => metadata.name))
    for (const [name, { node }] of this.#knownNodes) {
      if (present.has(name)) continue
      this.#recordNodeEvent(node, 'RemovingNode', `Removing Node ${name} from Controller`)
      this.#knownNodes.delete(name)
      this.#health.delete(name)
      this.#silences.forget(name)
      this.#nodesToRetry.delete(name)
    }
  }

  #recordNodeEvent(node: Node, reason: string, text: string): void {
    const { name } = node.metadata
    this.#recorder.event(subjectOf(node), 'Normal', reason, `Node ${name} event: ${text}`)
  }

  #zoneNamed(name: string): Zone {
    let zone = this.#zones.get(name)
    if (!zone) {
      const { env, settings } = this.#context
      const taint = (node: string) => env.spawn(this.#taintNoExecute(node))
      const tainter = new ZoneTainter(env.clock, settings.nodeEvictionRate, taint)
      zone = { state: 'Initial', tainter }
      this.#zones.set(name, zone)
    }
    return zone
  }

  /**
   * The fast path for nearly all nodes: true if the node is Ready, has a recent heartbeat, and has
   * no NoExecute taint to remove or pods to retry. Also cancels a pending taint for such a node.
   */
  #isHealthy(node: Node): boolean {
    if (readyCondition(node)?.status !== 'True' || this.#isHeartbeatOverdue(node)) return false
    const { name } = node.metadata
    if (
      this.#nodesToRetry.has(name) ||
      hasTaint(node, notReadyTaint) ||
      hasTaint(node, unreachableTaint)
    )
      return false
    this.#zoneNamed(this.#knownNodes.get(name)?.zone ?? '').tainter.remove(name)
    return true
  }

  /**
   * Sets the node's conditions to Unknown if its heartbeats have stopped, and acts on its Ready
   * status. Returns that status, or undefined if the node has no Ready condition. Upstream's
   * `tryUpdateNodeHealth`.
   */
  *#updateNodeHealth(listed: Node): Task<string | undefined> {
    let node = listed
    const { name } = node.metadata
    for (let attempt = 1; ; attempt++) {
      const observed = readyCondition(node)
      const conditions = this.#isHeartbeatOverdue(node)
        ? unknownConditions(node, this.#context.now())
        : undefined
      if (!conditions) {
        yield* this.#handleReadyStatus(node, observed?.status ?? 'Unknown', observed?.status)
        return observed?.status
      }
      if (attempt === 1) {
        const health = this.#health.get(name) as NodeHealth
        this.#context.env.causes.current = this.#silences.recordTimeout(node, health)
      }
      const status = { ...node.status, conditions }
      const written = yield* this.#client.updateStatus(NODES, { ...node, status })
      if (written.ok) {
        yield* this.#handleReadyStatus(written.value, observed?.status ?? 'Unknown', 'Unknown')
        return 'Unknown'
      }
      if (isNotFound(written.error) || attempt === writeAttemptsMax) return observed?.status
      yield* wait(this.#context.env.clock.sleep(writeRetryDelay, 'node.retry'))
      const fresh = yield* this.#client.get(NODES, { name })
      if (!fresh.ok) return observed?.status
      node = fresh.value
    }
  }

  /** Returns the health that a pass at `now` records for a node, given the present caches. */
  #healthAt(node: Node, now: Micros): NodeHealth {
    const { name } = node.metadata
    const renewTime = this.#leases.get(`${leaseNamespace}/${name}`)?.spec.renewTime
    const clocks = { now, wall: this.#context.wall() }
    return observeHealth(this.#health.get(name), node, renewTime, clocks)
  }

  #isHeartbeatOverdue(node: Node): boolean {
    const { env, settings } = this.#context
    const { name } = node.metadata
    const now = env.clock.monotonic()
    const health = this.#healthAt(node, now)
    this.#health.set(name, health)
    this.#silences.observe(name, health, now)
    const grace = readyCondition(node)
      ? settings.nodeMonitorGracePeriod
      : settings.nodeStartupGracePeriod
    // Use `>=` because a health check takes no virtual time, and can land exactly on the end of the
    // grace period. In a real cluster, timer drift would put that check just after it.
    return now >= health.probedAt + grace
  }

  /**
   * Updates a node's taints and pods, given its Ready status before (`observed`) and after
   * (`current`) the health check.
   */
  *#handleReadyStatus(node: Node, observed: string, current: string | undefined): Task<void> {
    if (current === undefined) return
    const { name } = node.metadata
    const { causes } = this.#context.env
    causes.current = explainReadiness(causes, node)
    yield* this.#markForEviction(node, current)
    const becameNotReady = current !== 'True' && observed === 'True'
    if (becameNotReady) {
      const text = `Node ${name} status is now: NodeNotReady`
      this.#recorder.event(subjectOf(node), 'Normal', 'NodeNotReady', text)
    }
    if (!becameNotReady && !(this.#nodesToRetry.has(name) && observed !== 'True')) {
      if (observed === 'True') this.#nodesToRetry.delete(name)
      return
    }
    const marked = yield* this.#markPodsNotReady(this.#pods.byIndex(byNode, name))
    if (marked) this.#nodesToRetry.delete(name)
    else this.#nodesToRetry.add(name)
  }

  *#markForEviction(node: Node, ready: string): Task<void> {
    if (ready === 'True') {
      yield* this.#markReachable(node)
      return
    }
    const [desired, other] =
      ready === 'False' ? [notReadyTaint, unreachableTaint] : [unreachableTaint, notReadyTaint]
    if (hasTaint(node, other)) yield* this.#swapTaint(node, desired, other)
    else if (!hasTaint(node, desired)) {
      this.#zoneNamed(zoneOf(node)).tainter.add(node.metadata.name)
    }
  }

  *#markReachable(node: Node): Task<void> {
    this.#zoneNamed(zoneOf(node)).tainter.remove(node.metadata.name)
    if (!hasTaint(node, notReadyTaint) && !hasTaint(node, unreachableTaint)) return
    yield* swapTaints(this.#client, node, { remove: [notReadyTaint, unreachableTaint] })
  }

  *#swapTaint(node: Node, add: Taint, remove: Taint): Task<boolean> {
    const timestamped = { ...add, timeAdded: this.#context.now() }
    const change = { add: [timestamped], remove: [remove] }
    return (yield* swapTaints(this.#client, node, change)) === undefined
  }

  *#taintNoExecute(name: string): Task<boolean> {
    const node = this.#nodes.get(name)
    const ready = node && readyCondition(node)
    if (!node || !ready || ready.status === 'True') return true
    const { causes } = this.#context.env
    causes.current = explainReadiness(causes, node)
    return ready.status === 'False'
      ? yield* this.#swapTaint(node, notReadyTaint, unreachableTaint)
      : yield* this.#swapTaint(node, unreachableTaint, notReadyTaint)
  }

  *#syncTaints(name: string): Task<SyncResult> {
    const node = this.#nodes.get(name)
    if (!node) return synced
    const { add, remove } = conditionTaints(node, this.#context.now())
    if (add.length === 0 && remove.length === 0) return synced
    const { causes } = this.#context.env
    causes.current = explainConditionTaints(causes, node)
    const error = yield* swapTaints(this.#client, node, { add, remove })
    return error ? { ok: false, error } : synced
  }

  #podBound(pod: Pod): void {
    const node = this.#nodes.get(pod.spec.nodeName ?? '')
    const ready = node && readyCondition(node)
    if (!ready || ready.status === 'True' || !this.#health.has(node.metadata.name)) return
    const { name } = node.metadata
    const { env } = this.#context
    const cause = explainReadiness(env.causes, node)
    env.spawn(withCause(env.causes, cause, this.#markPodsNotReady([pod]))).onDone((marked) => {
      if (!marked) this.#nodesToRetry.add(name)
    })
  }

  /**
   * Sets Ready=False on the pods of a node that is not ready. Returns false if any update must be
   * retried.
   */
  *#markPodsNotReady(pods: readonly Pod[]): Task<boolean> {
    let areAllMarked = true
    for (const pod of pods) {
      const ready = readyCondition(pod)
      if (!ready || ready.status === 'False') continue
      const { generation } = pod.metadata
      const conditions = withPodCondition(pod.status.conditions, {
        ...ready,
        ...(generation && { observedGeneration: generation }),
        status: 'False',
        lastTransitionTime: this.#context.now(),
      })
      const status = { ...pod.status, conditions }
      const written = yield* this.#client.updateStatus(PODS, { ...pod, status })
      if (written.ok) this.#recorder.event(pod, 'Warning', 'NodeNotReady', 'Node is not ready')
      else if (!isNotFound(written.error)) areAllMarked = false
    }
    return areAllMarked
  }

  *#handleDisruption(counts: ReadonlyMap<string, ZoneCount>): Task<void> {
    const { settings, env } = this.#context
    const after = new Map<string, ZoneState>()
    for (const [name, count] of counts) {
      after.set(name, zoneState(count, settings.unhealthyZoneThreshold))
    }
    const before = [...after.keys()].map((name) => this.#zoneNamed(name).state)
    const change = disruptionChange(before, [...after.values()])
    if (change === 'stop') env.note('node.disruption', 'no node is ready: evictions stop')
    // Every pass of a full disruption removes the taints, because one may have been in flight before.
    if (change === 'stop' || change === 'none') {
      for (const [name] of after) {
        const zone = this.#zoneNamed(name)
        zone.state = 'FullDisruption'
        zone.tainter.setRate(0)
      }
      const saw = 'saw that no node was ready, which stops all evictions'
      let latest = unknownCause
      for (const node of this.#nodes.values()) {
        latest = laterCause(latest, readinessCause(env.causes, node))
      }
      env.causes.current = explain(saw, latest)
      for (const node of [...this.#nodes.values()]) yield* this.#markReachable(node)
      return
    }
    if (change === 'resume') {
      env.note('node.disruption', 'a node is ready again: evictions resume')
      const now = env.clock.monotonic()
      for (const [name, health] of this.#health)
        this.#health.set(name, { ...health, probedAt: now })
    }
    const rates = {
      normal: settings.nodeEvictionRate,
      secondary: settings.secondaryNodeEvictionRate,
      largeZone: settings.largeClusterSizeThreshold,
    }
    for (const [name, state] of after) {
      const zone = this.#zoneNamed(name)
      if (change === 'zones' && zone.state === state) continue
      zone.state = state
      zone.tainter.setRate(evictionRate(state, counts.get(name) as ZoneCount, rates))
    }
  }
}

function subjectOf(node: Node) {
  const { name, uid } = node.metadata
  return { apiVersion: 'v1', kind: 'Node', metadata: { name, uid } }
}
