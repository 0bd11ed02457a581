// Sorts the steps of a run into groups of actions, and follows each group to its result.
import type { Pod } from '../../api/generated/core-v1'
import { controllerOf, type KubeObject } from '../../api/object'
import { type Write, writeOf } from '../../client/causes'
import type { LabCommand } from '../../lab/commands/commands'
import { type Diagnosis, entryOf } from '../../lab/diagnosis/diagnosis'
import type { Effect } from '../../lab/explanations/effect'
import type { ActionReport } from '../../lab/explanations/result'
import type { ActionId } from '../../sim/actions'
import type { CauseStep } from '../../sim/causes'
import { type Micros, minutes } from '../../sim/time'
import type { Visit } from '../captions/cluster-facts'
import { diagnose } from '../diagnosis/diagnose'
import type { Facts } from '../diagnosis/facts'
import type { Steps } from '../effects/cause-search'
import { isDisplacement } from '../effects/effect-list'
import { EffectReader } from '../effects/effect-reader'
import { WORKLOAD_TYPES } from '../references/pod-template'
import { writtenRevision } from '../stories/helm-steps'
import { ActionGroup, isRoutine } from './action-group'
import { AssessmentTimer, type Clock } from './assessment-timer'
import { ChangeReader, replicasOf } from './changes'
import { isHarm } from './incident'
import { type InterimNotes, interimNotes } from './interim'
import { outcomeOf } from './outcomes'
import { Phases } from './phases'
import { reportOf } from './report'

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
/** The steps with which a typed line changes something through `exec` or `ssh`. */
const shellChanges: ReadonlySet<string> = new Set([
  'exit',
  'processExit',
  'processStart',
  'shutDown',
])

/** An autoscaler has measured a new load, or taken its next step, within this time. */
const autoscalerLag = minutes(2)

export interface ResultSources extends Clock, Steps {
  /** The cluster at this instant, without what differs between replays. Not called during a write. */
  facts(): Facts
  /** When the oldest unfinished visit began. Infinite if there is none. */
  oldestVisit(): Micros
}

type State =
  /** The boot and the demo have no result. */
  | { readonly type: 'beforeInput' }
  | { readonly type: 'following'; readonly latestStep: CauseStep }
  | { readonly type: 'stopped' }

/** It only reads, so it never changes a run. */
export class Results {
  readonly phases = new Phases()
  readonly #sources: ResultSources
  readonly #changes = new ChangeReader()
  readonly #effects: EffectReader
  readonly #timer: AssessmentTimer
  /** The effects since the latest assessment for which no group was open. */
  readonly #unclaimed: { readonly effect: Effect; readonly step: CauseStep }[] = []
  #state: State = { type: 'beforeInput' }
  #group: ActionGroup | undefined
  #raftIndex = 0
  /** The latest action that has changed something. */
  #action: ActionId = 0
  /** The lab command that the cluster is performing. */
  #command: CauseStep | undefined
  /** When the user last changed the traffic or the cluster. Undefined once a resize counts from it. */
  #inputAt: Micros | undefined
  /** The latest group that an autoscaler began, with its direction. */
  #resize: { readonly group: ActionGroup; readonly isUp: boolean } | undefined
  /** Undefined before the first assessment. */
  #assessed:
    | { readonly at: Micros; readonly diagnosis: Diagnosis; readonly notes?: InterimNotes }
    | undefined

  constructor(sources: ResultSources) {
    this.#sources = sources
    this.#effects = new EffectReader(sources)
    this.#timer = new AssessmentTimer(sources, () => this.#assess())
  }

  /** Words the latest group with a diagnosis of the present. Undefined before the first action. */
  report(diagnosis: Diagnosis): ActionReport | undefined {
    const group = this.#group
    if (!group) return undefined
    const { now, facts } = this.#sources
    const report = reportOf(group, {
      diagnosis,
      now: now(),
      facts,
      phases: this.phases,
      notes: this.#assessed?.notes,
    })
    return { ...report, action: this.#action }
  }

  /** Follows no further action. */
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
    } else if (this.#isFirstShellChange(step)) this.#join(step)
    this.#group?.addDecision(step)
    for (const effect of effects) this.#readEffect(effect, step)
    this.#timer.afterStep(this.#group)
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
    this.#group?.addVisit(visit)
  }

  #enter(state: State): void {
    this.#state = state
    this.#group = undefined
  }

  #isFirstShellChange({ verb, action, because }: CauseStep): boolean {
    if (!shellChanges.has(verb) || action?.origin !== 'user') return false
    const cause = this.#sources.step(because[0] ?? 0)
    const isFromLabCommand = cause?.actor === 'user' && cause.verb !== 'typeLine'
    return action.id > this.#action && !isFromLabCommand
  }

  #readWrite(step: CauseStep, write: Write): void {
    const object = (write.after ?? write.before) as KubeObject
    // A restore changes objects without writes. It starts a new Raft log, so the index goes back.
    const isRestored = write.commit.raftIndex < this.#raftIndex
    if (isRestored && this.#group) this.#group.isRestored = true
    this.#raftIndex = write.commit.raftIndex
    const isAutoscaling =
      step.actor === 'horizontal-pod-autoscaler' && write.subresource === 'scale'
    if (step.actor === 'user' || isAutoscaling) {
      const isUp = (replicasOf(write.after) ?? 0) > (replicasOf(write.before) ?? 0)
      const group = this.#join(step, isAutoscaling ? this.#resizeGroup(step, isUp) : undefined)
      const revision = writtenRevision(step)
      if (revision) group.addRevision(revision)
      if (object.metadata.labels?.owner !== 'helm') group.addChange(this.#changes.read(step, write))
    } else if (!write.before && this.#group?.isOpen && isOperated(object)) {
      this.#group.addChange(this.#changes.read(step, write))
    }
    this.#group?.noteVersion(object, step.time, !write.after)
  }

  #readEffect(effect: Effect, step: CauseStep): void {
    // The demo leaves without a result.
    if (step.action?.origin === 'kubarium' && /^(ownerGone|service|ended)$/.test(effect.reason))
      return
    if (this.#group?.isOpen) this.#group.addEffect(effect, step.action)
    else this.#unclaimed.push({ effect, step })
  }

  /** Returns the group that an input belongs to: the open one, or else a new one. */
  #join(step: CauseStep, resize?: ActionGroup): ActionGroup {
    const group = resize ?? (this.#group?.accepts(step) ? this.#group : this.#begin(step))
    if (!resize) this.#inputAt = step.time
    group.addInput(step)
    // A command on a machine can have an effect before its process ends, as a removed manifest does.
    for (const { effect, step: cause } of this.#unclaimed.splice(0))
      if (group.has(cause.action)) group.addEffect(effect, cause.action)
    this.#action = Math.max(this.#action, step.action?.id ?? 0)
    return group
  }

  /** An autoscaler's waits and steps in one direction share a group, which counts from the user's input. */
  #resizeGroup(step: CauseStep, isUp: boolean): ActionGroup {
    const [last, inputAt] = [this.#group, this.#inputAt]
    const isRecent = (time: Micros) => last?.isOpen || step.time < time + autoscalerLag
    const isResize = last && last === this.#resize?.group
    const goesOn =
      isResize && inputAt === undefined && isUp === this.#resize?.isUp && isRecent(last.step.time)
    if (last && (goesOn || (!isResize && last.accepts(step)))) return last
    const time = inputAt !== undefined && isRecent(inputAt) ? inputAt : step.time
    this.#inputAt = undefined
    this.#resize = { group: this.#begin({ ...step, time }), isUp }
    return this.#resize.group
  }

  #begin(step: CauseStep): ActionGroup {
    this.#group = new ActionGroup(step, this.#assessed?.diagnosis, this.#group)
    this.#assessed &&= { ...this.#assessed, notes: undefined }
    return this.#group
  }

  #assess(): void {
    if (this.#state.type !== 'following') return
    const { latestStep } = this.#state
    const facts = this.#sources.facts()
    const { now, objects } = facts
    const diagnosis = diagnose(facts)
    const changedAt = latestStep.time >= (this.#assessed?.at ?? 0) ? latestStep.time : now
    if (!this.#group?.isOpen) this.#openUnasked(diagnosis, { ...latestStep, time: changedAt })
    const group = this.#group
    for (const { effect, step } of this.#unclaimed.splice(0)) {
      if (group?.isOpen || group?.has(step.action) || group?.isRepeatedBy(effect))
        group.addEffect(effect, step.action)
    }
    if (group) {
      group.update({ diagnosis, previous: this.#assessed?.diagnosis, objects, changedAt })
      const obstacles = group.obstaclesAmong(group.problems)
      const outcome = obstacles.length > 0 ? undefined : outcomeOf(group, diagnosis, facts)
      group.conclude(outcome, now, this.#sources.oldestVisit())
      const mistakes = group.problems.filter(({ object, counts, via }) => object && !counts && !via)
      const held = [...obstacles, ...(group.incident?.harm ?? [])]
      this.phases.update(held[0] ? held : mistakes, facts, changedAt)
    }
    this.#assessed = { at: now, diagnosis, notes: group && interimNotes(group, diagnosis, facts) }
    this.#timer.afterAssessment(group, objects.list('Pod').length)
  }

  /** Begins or reopens a group for what has happened without an input. */
  #openUnasked(diagnosis: Diagnosis, latestStep: CauseStep): void {
    const [group, previous] = [this.#group, this.#assessed?.diagnosis]
    const stateBefore = (id: string) => entryOf(previous, id)?.state ?? 'ok'
    const changed = diagnosis.entries.filter(({ id, state }) => state !== stateBefore(id))
    const disruption = this.#unclaimed.find(({ effect, step }) => {
      const isNews =
        effect.type === 'restarted' || (effect.type === 'ended' && !group?.has(step.action))
      return isDisplacement(effect) || (isNews && !isRoutine(effect, previous))
    })
    const step = disruption?.step ?? latestStep
    // The end of a Node's pressure is no news beside the eviction that it follows.
    const hasMachineChanged = changed.some(
      ({ id, type }) => type === 'machine' && entryOf(previous, id)?.cause?.type !== 'pressure',
    )
    if (hasMachineChanged || !group) {
      if (hasMachineChanged || disruption || changed.some(isHarm)) this.#begin(step)
      return
    }
    const problems = group.problemsIn({ entries: changed })
    const isRepaired = changed.some(({ id }) => stateBefore(id) === 'stuck')
    if (!isRepaired && !disruption && problems.length === 0) return
    const resize = problems.map(({ cause }) => cause).find((cause) => cause?.type === 'rescaling')
    if (group.isAftermath(problems, step.time)) group.reopen(problems)
    else if (resize) this.#resizeGroup(step, resize.to > resize.from).reopen(problems)
    else this.#begin(step).reopen(problems)
  }
}

/** Whether an object is a workload whose controller isn't built in. */
function isOperated(object: KubeObject): boolean {
  const owner = controllerOf(object)?.kind ?? 'Node'
  return WORKLOAD_TYPES.includes(object.kind ?? '') && ![...WORKLOAD_TYPES, 'Node'].includes(owner)
}
