// Assigns the steps of the cause record to groups of user actions, and tracks each group until it has a result.
import type { PersistentVolumeClaim, Pod } from '../../api/generated/core-v1'
import { controllerOf, type KubeObject, keyOf } from '../../api/object'
import { type Write, writeOf } from '../../client/causes'
import type { LabCommand } from '../../lab/commands/commands'
import { type Diagnosis, type Entry, entryOf, objectId } from '../../lab/diagnosis/diagnosis'
import type { Effect } from '../../lab/explanations/effect'
import type { ActionReport, RefusedWrite } from '../../lab/explanations/result'
import type { Outage } from '../../lab/inspections/history'
import type { EdgeStop } from '../../lab/traffic/requests'
import type { ActionId } from '../../sim/actions'
import type { CauseStep } from '../../sim/causes'
import { type Micros, minutes } from '../../sim/time'
import type { Visit } from '../captions/cluster-facts'
import { diagnose } from '../diagnosis/diagnose'
import type { Facts } from '../diagnosis/facts'
import type { Steps } from '../effects/cause-search'
import { isDisplacement } from '../effects/effect-list'
import { EffectReader } from '../effects/effect-reader'
import { typeOf } from '../references/object-type'
import { WORKLOAD_TYPES } from '../references/pod-template'
import type { Statement } from '../statements/statement'
import { writtenRevision } from '../stories/helm-steps'
import { type ActionGroup, type Assessment, isRoutine } from './action-group'
import { type AssessmentClock, AssessmentTimer } from './assessment-timer'
import { ChangeReader, entryId, replicasOf } from './changes'
import { denialsOf } from './denials'
import { Groups } from './groups'
import { isHarm } from './incident'
import { type InterimNotes, interimNotes } from './interim'
import { updateOutages } from './outages'
import { outcomeOf } from './outcomes'
import { sharesResult } from './own-facts'
import { ActionPhases } from './phases'
import { isLoss } from './pod-churn'
import { refusalsOf } from './refusals'
import { type ResultSummary, reportOf, summarizeRefusal, summarizeResult } from './report'
import { reversalOf } from './reversals'
import { VisitTally } from './visit-tally'

/** The lab commands that only send requests, or prepare a cluster. They get no result. */
const neutralCommands: ReadonlySet<string> = new Set<LabCommand['type']>([
  'startTraffic',
  'stopTraffic',
  'request',
  'typeLine',
  'addStandIns',
  'addDisks',
  'describeImage',
])
/** The verbs of the steps that show that an `exec` or `ssh` command has changed something. */
const shellChanges: ReadonlySet<string> = new Set([
  'exit',
  'processExit',
  'processStart',
  'shutDown',
])

/** An autoscaler reacts to a new load, or makes its next scaling step, within this time. */
const autoscalerLag = minutes(2)

export interface ResultSources extends AssessmentClock, Steps {
  /** The cluster at this instant, without what differs between replays. Not called during a write. */
  facts(): Facts
  /** When the oldest unfinished visit began. Infinite if there is none. */
  oldestVisit(): Micros
  refusedWrites(): readonly RefusedWrite[]
  edgeStop(): EdgeStop | undefined
  /** Returns the objects of all kinds, which means reading all of etcd. */
  objects(): readonly KubeObject[]
}

/** A request that has changed nothing, because it stopped at the cluster's edge or was Forbidden. */
interface Blocked {
  readonly statements: readonly Statement[]
  readonly at: Micros
}

type State =
  /** The user hasn't acted yet. The cluster's boot and the demo app get no result. */
  | { readonly type: 'beforeInput' }
  | { readonly type: 'following'; readonly latestStep: CauseStep }
  | { readonly type: 'stopped' }

/** Computes the progress and the result of the user's actions. It only reads, so it never changes a run. */
export class Results {
  /** The phases of all action groups together, for the timeline. */
  readonly phases = new ActionPhases()
  outages: readonly Outage[] = []
  readonly #visits = new VisitTally()
  readonly #sources: ResultSources
  readonly #changes = new ChangeReader()
  readonly #effects: EffectReader
  readonly #timer: AssessmentTimer
  readonly #groups: Groups
  /** The effects since the latest assessment that happened while no action group was in progress. */
  readonly #unclaimed: { readonly effect: Effect; readonly step: CauseStep }[] = []
  #state: State = { type: 'beforeInput' }
  #raftIndex = 0
  /** The latest action that has changed something. */
  #action: ActionId = 0
  /** The first denied request of the latest action that had one. */
  #denial: (Blocked & { readonly action: ActionId }) | undefined
  /** The lab command that the cluster is performing. */
  #command: CauseStep | undefined
  /** When the user last changed the traffic or the cluster. Undefined once an autoscaler's group starts from it. */
  #inputAt: Micros | undefined
  /** The latest action group that an autoscaler began, and whether it scales up. */
  #resize: { readonly group: ActionGroup; readonly isUp: boolean } | undefined
  /** Undefined before the first assessment. */
  #assessed: { readonly at: Micros; readonly diagnosis: Diagnosis } | undefined
  /** The statements and losses that the latest assessment computed for the action group that the narrator shows. */
  readonly #notes = new WeakMap<ActionGroup, InterimNotes>()

  constructor(sources: ResultSources) {
    this.#sources = sources
    this.#effects = new EffectReader(sources)
    this.#timer = new AssessmentTimer(sources, () => this.#assess())
    this.#groups = new Groups({
      now: sources.now,
      diagnosis: () => this.#assessed?.diagnosis,
      hasRecentFailure: (time) => this.#visits.hasRecentFailure(time),
    })
  }

  /** Returns the result line and the problem line as data, not yet in words. Undefined before the first action. */
  resultSummary(diagnosis: Diagnosis): ResultSummary | undefined {
    const group = this.#groups.front
    const { facts, refusedWrites } = this.#sources
    const refused = refusedWrites().filter(({ action, at }) =>
      action > this.#action
        ? at >= this.#groups.shownAt
        : action === this.#action && group?.step.action?.id === action,
    )
    const [now, notes] = [this.#sources.now(), group && this.#notes.get(group)]
    const denials = refused[0]?.action === this.#denial?.action ? this.#denial?.statements : []
    const refusals = [...(denials ?? []), ...refusalsOf(refused)]
    const present = { diagnosis, now, facts, notes, refusals, visits: this.#visits }
    const refusal: Blocked | undefined =
      refused[0] && refused[0].action > this.#action
        ? { statements: [{ kind: 'nothingChanged' }, ...refusals], at: refused[0].at }
        : undefined
    const blocked = this.#blockedAfter(refused.at(-1)?.at ?? -1) ?? refusal
    const hasLaterLoss = notes?.losses.some(Boolean) && group!.churn.lostAt > (blocked?.at ?? 0)
    if (!blocked || hasLaterLoss) return group && summarizeResult(group, present)
    const { statements, at: actedAt } = blocked
    return summarizeRefusal(present, { statements, actedAt, step: group?.step.id ?? 0 })
  }

  /** Returns the latest blocked request, if it came after `time` and the result line should still show it. */
  #blockedAfter(time: Micros): Blocked | undefined {
    const stop = this.#sources.edgeStop()
    const stopped: Blocked | undefined = stop && {
      statements: [{ kind: 'stoppedAtEdge', address: stop.address, network: stop.network }],
      at: stop.at,
    }
    const latest = (stopped?.at ?? -1) > (this.#denial?.at ?? -1) ? stopped : this.#denial
    return latest && latest.at > time && this.#groups.yieldsTo(latest.at) ? latest : undefined
  }

  /** Returns `resultSummary` as the sentences that the narrator shows. */
  report(diagnosis: Diagnosis): ActionReport | undefined {
    const resultSummary = this.resultSummary(diagnosis)
    return resultSummary && { ...reportOf(resultSummary, diagnosis), action: this.#action }
  }

  /** Stops tracking actions for good. */
  stop(): void {
    this.#enter({ type: 'stopped' })
  }

  read(step: CauseStep): void {
    if (this.#state.type === 'stopped') return
    const { actor, verb, detail } = step
    const effects = this.#effects.read(step)
    if (actor === 'kubarium' && verb === 'create') this.#enter({ type: 'beforeInput' })
    const isInput = actor === 'user' && verb !== 'boot'
    if (this.#state.type === 'beforeInput' && !isInput) return
    this.#state = { type: 'following', latestStep: step }
    const write = writeOf(step)
    if (write) this.#readWrite(step, write)
    else if (isInput && (detail as LabCommand | undefined)?.type === verb) {
      if (verb.endsWith('Traffic')) this.#inputAt = step.time
      if (!neutralCommands.has(verb)) this.#command = step
    } else if (this.#isFirstShellChange(step)) this.#join(step).shellChange = step
    else if (isInput && verb === 'refuse') this.#readDenial(step)
    for (const group of this.#groups.all) group.addDecision(step)
    for (const effect of effects) this.#readEffect(effect, step)
    this.#timer.afterStep(this.#groups.all)
  }

  /** Call this after each lab command, when it has taken effect. */
  onPerformed(): void {
    const step = this.#command
    this.#command = undefined
    if (step?.time !== this.#sources.now()) return
    const { objects, machinery } = this.#sources.facts()
    const machine = machinery?.state.machines.find(({ id }) => id === step.machine)
    // A command that finds the machine in the requested state changes nothing.
    if (step.verb.startsWith('power') && machine?.since !== step.time) return
    const pod = objects.get<Pod>('Pod', `${step.object?.namespace}/${step.object?.name}`)
    this.#join(step).addCommand(step, pod)
    this.#timer.afterCommand()
  }

  onVisit(visit: Visit): void {
    this.#visits.add(visit)
    for (const group of this.#groups.all) group.addVisit(visit)
  }

  #enter(state: State): void {
    this.#state = state
    this.#groups.clear()
  }

  #readDenial(step: CauseStep): void {
    const [action, known] = [step.action?.id ?? 0, this.#denial]
    // One typed line, such as `kubectl get all` or a loop, can be denied many times. Only the first denial is kept.
    const isRepeat = known?.action === action && known.at >= this.#groups.shownAt
    if (isRepeat || action < this.#action) return
    const statements = denialsOf(step, this.#sources.objects)
    if (statements[0]) this.#denial = { statements, action, at: step.time }
  }

  #isFirstShellChange({ verb, action, because }: CauseStep): boolean {
    if (!shellChanges.has(verb) || action?.origin !== 'user') return false
    const cause = this.#sources.step(because[0] ?? 0)
    const isFromLabCommand = cause?.actor === 'user' && cause.verb !== 'typeLine'
    return action.id > this.#action && !isFromLabCommand
  }

  #readWrite(step: CauseStep, write: Write): void {
    const object = (write.after ?? write.before) as KubeObject
    // An etcd restore changes objects without writes. It starts a new Raft log, so a lower index reveals it.
    const isRestored = write.commit.raftIndex < this.#raftIndex
    if (isRestored && this.#groups.front) this.#groups.front.isRestored = true
    this.#raftIndex = write.commit.raftIndex
    const isAutoscaling =
      step.actor === 'horizontal-pod-autoscaler' && write.subresource === 'scale'
    if (step.actor === 'user' || isAutoscaling) {
      const isUp = (replicasOf(write.after) ?? 0) > (replicasOf(write.before) ?? 0)
      const group = this.#join(step, isAutoscaling ? this.#resizeGroup(step, isUp) : undefined)
      const revision = writtenRevision(step)
      if (revision) group.addRevision(revision)
      if (object.metadata.labels?.owner !== 'helm') group.addChange(this.#changes.read(step, write))
      this.#groups.behind?.cede(entryId(object))
    } else if (!write.before && this.#groups.front?.isOpen && isOperated(object)) {
      this.#groups.front.addChange(this.#changes.read(step, write))
    }
    for (const group of this.#groups.all) {
      const reversal = reversalOf(step, group, this.#sources)
      if (reversal) group.addReversal(reversal)
      group.noteVersion(object, step.time, !write.after)
      if (typeOf(object) !== 'PersistentVolumeClaim' || step.action?.origin === 'kubarium') continue
      if (!write.before) group.churn.newClaims.add(keyOf(object))
      if (!write.after) group.churn.addLoss(object as PersistentVolumeClaim, step.time)
    }
  }

  #readEffect(effect: Effect, step: CauseStep): void {
    // Kubarium's own removal of the demo app isn't reported as a result.
    if (step.action?.origin === 'kubarium' && /^(ownerGone|service|ended)$/.test(effect.reason))
      return
    const group = this.#groups.front
    if (!group?.has(step.action) && this.#groups.behind?.isOpen)
      addEffect(this.#groups.behind, effect, step)
    if (group?.isOpen) addEffect(group, effect, step)
    else this.#unclaimed.push({ effect, step })
  }

  #join(step: CauseStep, resize?: ActionGroup): ActionGroup {
    const group = resize ?? this.#groups.forInput(step)
    if (!resize) this.#inputAt = step.time
    group.addInput(step)
    // Effects can come before the step that adds their command to a group, as after removing a static pod's file.
    for (const { effect, step: cause } of this.#unclaimed.splice(0))
      if (group.has(cause.action) || lostPodOf(effect, cause)) addEffect(group, effect, cause)
    this.#action = Math.max(this.#action, step.action?.id ?? 0)
    return group
  }

  /** Returns the group that an autoscaler's steps in one direction share. It starts at the user's recent input. */
  #resizeGroup(step: CauseStep, isUp: boolean): ActionGroup {
    const [last, inputAt] = [this.#groups.front, this.#inputAt]
    const isRecent = (time: Micros) => last?.isOpen || step.time < time + autoscalerLag
    const isResize = last && last === this.#resize?.group
    const goesOn =
      isResize && inputAt === undefined && isUp === this.#resize?.isUp && isRecent(last.step.time)
    const isShared = last && !isResize && sharesResult(last, step, this.#assessed?.diagnosis)
    if (last && (goesOn || isShared)) return last
    const time = inputAt !== undefined && isRecent(inputAt) ? inputAt : step.time
    this.#inputAt = undefined
    this.#resize = { group: this.#groups.begin({ ...step, time }), isUp }
    return this.#resize.group
  }

  #assess(): void {
    if (this.#state.type !== 'following') return
    const { latestStep } = this.#state
    const facts = this.#sources.facts()
    const { now, objects } = facts
    const diagnosis = diagnose(facts)
    const changedAt = latestStep.time >= (this.#assessed?.at ?? 0) ? latestStep.time : now
    if (!this.#groups.front?.isOpen)
      this.#openUnasked(diagnosis, { ...latestStep, time: changedAt })
    for (const { effect, step } of this.#unclaimed.splice(0)) {
      const group = this.#groups.front
      const isOwn = group?.isOpen || group?.has(step.action) || group?.isRepeatedBy(effect)
      if (group && (isOwn || lostPodOf(effect, step))) addEffect(group, effect, step)
    }
    const assessment = { diagnosis, previous: this.#assessed?.diagnosis, objects, changedAt }
    const held = this.#groups.all.map((group) => this.#update(group, assessment, facts))
    this.phases.update(held.flat(), facts, changedAt)
    this.outages = updateOutages(this.outages, diagnosis, changedAt)
    const delay = this.#groups.returnToHealing()
    if (delay) this.#timer.schedule(delay)
    const { front, behind } = this.#groups
    if (behind) this.#notes.delete(behind)
    if (front) this.#notes.set(front, interimNotes(front, diagnosis, facts))
    this.#assessed = { at: now, diagnosis }
    this.#timer.afterAssessment(this.#groups.all, objects.list('Pod').length)
  }

  /** Updates an action group from an assessment, and returns the diagnosis entries that hold it up. */
  #update(group: ActionGroup, assessment: Assessment, facts: Facts): readonly Entry[] {
    const { diagnosis, changedAt } = assessment
    group.update(assessment)
    const obstacles = group.obstaclesAmong(group.problems)
    const outcome = obstacles.length > 0 ? undefined : outcomeOf(group, diagnosis, facts)
    group.conclude(outcome, facts.now, this.#sources.oldestVisit())
    const mistakes = group.problems.filter(({ object, counts, via }) => object && !counts && !via)
    const harm = [...obstacles, ...(group.incident?.harm ?? [])]
    const held = harm[0] ? harm : mistakes
    group.phases.update(held, facts, changedAt)
    return held
  }

  /** Begins or reopens an action group for a change without a user input, such as an eviction by a kubelet. */
  #openUnasked(diagnosis: Diagnosis, latestStep: CauseStep): void {
    const [group, previous] = [this.#groups.front, this.#assessed?.diagnosis]
    const stateBefore = (id: string) => entryOf(previous, id)?.state ?? 'ok'
    // Changes that belong to a hidden group's ongoing recovery are left out. That group reports them at its end.
    const healing = this.#groups.behind?.isOpen ? this.#groups.behind : undefined
    const changed = diagnosis.entries
      .filter(({ id, state }) => state !== stateBefore(id))
      .filter((one) => !healing || !(healing.isAbout(one.id) || isHarm(one)))
    const disruption = this.#unclaimed.find(({ effect, step }) => {
      if (effect.workloads.some((one) => healing?.isAbout(objectId(one)))) return false
      const isNews =
        effect.type === 'restarted' || (effect.type === 'ended' && !group?.has(step.action))
      return isDisplacement(effect) || (isNews && !isRoutine(effect, previous))
    })
    const step = disruption?.step ?? latestStep
    // The end of a Node's pressure condition starts no group, so the result of the eviction before it stays.
    const hasMachineChanged = changed.some(
      ({ id, type }) => type === 'machine' && entryOf(previous, id)?.cause?.type !== 'pressure',
    )
    if (hasMachineChanged || !group) {
      if (hasMachineChanged || disruption || changed.some(isHarm)) this.#groups.beginUnasked(step)
      return
    }
    const problems = group.problemsIn({ entries: changed })
    const isRepaired = changed.some(({ id }) => stateBefore(id) === 'stuck')
    if (!isRepaired && !disruption && problems.length === 0) return
    const resize = problems.map(({ cause }) => cause).find((cause) => cause?.type === 'rescaling')
    if (group.isAftermath(problems, step.time)) group.reopen(problems)
    else if (resize) this.#resizeGroup(step, resize.to > resize.from).reopen(problems)
    else this.#groups.beginUnasked(step).reopen(problems)
  }
}

function podOf(step: CauseStep): Pod | undefined {
  const write = writeOf(step)
  const object = (write?.after ?? write?.before) as KubeObject | undefined
  return object && typeOf(object) === 'Pod' ? (object as Pod) : undefined
}

/** Returns the pod if the effect ended it and no controller will replace it. Otherwise undefined. */
function lostPodOf(effect: Effect, step: CauseStep): Pod | undefined {
  const pod = podOf(step)
  return pod && isLoss(pod, effect) ? pod : undefined
}

/** A pod that nothing will replace is always reported in the result line, whichever action ended it. */
function addEffect(group: ActionGroup, effect: Effect, step: CauseStep): void {
  const lost = lostPodOf(effect, step)
  if (lost) group.churn.addLoss(lost, step.time)
  group.addEffect(effect, step.action, podOf(step))
}

/** Whether an object is a workload that an operator manages: its owner is neither a workload nor a Node. */
function isOperated(object: KubeObject): boolean {
  const owner = controllerOf(object)?.kind ?? 'Node'
  return WORKLOAD_TYPES.includes(object.kind ?? '') && ![...WORKLOAD_TYPES, 'Node'].includes(owner)
}
