// An action group is one or more overlapping user actions that share a result. It records what they wrote, which
// diagnosis entries had problems because of them, and what Kubernetes did to the pods.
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
  /** The object before the user's write, or after it if that write created the object. */
  readonly object: KubeObject
  readonly actor: string
  readonly undoing: Undoing
}

/** A result is final only after this long without a problem, because a crashing container is briefly ready. */
const settleTime = seconds(1.5)
/** The time that the user gets to read a result, or the report of a lost pod or claim, before it is replaced. */
export const readingTime = seconds(8)
/** Helm makes its next write at most this long after a hook has finished. */
const hookPauseMax = seconds(6)
/** A problem or a failed visit that comes more than this long after an action's end isn't part of its result. */
const aftermathMax = seconds(30)

/**
 * - `working`: a diagnosis entry that the action group has affected is still `waiting`.
 * - `settling`: no such entry is waiting, but it is too early to be sure of the result.
 * - `settled`: the group has its result. A new problem or a repair can reopen the group.
 */
export type GroupState = 'working' | 'settling' | 'settled'

/** The cluster at one of the instants at which `Results` diagnoses it to update the action groups. */
export interface Assessment {
  readonly diagnosis: Diagnosis
  /** Undefined for a run's first assessment. */
  readonly previous: Diagnosis | undefined
  readonly objects: IndexedObjects
  /** The time of the latest change in the cluster. */
  readonly changedAt: Micros
}

/** What a new action group needs to know about the cluster and the actions before its first input. */
export interface GroupOrigin {
  /** Undefined for a run's first group. */
  readonly diagnosis: Diagnosis | undefined
  /** The earlier group whose unfinished incident the new group takes over. Undefined if it takes over none. */
  readonly healing?: ActionGroup | undefined
  /** The ids of the diagnosis entries that earlier actions are still changing, as in an unfinished rollout. */
  readonly unfinished?: Set<string>
  /** Whether the cluster is still recovering from a fault that belongs to another group. */
  readonly isBesideFault?: boolean
  readonly hadFailures?: boolean
}

/** A group can also exist without any user action, as when a kubelet evicts a pod. */
export class ActionGroup {
  readonly from: Micros
  /** The net change to each written object, by the id that the object's diagnosis entry has, or would have. */
  readonly changes = new Map<string, ActionChange>()
  /** The controllers' writes that have undone the user's changes, by the same ids as `changes`. */
  readonly reversals = new Map<string, Reversal>()
  readonly effects = new EffectList()
  /** The ids of the diagnosis entries that weren't `ok` at some time, unless an earlier action was the cause. */
  readonly touched = new Set<string>()
  /** The machines that have booted. */
  readonly booted = new Set<string>()
  /** The pods that any actor wrote before the group settled, by their keys. */
  readonly pods = new Map<string, Pod>()
  /** The visits that ended before the group settled. `laterVisits` counts the ones after that. */
  readonly visits = new VisitTally()
  laterVisits = new VisitTally()
  /** The tally (`visits` or `laterVisits`) that counted the latest visit. Undefined unless that visit failed. */
  failingVisits: VisitTally | undefined
  /** Whether a visit has failed that neither `visits` nor the incident has counted. */
  hasUncountedFailure = false
  /** The last diagnosis before the group began. Undefined for a run's first group. */
  readonly earlier: Diagnosis | undefined
  /** Whether visits were already failing when the group began. */
  readonly hadEarlierFailures: boolean
  readonly phases: ActionPhases
  readonly churn: PodChurn
  state: GroupState = 'settling'
  /** The group's latest input. */
  step: CauseStep
  /** The group's latest lab command. Undefined if it has none. */
  command: CauseStep | undefined
  /** The first change, such as a process's exit, by the latest `exec` or `ssh` command. Undefined if none. */
  shellChange: CauseStep | undefined
  /** The release revision that Helm began to write, with its `pending-…` status. Undefined without Helm. */
  release: HelmRevision | undefined
  incident: Incident | undefined
  /** When the group's last problem ended. The value isn't final while a problem remains. */
  to: Micros
  /** The group's diagnosis entries that weren't `ok` at the latest assessment. */
  problems: readonly Entry[] = []
  /** Undefined while a problem holds up the group, and from an input until the next assessment. */
  outcome: Outcome | undefined
  /** Whether etcd's data was replaced, as by a snapshot. */
  isRestored = false
  /** How many Jobs have been started by the CronJobs that the group wrote. */
  scheduledCount = 0
  settledAt: Micros = 0
  /** The latest rule that a component applied, such as a rollout's maxSurge limit, by rule kind and workload. */
  readonly rules = new Map<string, DecisionRule>()
  /** The first change that admission made to a new object. Undefined if it made none. */
  mutation: MutationItem | undefined
  readonly actions: Set<Action>
  readonly unfinished: Set<string>
  readonly isBesideFault: boolean
  #isHelmRunning = false
  /** Whether the latest diagnosis shows a problem in the user's app or DNS, which would explain failed visits. */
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

  /** Whether the group has an incident from which the cluster hadn't recovered at the latest assessment. */
  get isHealing(): boolean {
    return this.incident?.isOver === false
  }

  /** The pods with a controller that the user has deleted. */
  get deletedReplicas(): readonly Pod[] {
    return this.changesBy('deleted').flatMap(({ object }) =>
      isReplica(object) ? (object as Pod) : [],
    )
  }

  /** Whether the group wrote the object of this diagnosis entry, or caused a problem in the entry. */
  isAbout(id: string): boolean {
    return this.changes.has(id) || this.touched.has(id) || this.incident?.hit.has(id) === true
  }

  has(action: Action | undefined): boolean {
    return action !== undefined && this.actions.has(action)
  }

  changesBy(...verbs: readonly Verb[]): readonly ActionChange[] {
    return [...this.changes.values()].filter(({ verb }) => verbs.includes(verb))
  }

  /** Returns the latest rule of this kind that a component applied to the workload. Undefined if there is none. */
  ruleOf<Kind extends DecisionRule['kind']>(
    kind: Kind,
    workload: StatementSubject,
  ): RuleOf<Kind> | undefined {
    return this.rules.get(`${kind} ${objectId(workload)}`) as RuleOf<Kind> | undefined
  }

  /** The constraint, such as node affinity, for which the scheduler ruled out nodes. Undefined if there is none. */
  get constraint(): DecisionRule | undefined {
    return this.rules.get('constraint')
  }

  /** The history limit or TTL for which a controller deleted a finished Job of the group. Undefined if none did. */
  get cleanup(): DecisionRule | undefined {
    return [...this.rules.values()].find(isCleanup)
  }

  /** Records the rule that a component applied. A settled group records only rules that clean up its finished Jobs. */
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

  /** Whether problems that appear at `time` are late consequences of this settled group, and should reopen it. */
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

  /** `pod` is the command's target, such as a pod whose container it kills. Undefined for other commands. */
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
    // maxSurge and maxUnavailable can be percentages, so their recorded pod counts are outdated after a resize.
    if (change.wasResized) this.rules.delete(`rollingLimits ${id}`)
    const isDrained =
      this.changes.get(`node/${(object as Pod).spec?.nodeName}`)?.verb === 'cordoned'
    if (verb === 'deleted' && isReplica(object) && !isDrained) this.hitPods.push(before as Pod)
    this.incident?.noteChange(change)
  }

  /** Keeps only the first reversal per object: a controller can need several writes, and the first explains most. */
  addReversal(reversal: Reversal): void {
    const id = entryId(reversal.object)
    if (!this.reversals.has(id)) this.reversals.set(id, reversal)
  }

  /** Removes an object from this group's result, because a later action has written it and now reports on it. */
  cede(id: string): void {
    this.changes.delete(id)
    if (!this.isAbout(id)) this.unfinished.add(id)
  }

  /** Keeps the group's copy of an object up to date after a write by any actor. */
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

  /** Adds an effect, unless it would also have happened without the group. `pod` is the pod that was written. */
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
    // Deleting or killing a pod starts an incident too, although its workload's entry shows only a normal wait.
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

  /** Moves an unsettled group to its next state. `oldestVisit` is when the oldest unfinished visit began. */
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
    // Don't report "Healed" while the page still shows recently failed visits in red.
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
    // Jobs start pods and autoscalers take measurements all the time, so only their first wait belongs to the group.
    const isPeriodic = type === 'autoscaler' || object?.kind.endsWith('Job')
    if (isPeriodic && !isAlarm(entry)) return this.isOpen ? isOwn : cause?.type === 'rescaling'
    if (isOwn || type === 'control-plane' || (this.command && isHarm(entry))) return true
    const before = entryOf(this.earlier, id)
    if (state !== 'stuck' || before?.state !== 'stuck') return true
    return type === 'machine'
      ? before.cause?.type !== cause?.type
      : originOf(before) !== originOf(entry)
  }

  /** Whether this group's fault has newly damaged a diagnosis entry that an earlier action was still changing. */
  #hasHit(entry: Entry): boolean {
    if (!(this.command ?? this.shellChange) || this.isBesideFault) return false
    const isNew = entryOf(this.earlier, entry.id)?.cause?.type !== entry.cause?.type
    return isNew && (isHarm(entry) || entry.type === 'machine')
  }

  /**
   * Returns the problems that keep the group from having an outcome. A machine that stays off doesn't count, and
   * neither does a mistake in an object without pods, such as a Service, because it holds up no pod.
   */
  obstaclesAmong(problems: readonly Entry[]): readonly Entry[] {
    const isAside = ({ type, object, counts, source }: Entry) =>
      type === 'machine' ||
      (object && !counts && source?.type === 'object' && this.incident?.isOver !== false)
    return problems.filter(
      (one) => one.state === 'waiting' || !(isAside(one) || this.isPreempted(one)),
    )
  }

  /** Whether an effect is on a workload that already has a problem, such as one more restart in a crash loop. */
  isRepeatedBy({ workloads }: Effect): boolean {
    return workloads.map(objectId).some((one) => this.problems.some(({ id }) => id === one))
  }

  /** Whether the scheduler preempted pods of the entry's workload, and the group didn't write that workload. */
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
      // Resuming a paused rollout doesn't change the template, so only the old pods show that it is an update.
      const change = this.changes.get(entry.id)
      if (change?.verb === 'changed' && entry.counts?.old !== undefined) change.verb = 'updated'
    }
  }
}

/** Whether a node has enough memory or disk again, and only keeps its pressure condition until a timer ends. */
export const isRelieved = ({ type, wait }: Entry): boolean =>
  type === 'machine' && wait?.type === 'pressureEnd' && wait.until !== undefined

const isReplica = (object: KubeObject) => typeOf(object) === 'Pod' && !!controllerOf(object)

const isCleanup = ({ kind }: DecisionRule) => kind === 'historyLimit' || kind === 'jobExpired'

export const isScheduled = ({ type, wait }: Entry): boolean =>
  wait !== undefined && (type === 'autoscaler' || wait.type === 'schedule')

/** Whether an effect is a Job's ordinary work, or repeats a problem (a crash loop, say) that `earlier` had. */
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
