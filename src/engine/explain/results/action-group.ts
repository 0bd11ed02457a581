// Actions that overlap and so share a result: what they asked for, touched and caused.
import type { Pod } from '../../api/generated/core-v1'
import { controllerOf, type KubeObject, keyOf } from '../../api/object'
import { isPodActive } from '../../api/workloads/pod-phase'
import { writeOf } from '../../client/causes'
import type { DecisionRule, RuleOf } from '../../client/rules'
import { appAlarms, isAlarm, machineOf, originOf } from '../../lab/diagnosis/alarms'
import { type Diagnosis, type Entry, entryOf, objectId } from '../../lab/diagnosis/diagnosis'
import type { Effect } from '../../lab/explanations/effect'
import type { HelmRevision } from '../../lab/inspections/helm-release'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { Action } from '../../sim/actions'
import type { CauseStep } from '../../sim/causes'
import { type Micros, seconds } from '../../sim/time'
import type { Visit } from '../captions/cluster-facts'
import type { IndexedObjects } from '../diagnosis/object-store'
import { EffectList } from '../effects/effect-list'
import { typeOf } from '../references/object-type'
import type { Undoing } from '../statements/action-kinds'
import type { StatementSubject } from '../statements/kind'
import { type MutationItem, mutationOf } from '../stories/admission-items'
import { type ActionChange, entryId, mergeChanges, type Verb } from './changes'
import { Incident, isHarm } from './incident'
import type { Outcome } from './outcome'
import { ActionPhases } from './phases'
import { PodChurn } from './pod-churn'
import { VisitTally } from './visit-tally'

/** A controller's write that has undone one of the user's. */
export interface Reversal {
  /** The user's write. */
  readonly input: CauseStep
  /** The object before that write, or after it if the write created the object. */
  readonly object: KubeObject
  readonly actor: string
  readonly undoing: Undoing
}

/** A result needs this long without a problem, because a crashing container is briefly ready. */
const settleTime = seconds(1.5)
/** A result or a loss stays this long before something else takes its place. */
export const readingTime = seconds(8)
/** Helm goes on within this time after a hook. */
const hookPauseMax = seconds(6)
/** A later problem, or a later failed visit, is no longer part of the result. */
const aftermathMax = seconds(30)

/**
 * - `working`: something that it has touched is `waiting`.
 * - `settling`: nothing waits, but it is too early to be sure.
 * - `settled`: it has its result. A new problem or a repair can reopen it.
 */
export type GroupState = 'working' | 'settling' | 'settled'

/** The cluster at one of the instants at which results look at it. */
export interface Assessment {
  readonly diagnosis: Diagnosis
  /** Undefined for a run's first assessment. */
  readonly previous: Diagnosis | undefined
  readonly objects: IndexedObjects
  /** The time of the latest change in the cluster. */
  readonly changedAt: Micros
}

/** What a new group has from before its first input. */
export interface GroupOrigin {
  /** Undefined for a run's first group. */
  readonly diagnosis: Diagnosis | undefined
  /** The group whose healing it goes on with. Undefined if it has only its own facts. */
  readonly healing?: ActionGroup | undefined
  /** The ids of the entries with which earlier actions aren't done. */
  readonly unfinished?: Set<string>
  /** Whether a fault that isn't its own is still healing. */
  readonly isBesideFault?: boolean
  readonly hadFailures?: boolean
}

/** A group can also have no action, as when a kubelet evicts a pod. Only its own methods change it. */
export class ActionGroup {
  readonly from: Micros
  /** By the id that the object's entry has, or would have. */
  readonly changes = new Map<string, ActionChange>()
  /** How controllers have undone those changes, by the same ids. */
  readonly reversals = new Map<string, Reversal>()
  readonly effects = new EffectList()
  /** The ids of the entries that weren't `ok` at some time, and not because of an earlier action. */
  readonly touched = new Set<string>()
  /** The machines that have booted. */
  readonly booted = new Set<string>()
  /** The pods that were written while it was open, by their keys. */
  readonly pods = new Map<string, Pod>()
  /** Those that ended while it was open. */
  readonly visits = new VisitTally()
  laterVisits = new VisitTally()
  /** The tally that has the latest visit. Undefined unless that has failed. */
  failingVisits: VisitTally | undefined
  /** Whether a visit has failed that neither `visits` nor the incident has counted. */
  hasUncountedFailure = false
  /** The diagnosis before it. Undefined for a run's first group. */
  readonly earlier: Diagnosis | undefined
  /** Whether visits were failing when it began. */
  readonly hadEarlierFailures: boolean
  readonly phases: ActionPhases
  readonly churn: PodChurn
  state: GroupState = 'settling'
  /** Its latest input. */
  step: CauseStep
  /** Its latest lab command. Undefined if it has none. */
  command: CauseStep | undefined
  /** The first effect of its latest command in a pod or on a machine. Undefined if it has none. */
  shellChange: CauseStep | undefined
  /** The revision that Helm began to write, with its first status. Undefined without Helm. */
  release: HelmRevision | undefined
  incident: Incident | undefined
  /** When the last of its problems ended, unless it has one. */
  to: Micros
  /** As of the latest assessment. */
  problems: readonly Entry[] = []
  /** Undefined while there is an obstacle, and from an input until the next assessment. */
  outcome: Outcome | undefined
  /** Whether etcd's data was replaced, as by a snapshot. */
  isRestored = false
  /** How many Jobs its CronJobs have started. */
  scheduledCount = 0
  /** When it last settled. */
  settledAt: Micros = 0
  /** The latest rule of each kind and workload that a component has followed. */
  readonly rules = new Map<string, DecisionRule>()
  /** The first change that admission made to a new object. Undefined if it made none. */
  mutation: MutationItem | undefined
  readonly actions: Set<Action>
  readonly unfinished: Set<string>
  readonly isBesideFault: boolean
  #isHelmRunning = false
  /** Whether the app has a cause of failures that no healing ends. */
  #hasAlarm = false
  /** The pods that the user has deleted or killed since the latest assessment. */
  readonly hitPods: Pod[] = []

  constructor(step: CauseStep, { diagnosis, healing, unfinished, ...origin }: GroupOrigin) {
    this.from = this.to = step.time
    this.step = step
    this.earlier = diagnosis
    this.unfinished = unfinished ?? new Set()
    this.isBesideFault = origin.isBesideFault ?? false
    this.hadEarlierFailures = origin.hadFailures ?? false
    this.incident = healing?.incident
    this.hasUncountedFailure = healing?.hasUncountedFailure ?? false
    this.phases = healing?.phases ?? new ActionPhases()
    this.churn = new PodChurn()
    this.actions = new Set(healing?.actions)
  }

  get isOpen(): boolean {
    return this.state !== 'settled'
  }

  /** Whether a fault's harm goes on, or hasn't been assessed yet. */
  get isHealing(): boolean {
    return this.incident?.isOver === false
  }

  /** The pods with a controller that the user has deleted. */
  get deletedReplicas(): readonly Pod[] {
    return this.changesBy('deleted').flatMap(({ object }) =>
      isReplica(object) ? (object as Pod) : [],
    )
  }

  /** Whether it has written an entry's object, or the entry had a problem because of it. */
  isAbout(id: string): boolean {
    return this.changes.has(id) || this.touched.has(id) || this.incident?.hit.has(id) === true
  }

  has(action: Action | undefined): boolean {
    return action !== undefined && this.actions.has(action)
  }

  changesBy(...verbs: readonly Verb[]): readonly ActionChange[] {
    return [...this.changes.values()].filter(({ verb }) => verbs.includes(verb))
  }

  /** Undefined if no component has followed such a rule for the workload. */
  ruleOf<Kind extends DecisionRule['kind']>(
    kind: Kind,
    workload: StatementSubject,
  ): RuleOf<Kind> | undefined {
    return this.rules.get(`${kind} ${objectId(workload)}`) as RuleOf<Kind> | undefined
  }

  /** Undefined unless the scheduler has left out nodes for a pod's constraints. */
  get constraint(): DecisionRule | undefined {
    return this.rules.get('constraint')
  }

  /** Undefined unless a controller has removed a finished Job of the group's. */
  get cleanup(): DecisionRule | undefined {
    return [...this.rules.values()].find(isCleanup)
  }

  /** Notes what a component decided. Once settled, it follows only the workloads that it wrote. */
  addDecision(step: CauseStep): void {
    const { decision, verb, object } = step
    if (verb === 'schedule' && object && this.changes.has(objectId(object))) this.scheduledCount++
    if (isSystemNamespace(object?.namespace)) return
    const isOwn = this.isOpen && (this.has(step.action) || this.unfinished.size === 0)
    if (verb === 'create' && isOwn)
      this.mutation ??= mutationOf(writeOf(step)?.trace?.admission ?? [])
    const rule = decision?.rule as DecisionRule | undefined
    if (!rule) return
    const id = 'workload' in rule && objectId(rule.workload)
    if (id && isCleanup(rule) ? this.changes.has(id) : isOwn)
      this.rules.set(id ? `${rule.kind} ${id}` : rule.kind, rule)
  }

  /** Whether new problems at `time` follow from a settled group. */
  isAftermath(problems: readonly Entry[], time: Micros): boolean {
    if (this.obstaclesAmong(this.problems).length > 0) return true
    // Once a deleted pod has been replaced, its workload's next problem has another cause.
    if (this.hasHealedPods && this.deletedReplicas[0]) return false
    return time < this.to + aftermathMax && !problems.some(isScheduled)
  }

  get hasHealedPods(): boolean {
    return this.incident?.isOver === true && !this.command && this.hitPods.length === 0
  }

  addInput(step: CauseStep): void {
    if (
      step.actor === 'user' &&
      !this.has(step.action) &&
      step.time > this.churn.lostAt + readingTime
    )
      this.churn.forgetStatedLosses()
    if (step.action) this.actions.add(step.action)
    if (!this.isOpen) this.reopen([])
    this.step = step
    this.outcome = undefined
  }

  /** `pod` is the one that the command has hit, if any. */
  addCommand(step: CauseStep, pod: Pod | undefined): void {
    this.command = step
    if (pod) this.hitPods.push(pod)
  }

  addRevision(revision: HelmRevision): void {
    this.#isHelmRunning = revision.status.startsWith('pending-')
    if (this.#isHelmRunning) this.release = revision
  }

  addChange(change: ActionChange): void {
    const { object, before, verb } = change
    const id = entryId(object)
    this.changes.set(id, mergeChanges(this.changes.get(id), change))
    if (change.step.actor === 'user') this.reversals.delete(id)
    // Percentages come to other numbers of pods now.
    if (change.wasResized) this.rules.delete(`rollingLimits ${id}`)
    const isDrained =
      this.changes.get(`node/${(object as Pod).spec?.nodeName}`)?.verb === 'cordoned'
    if (verb === 'deleted' && isReplica(object) && !isDrained) this.hitPods.push(before as Pod)
    this.incident?.noteChange(change)
  }

  /** A controller can need several writes to undo a change, and the first says the most. */
  addReversal(reversal: Reversal): void {
    const id = entryId(reversal.object)
    if (!this.reversals.has(id)) this.reversals.set(id, reversal)
  }

  /** Leaves an object that a later action has written to that action's result. */
  cede(id: string): void {
    this.changes.delete(id)
    if (!this.isAbout(id)) this.unfinished.add(id)
  }

  /** Follows a write of any actor. */
  noteVersion(object: KubeObject, writtenAt: Micros, isGone: boolean): void {
    if (typeOf(object) === 'Pod' && this.isOpen) this.pods.set(keyOf(object), object as Pod)
    const known = this.changes.get(entryId(object))
    if (known && known.object.metadata.uid === object.metadata.uid)
      Object.assign(known, { object, writtenAt, isGone })
  }

  addVisit(visit: Visit): void {
    const own = this.isOpen ? this.visits : this.laterVisits
    own.add(visit)
    this.failingVisits = visit.failure && own
    const { incident } = this
    if (visit.failure && !this.isOpen && incident?.isOver !== false) this.hasUncountedFailure = true
    if (incident && incident.visits !== own && (this.isOpen || !incident.isOver))
      incident.visits.add(visit)
  }

  /** Drops an effect that would also have happened without the group. `pod` is the one that was written. */
  addEffect(effect: Effect, action: Action | undefined, pod?: Pod): void {
    const ids = effect.workloads.map(objectId)
    if (this.has(action)) for (const id of ids) this.unfinished.delete(id)
    else if (isRoutine(effect, this.earlier) || ids.some((id) => this.#isAnothers(id))) return
    this.effects.add(effect)
    if (pod && (effect.type === 'added' || effect.type === 'ended')) this.churn.addPod(pod, effect)
  }

  #isAnothers(id: string | undefined): boolean {
    return id !== undefined && this.unfinished.has(id) && !this.changes.has(id)
  }

  reopen(problems: readonly Entry[]): void {
    this.state = 'settling'
    this.laterVisits = new VisitTally()
    this.#touch(problems)
  }

  /** Records what an assessment has found. `conclude` must follow. */
  update({ diagnosis, previous, objects, changedAt }: Assessment): void {
    if (this.obstaclesAmong(this.problems).some(({ type }) => type !== 'autoscaler'))
      this.to = changedAt
    this.problems = this.problemsIn(diagnosis)
    this.#touch(this.problems)
    this.#hasAlarm = appAlarms(diagnosis.entries).length > 0
    // A deleted or killed pod is a fault too, although its workload then waits as after any change.
    const hit = this.hitPods
      .splice(0)
      .filter(isPodActive)
      .map((pod) => objects.controllerOf(pod) ?? pod)
      .map((owner) => entryId(objects.controllerOf(owner) ?? owner))
      .filter((id) => entryOf(diagnosis, id))
    for (const id of this.unfinished)
      if (entryOf(diagnosis, id)?.state === 'ok' && entryOf(previous, id)?.state === 'ok')
        this.unfinished.delete(id)
    if (hit.length > 0 || (this.problems.some(isHarm) && !this.isBesideFault)) {
      this.incident ??= new Incident((this.command ?? this.step).time, this.visits)
      for (const id of hit) this.incident.hit.add(id)
    }
    if (this.isOpen || !this.incident?.isOver) this.incident?.update(diagnosis, previous, changedAt)
  }

  /** Moves an open group to its next state. `oldestVisit` is when the oldest unfinished one began. */
  conclude(outcome: Outcome | undefined, now: Micros, oldestVisit: Micros): void {
    this.outcome = outcome
    if (this.state === 'settled') return
    if (this.problems.some(({ wait }) => wait)) this.state = 'working'
    else this.state = this.#hasSettled(now, oldestVisit) ? 'settled' : 'settling'
    this.settledAt = now
  }

  #hasSettled(now: Micros, oldestVisit: Micros): boolean {
    const { step, to, outcome, incident } = this
    const pause = this.#isHelmRunning && !step.action?.hasEnded ? hookPauseMax : settleTime
    if (!outcome) return now >= step.time + pause
    const end = Math.max(step.time, to)
    if (outcome.isPending || now < end + pause) return false
    if (now > end + aftermathMax) return true
    // "Healed" comes only when the picture is green.
    const isRed = !this.#hasAlarm && incident?.isOver && incident.visits.hasRecentFailure(now)
    return !isRed && oldestVisit > end + settleTime
  }

  /** Returns the entries that aren't `ok`, without those that have nothing to do with the group. */
  problemsIn({ entries }: Diagnosis): readonly Entry[] {
    return entries.filter((entry) => entry.state !== 'ok' && this.#concerns(entry))
  }

  #concerns(entry: Entry): boolean {
    if (isRelieved(entry) || entry.type === 'port-forward') return false
    const { id, type, state, object, cause } = entry
    const isOwn = this.changes.has(id) || this.touched.has(id)
    const isEarlier =
      this.#isAnothers(id) || this.#isAnothers(entry.via) || (this.isBesideFault && isHarm(entry))
    if (!isOwn && isEarlier && !this.#hasHit(entry)) return false
    // Jobs start pods and autoscalers measure all the time, so only their first wait counts.
    const isPeriodic = type === 'autoscaler' || object?.kind.endsWith('Job')
    if (isPeriodic && !isAlarm(entry)) return this.isOpen ? isOwn : cause?.type === 'rescaling'
    if (isOwn || type === 'control-plane' || (this.command && isHarm(entry))) return true
    const before = entryOf(this.earlier, id)
    if (state !== 'stuck' || before?.state !== 'stuck') return true
    return type === 'machine'
      ? before.cause?.type !== cause?.type
      : originOf(before) !== originOf(entry)
  }

  /** Whether its own fault has harmed an entry with which an earlier action wasn't done. */
  #hasHit(entry: Entry): boolean {
    if (!(this.command ?? this.shellChange) || this.isBesideFault) return false
    const isNew = entryOf(this.earlier, entry.id)?.cause?.type !== entry.cause?.type
    return isNew && (isHarm(entry) || entry.type === 'machine')
  }

  /**
   * Returns the problems that keep the group from having an outcome. A machine may stay off, and a
   * mistake in an object without pods, such as a Service, holds up no pod.
   */
  obstaclesAmong(problems: readonly Entry[]): readonly Entry[] {
    const isAside = ({ type, object, counts, source }: Entry) =>
      type === 'machine' ||
      (object && !counts && source?.type === 'object' && this.incident?.isOver !== false)
    return problems.filter(
      (one) => one.state === 'waiting' || !(isAside(one) || this.isPreempted(one)),
    )
  }

  /** Whether an effect is another round of one of the group's problems, as in a crash loop. */
  isRepeatedBy({ workloads }: Effect): boolean {
    return workloads.map(objectId).some((one) => this.problems.some(({ id }) => id === one))
  }

  /** Whether an entry's workload had to make room for another of the group. */
  isPreempted({ id, via }: Entry): boolean {
    const victims = this.effects.of('ended', 'preempted').flatMap(({ workloads }) => workloads)
    return victims
      .map(objectId)
      .some((one) => (one === id || one === via) && !this.changes.has(one))
  }

  /** Returns the entries that were stuck before the group, or had a problem during it, and are `ok`. */
  restoredIn({ entries }: Diagnosis): readonly Entry[] {
    return entries.filter(
      ({ id, state }) =>
        state === 'ok' && (this.touched.has(id) || entryOf(this.earlier, id)?.state === 'stuck'),
    )
  }

  #touch(problems: readonly Entry[]): void {
    for (const entry of problems) {
      this.touched.add(entry.id)
      this.unfinished.delete(entry.id)
      if (entry.cause?.type === 'booting' && !entry.object) this.booted.add(machineOf(entry))
      // Resuming a paused rollout leaves the template as it is.
      const change = this.changes.get(entry.id)
      if (change?.verb === 'changed' && entry.counts?.old !== undefined) change.verb = 'updated'
    }
  }
}

/** Whether a kubelet has made room, and its Node only keeps the pressure condition for a while. */
export const isRelieved = ({ type, wait }: Entry): boolean =>
  type === 'machine' && wait?.type === 'pressureEnd' && wait.until !== undefined

const isReplica = (object: KubeObject) => typeOf(object) === 'Pod' && !!controllerOf(object)

const isCleanup = ({ kind }: DecisionRule) => kind === 'historyLimit' || kind === 'jobExpired'

export const isScheduled = ({ type, wait }: Entry): boolean =>
  wait !== undefined && (type === 'autoscaler' || wait.type === 'schedule')

/** Whether an effect is a Job's ordinary work, or another round of a problem that `earlier` had. */
export function isRoutine(effect: Effect, earlier: Diagnosis | undefined): boolean {
  const { type, reason, controller, workloads } = effect
  if (reason === 'succeeded' || reason === 'failed') return true
  if (controller === 'Job')
    return type === 'added' || type === 'restarted' || reason === 'ownerGone'
  const wasTroubled = workloads.some(
    (one) => (entryOf(earlier, objectId(one))?.state ?? 'ok') !== 'ok',
  )
  return wasTroubled && (type === 'restarted' || reason === 'readiness')
}
