import type { Node, Pod } from '../../../api/generated/core-v1'
import type { PodDisruptionBudget } from '../../../api/generated/policy-v1'
import { controllerOf } from '../../../api/object'
import { NODES, PODDISRUPTIONBUDGETS, PODS } from '../../../api/resources'
import { ApiClient } from '../../../client/api-client'
import { withCause } from '../../../client/decisions'
import { EventRecorder, type EventType } from '../../../client/event-recorder'
import { InformerSet } from '../../../client/informer'
import { componentElection, type LeaderElection } from '../../../client/leader-election'
import type { Reflector } from '../../../client/reflector'
import { systemAccount } from '../../../client/service-account'
import { unknownCause } from '../../../sim/causes'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { type Micros, minutes } from '../../../sim/time'
import type { InstanceGroup } from '../provider/api'
import { formatProviderError, ProviderClient } from '../provider/client'
import { reportUnsimulatedAnnotations } from '../unsimulated-annotations'
import type { ClusterSnapshot, ClusterSnapshotFactory } from './cluster-snapshot'
import { ClusterState, isUsable } from './cluster-state'
import { AutoscalerDecisions } from './decisions'
import { blockerOf, isSkippedByDrain } from './drainability'
import { bestOptions, type ScaleUpOption } from './expander'
import { type AutoscalerSettings, autoscalerAnnotations, defaultAutoscaler } from './options'
import { allocatedNodeOf, needsScaleUp } from './pod-filters'
import { nextRemovals } from './removals'
import { isBeingDeleted, isScaleDownDisabled, NodeRemoval } from './scale-down'
import { planScaleUp } from './scale-up'
import { type GroupStatus, StatusWriter, statusConfigMap } from './status-map'
import { templateNode } from './template'

export interface AutoscalerOptions {
  /** The `host:port` of the API server, or of the load balancer in front of it. */
  readonly server: string
  readonly snapshots: ClusterSnapshotFactory
  readonly settings?: Partial<AutoscalerSettings>
}

const name = 'cluster-autoscaler'
const backoffFirst: Micros = minutes(5)
const backoffMax: Micros = minutes(30)

/**
 * The cluster autoscaler, whose scan is upstream's `StaticAutoscaler.RunOnce`. It adds nodes for
 * unschedulable pods and removes nodes that stay unneeded. While it has nothing to do, it doesn't
 * call the provider.
 */
export function clusterAutoscaler(options: AutoscalerOptions): ProcessFactory {
  return (env) => new ClusterAutoscaler(env, options)
}

class ClusterAutoscaler implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #settings: AutoscalerSettings
  readonly #provider: ProviderClient
  readonly #recorder: EventRecorder
  readonly #informers: InformerSet
  readonly #pods: Reflector<Pod>
  readonly #nodes: Reflector<Node>
  readonly #budgets: Reflector<PodDisruptionBudget>
  readonly #newSnapshot: () => ClusterSnapshot
  readonly #state: ClusterState
  readonly #removal: NodeRemoval
  readonly #status: StatusWriter
  readonly #election: LeaderElection
  /** The time at which each node became unneeded, by node name. */
  readonly #unneeded = new Map<string, Micros>()
  readonly #decisions: AutoscalerDecisions
  readonly #removing = new Set<string>()
  /** The node that is being drained. Undefined if no node under removal had pods to evict. */
  #draining: string | undefined
  /**
   * The end of the cooldown after a scale-up or a failed node removal. No node is removed before
   * then.
   */
  #cooldownUntil: Micros = 0
  /** The backoff of each node group whose scale-up failed, by group name. */
  readonly #backoffs = new Map<string, Backoff>()
  /**
   * The node count at which every group is at its minimum size, as of the last `listGroups` call.
   * At or below this count no scale-down is possible.
   */
  #minNodeCount = 0
  /** Whether every instance had a Ready Node at the last scan, and still has. */
  #isSettled = false

  constructor(env: ProcessEnv, { server, snapshots, settings }: AutoscalerOptions) {
    this.#env = env
    this.#settings = { ...defaultAutoscaler, ...settings }
    this.#provider = new ProviderClient(env, name)
    const identity = systemAccount(name)
    const client = new ApiClient(env, { server, identity, userAgent: name, qps: 5, burst: 10 })
    this.#recorder = new EventRecorder(env, client, name)
    this.#informers = new InformerSet(env, client)
    this.#pods = this.#informers.for<Pod>(PODS).store
    this.#nodes = this.#informers.for<Node>(NODES).store
    this.#budgets = this.#informers.for<PodDisruptionBudget>(PODDISRUPTIONBUDGETS).store
    this.#newSnapshot = snapshots(this.#informers)
    this.#decisions = new AutoscalerDecisions(env, this.#pods, this.#nodes)
    this.#state = new ClusterState(this.#settings)
    const onNode = (node: Node) => this.#onNode(node.metadata.name, node)
    const onDelete = ({ metadata }: Node) => this.#onNode(metadata.name, undefined)
    this.#nodes.addHandler({ onAdd: onNode, onUpdate: onNode, onDelete })
    reportUnsimulatedAnnotations(this.#pods, this.#recorder, autoscalerAnnotations)
    reportUnsimulatedAnnotations(this.#nodes, this.#recorder, autoscalerAnnotations)
    this.#status = new StatusWriter(env, client)
    this.#removal = new NodeRemoval({
      env,
      client,
      provider: this.#provider,
      recorder: this.#recorder,
      pods: this.#pods,
    })
    const lead = () => void env.spawn(this.#lead())
    const candidate = client.as(identity, 'leader-election')
    const lostLine = 'F main.go:420] lost master'
    this.#election = componentElection(env, candidate, { name, lead, lostLine })
  }

  start(): void {
    this.#election.start()
  }

  inspect(): ReturnType<LeaderElection['inspect']> {
    return this.#election.inspect()
  }

  *#lead(): Task<void> {
    this.#informers.start()
    yield* this.#informers.waitForCacheSync()
    for (;;) {
      this.#env.causes.current = unknownCause
      yield* this.#scan()
      yield* wait(this.#env.clock.sleep(this.#settings.scanInterval, 'autoscaler.scan'))
    }
  }

  *#scan(): Task<void> {
    const { clock } = this.#env
    const now = clock.wall()
    const pending = [...this.#pods.values()].filter((pod) => needsScaleUp(pod, now))
    const mayShrink = this.#settings.scaleDownEnabled && this.#nodes.size > this.#minNodeCount
    if (pending.length === 0 && !mayShrink && this.#isSettled) return
    const listed = yield* this.#provider.call('listGroups', {})
    if (!listed.ok) return
    const groups = listed.value.map((group) => ({ ...group, ...this.#settings.bounds[group.name] }))
    this.#state.update(groups, clock.monotonic())
    yield* this.#removeUnregistered(groups)
    const { isHealthy } = this.#state
    if (!isHealthy) {
      this.#unneeded.clear()
      this.#recordStatusEvent('ClusterUnhealthy', 'Cluster is unhealthy', 'Warning')
    }
    const hasScaledUp = isHealthy && pending.length > 0 && (yield* this.#scaleUp(groups, pending))
    if (isHealthy && !hasScaledUp && this.#settings.scaleDownEnabled) yield* this.#scaleDown(groups)
    // A node group below its minimum size has zero removable nodes, not a negative number that
    // would cancel out those of other groups.
    const spareIn = ({ members, min }: InstanceGroup) => Math.max(0, members.length - min)
    const spare = groups.reduce((sum, group) => sum + spareIn(group), 0)
    this.#minNodeCount = this.#nodes.size - spare
    const statuses = groups.map((group) => this.#statusOf(group))
    this.#isSettled = statuses.every(({ members }) => members.every((one) => one === 'ready'))
    yield* this.#status.write(statuses, isHealthy)
  }

  #onNode(name: string, node: Node | undefined): void {
    this.#state.setNode(name, node, this.#env.clock.monotonic())
    if (!node || !isUsable(node)) this.#isSettled = false
  }

  /** Deletes the instances that have had no Node for too long, as far as their groups can shrink. */
  *#removeUnregistered(groups: readonly InstanceGroup[]): Task<void> {
    for (const group of groups) {
      const overdue = group.members.filter(
        (member) => this.#state.readinessOf(member) === 'longUnregistered',
      )
      for (const member of overdue.slice(0, Math.max(0, this.#spareOf(group)))) {
        const deleted = yield* this.#provider.call('deleteInstance', { name: member })
        if (!deleted.ok) continue
        this.#recordStatusEvent('DeleteUnregistered', `Removed unregistered node ${member}`)
      }
    }
  }

  #statusOf({ name, min, max, size, members: names }: InstanceGroup): GroupStatus {
    const members = names.map((member) => this.#state.readinessOf(member))
    const candidates = names.filter((member) => this.#unneeded.has(member)).length
    const isBackingOff = this.#isBackingOff(name)
    const isHealthy = this.#state.isGroupHealthy({ members: names })
    return { name, min, max, size, members, candidates, isBackingOff, isHealthy }
  }

  #isBackingOff(group: string): boolean {
    return this.#env.clock.monotonic() < (this.#backoffs.get(group)?.until ?? 0)
  }

  #backOff(group: string): void {
    const next = this.#backoffs.get(group)?.next ?? backoffFirst
    const until = this.#env.clock.monotonic() + next
    this.#backoffs.set(group, { until, next: Math.min(next * 2, backoffMax) })
  }

  /**
   * Builds a snapshot of the nodes and their pods, plus a template node for each upcoming instance.
   */
  #buildSnapshot(groups: readonly InstanceGroup[]): ScanSnapshot {
    const snapshot = this.#newSnapshot()
    const present: string[] = []
    for (const node of this.#nodes.values()) {
      if (isBeingDeleted(node)) continue
      snapshot.addNode(node)
      if (isUsable(node)) present.push(node.metadata.name)
    }
    const readyOf = ({ members }: InstanceGroup) =>
      members.flatMap((member) => this.#nodes.get(member) ?? []).filter(isUsable)
    // The template node of an empty group copies its DaemonSet pods from a node of another group.
    const someWorker = groups.flatMap(readyOf)[0]?.metadata.name
    let count = 0
    const addNode = (group: InstanceGroup, zone: string | undefined) => {
      const [sample] = readyOf(group)
      const sampleName = sample?.metadata.name ?? someWorker
      const daemons = [...this.#pods.values()].filter(
        (pod) => pod.spec.nodeName === sampleName && controllerOf(pod)?.kind === 'DaemonSet',
      )
      const node = `template-node-for-${group.name}-${++count}`
      snapshot.addNode(templateNode(group, sample, { name: node, zone }))
      for (const pod of daemons) {
        const uid = `${pod.metadata.uid}-${count}`
        snapshot.put({ ...pod, metadata: { ...pod.metadata, uid } }, node)
      }
      return node
    }
    for (const pod of this.#pods.values()) {
      const node = allocatedNodeOf(pod)
      if (node === undefined) continue
      // The pods that were evicted from an unready node stay terminating until it is deleted.
      const isStuck = pod.metadata.deletionTimestamp && this.#state.readinessOf(node) === 'unready'
      if (!isStuck) snapshot.put(pod, node)
    }
    for (const group of groups) {
      group.members.forEach((member, index) => {
        if (this.#state.readinessOf(member) !== 'upcoming') return
        present.push(addNode(group, group.memberZones[index]))
      })
    }
    return { snapshot, present, addNode }
  }

  /**
   * Computes what scaling up one group would do for the pending pods. A group that is unhealthy or
   * in backoff helps no pod.
   */
  #optionOf(
    groups: readonly InstanceGroup[],
    group: InstanceGroup,
    pods: readonly Pod[],
  ): ScaleUpOption {
    const { snapshot, present, addNode } = this.#buildSnapshot(groups)
    const room = Math.max(0, group.max - group.size)
    const request = { pods, present, room, zones: group.zones }
    const plan = planScaleUp(snapshot, request, (zone) => addNode(group, zone))
    const waste = snapshot.waste(plan.added)
    const isHealthy = this.#state.isGroupHealthy(group)
    if (isHealthy && !this.#isBackingOff(group.name)) return { group, plan, waste }
    const refused = new Map(plan.refused)
    for (const pod of plan.helped)
      refused.set(pod, [isHealthy ? inBackoff : 'not ready for scale-up'])
    return { group, plan: { count: 0, added: [], zones: [], helped: [], refused }, waste }
  }

  /**
   * Scales up the group that the expander picks. Returns true if the provider accepted the resize.
   */
  *#scaleUp(groups: readonly InstanceGroup[], pods: readonly Pod[]): Task<boolean> {
    const { clock, random } = this.#env
    const all = groups.map((group) => this.#optionOf(groups, group, pods))
    const best = bestOptions(
      this.#settings.expander,
      all.filter(({ plan }) => plan.count > 0),
    )
    const chosen = best.length > 1 ? best[random.below(best.length)] : best[0]
    if (!chosen) {
      for (const pod of pods) {
        this.#reportNoScaleUp(
          pod,
          all.flatMap(({ plan }) => plan.refused.get(pod) ?? []),
        )
      }
      return false
    }
    const { group, plan } = chosen
    const size = group.size + plan.count
    const change = `to ${size} instead of ${group.size} (max: ${group.max})`
    this.#recordStatusEvent('ScaledUpGroup', `Scale-up: setting group ${group.name} size ${change}`)
    this.#env.causes.current = this.#decisions.explainScaleUp(plan)
    const resize = { name: group.name, size, zones: plan.zones }
    const resized = yield* this.#provider.call('resizeGroup', resize)
    if (!resized.ok) {
      const reason = `Scale-up failed for group ${group.name}: ${formatProviderError(resized.error)}`
      this.#recordStatusEvent('FailedToScaleUpGroup', reason, 'Warning')
      this.#backOff(group.name)
      return false
    }
    this.#recordStatusEvent('ScaledUpGroup', `Scale-up: group ${group.name} size set ${change}`)
    const { unmet } = resized.value
    if (unmet) {
      const { count, code } = unmet
      const what = `Failed adding ${count} nodes to group ${group.name} due to ${code}`
      this.#recordStatusEvent(
        'ScaleUpFailed',
        `${what}; source errors: ${unmet.message}`,
        'Warning',
      )
      this.#backOff(group.name)
    } else this.#backoffs.delete(group.name)
    this.#cooldownUntil = clock.monotonic() + this.#settings.scaleDownDelayAfterAdd
    const text = `[{${group.name} ${group.size}->${size} (max: ${group.max})}]`
    for (const pod of plan.helped) {
      this.#recorder.event(pod, 'Normal', 'TriggeredScaleUp', `pod triggered scale-up: ${text}`)
    }
    return true
  }

  /**
   * Records a NotTriggerScaleUp event with the reasons of all groups. A pod with no reasons fits on
   * an existing or upcoming node, and gets no event.
   */
  #reportNoScaleUp(pod: Pod, reasons: readonly string[]): void {
    if (reasons.length === 0) return
    const counts = new Map<string, number>()
    for (const reason of reasons) counts.set(reason, (counts.get(reason) ?? 0) + 1)
    const text = [...counts].map(([reason, count]) => `${count} ${reason}`).join(', ')
    const message = `pod didn't trigger scale-up: ${text}`
    this.#recorder.event(pod, 'Normal', 'NotTriggerScaleUp', message)
  }

  #recordStatusEvent(reason: string, message: string, type: EventType = 'Normal'): void {
    const severity = type === 'Warning' ? 'W' : 'I'
    this.#env.note('program.output', `${severity} event_sink_logging_wrapper.go:48] ${message}`)
    this.#recorder.event(statusConfigMap, type, reason, message)
  }

  /**
   * Marks unneeded nodes and removes those that are due. One plan covers all groups, because their
   * evicted pods compete for the same free capacity.
   */
  *#scaleDown(groups: readonly InstanceGroup[]): Task<void> {
    const now = this.#env.clock.monotonic()
    const removable = this.#findRemovable(groups)
    const names = new Set(removable.map(({ node }) => node.metadata.name))
    for (const member of groups.flatMap(({ members }) => members)) {
      const node = this.#nodes.get(member)
      if (!node || this.#removing.has(member)) continue
      const isUnneeded = names.has(member)
      const cause = this.#decisions.explainNeed(member, isUnneeded)
      if (!isUnneeded) this.#unneeded.delete(member)
      else if (!this.#unneeded.has(member)) this.#unneeded.set(member, now)
      yield* withCause(this.#env.causes, cause, this.#removal.updateTaints(node, isUnneeded))
    }
    if (now < this.#cooldownUntil) return
    const due = removable.filter(({ node }) => {
      const since = this.#unneeded.get(node.metadata.name) ?? now
      return now - since >= this.#unneededTimeOf(node)
    })
    const spareOf = (group: InstanceGroup) => this.#spareOf(group)
    for (const removable of nextRemovals(due, spareOf, this.#draining !== undefined))
      this.#remove(removable)
  }

  /** How long a node must be unneeded before it is removed. */
  #unneededTimeOf(node: Node): Micros {
    const { scaleDownUnneededTime, scaleDownUnreadyTime } = this.#settings
    return isUsable(node) ? scaleDownUnneededTime : scaleDownUnreadyTime
  }

  /** The number of nodes that a group can still lose before it reaches its minimum size. */
  #spareOf({ members, min }: InstanceGroup): number {
    return members.filter((member) => !this.#removing.has(member)).length - min
  }

  #remove({ node, pods, utilization }: Removable): void {
    const { name: nodeName } = node.metadata
    if (pods.length === 0) {
      this.#recordStatusEvent('ScaleDownEmpty', `Scale-down: removing empty node "${nodeName}"`)
    } else {
      const names = pods.map(({ metadata }) => metadata.name).join()
      const what = `utilization: ${utilization}, pods to reschedule: ${names}`
      this.#recordStatusEvent('ScaleDown', `Scale-down: removing node ${nodeName}, ${what}`)
      this.#draining = nodeName
    }
    this.#removing.add(nodeName)
    const cause = this.#decisions.recordUnneededTime(node, this.#unneededTimeOf(node))
    this.#env
      .spawn(withCause(this.#env.causes, cause, this.#removal.remove(node)))
      .onDone((isRemoved) => {
        this.#removing.delete(nodeName)
        if (this.#draining === nodeName) this.#draining = undefined
        this.#unneeded.delete(nodeName)
        const { scaleDownDelayAfterFailure } = this.#settings
        if (!isRemoved)
          this.#cooldownUntil = this.#env.clock.monotonic() + scaleDownDelayAfterFailure
      })
  }

  /**
   * Finds underutilized nodes that can all be removed together, because their pods fit on the
   * remaining nodes.
   */
  #findRemovable(groups: readonly InstanceGroup[]): Removable[] {
    const shrinking = groups.filter((group) => group.members.length > group.min)
    if (shrinking.length === 0) return []
    const { snapshot, present } = this.#buildSnapshot([])
    const budgets = [...this.#budgets.values()]
    const context = { ...this.#settings, now: this.#env.clock.wall() }
    const found: Removable[] = []
    const removed = new Set<string>(this.#removing)
    const others = () => present.filter((other) => !removed.has(other))
    const movableOn = (name: string) =>
      [...this.#pods.values()].filter(
        (pod) => allocatedNodeOf(pod) === name && !isSkippedByDrain(pod),
      )
    // Reserve capacity first for the pods of nodes that are already being removed.
    for (const name of this.#removing) {
      for (const pod of movableOn(name)) tryMoveAll(snapshot, [pod], name, others())
    }
    const candidates = shrinking.flatMap((group) =>
      group.members.map((member) => ({ group, member })),
    )
    for (const { group, member } of candidates) {
      const node = this.#nodes.get(member)
      if (!node || isBeingDeleted(node) || removed.has(member)) continue
      if (isScaleDownDisabled(node) || this.#state.readinessOf(member) === 'upcoming') continue
      const utilization = snapshot.utilization(member)
      if (utilization > this.#settings.scaleDownUtilizationThreshold) continue
      const pods = movableOn(member)
      if (pods.some((pod) => blockerOf(pod, budgets, context))) continue
      removed.add(member)
      if (tryMoveAll(snapshot, pods, member, others()))
        found.push({ node, group, pods, utilization })
      else removed.delete(member)
    }
    return found
  }
}

interface Backoff {
  readonly until: Micros
  readonly next: Micros
}

interface ScanSnapshot {
  readonly snapshot: ClusterSnapshot
  /** The nodes that can take pods: those that are Ready or upcoming. */
  readonly present: readonly string[]
  /** Adds a template node of the group to the snapshot, and returns the node's name. */
  addNode(group: InstanceGroup, zone: string | undefined): string
}

interface Removable {
  readonly node: Node
  readonly group: InstanceGroup
  /** The pods that must be rescheduled if the node is removed. */
  readonly pods: readonly Pod[]
  readonly utilization: number
}

const inBackoff = 'in backoff after failed scale-up'

/**
 * Moves all the pods from one node to others in the snapshot. If any pod doesn't fit, restores the
 * snapshot and returns false.
 */
function tryMoveAll(
  snapshot: ClusterSnapshot,
  pods: readonly Pod[],
  from: string,
  to: readonly string[],
): boolean {
  const moved: Pod[] = []
  for (const pod of pods) {
    snapshot.take(pod)
    // Clear `nodeName`, as in the replacement pod that the controller would create.
    const { nodeName: _, ...spec } = pod.spec
    moved.push(pod)
    if ('node' in snapshot.place({ ...pod, spec }, to)) continue
    for (const back of moved) {
      snapshot.take(back)
      snapshot.put(back, from)
    }
    return false
  }
  return true
}
