// What the user did, and which entries of the diagnosis that has touched.
import type { Node, Pod } from '../../api/generated/core-v1'
import { controllerOf } from '../../api/object'
import { isAlarm, isFromFault, machineOf, originOf } from '../../lab/diagnosis/alarms'
import { type Diagnosis, type Entry, entryOf, machineId } from '../../lab/diagnosis/diagnosis'
import type { CauseStep } from '../../sim/causes'
import type { Micros } from '../../sim/time'
import { typeOf } from '../references/object-type'
import { type Change, entryId, isRolloutVerb, type Verb } from './changes'
import { VisitTally } from './visit-tally'

/** The time from a fault's first harm until the cluster is whole again. It can span several actions. */
export class Incident {
  readonly from: Micros
  /** The ids of the entries that it has harmed. */
  readonly hit = new Set<string>()
  /** Those of them that were stuck for a mistake before. */
  readonly #mistaken = new Set<string>()
  /** Those of them that are pods without a controller. An operator's pods have entries too. */
  readonly barePods = new Set<string>()
  readonly inactiveRoles = new Set<string>()
  readonly visits: VisitTally
  /** The entries that are harmed, as of the latest assessment. */
  harm: readonly Entry[] = []
  /** When the harm ended, unless there is some. */
  to: Micros
  hadElection = false
  /** Whether the user, and not Kubernetes, ended some of the harm. */
  isHelped = false

  constructor(from: Micros, visits: VisitTally) {
    this.from = this.to = from
    this.visits = visits
  }

  /** Without the user's help, a pod on a lost node would be replaced later, or never. */
  noteChange({ object, verb }: Change): void {
    const node = typeOf(object) === 'Node' ? object.metadata.name : (object as Pod).spec?.nodeName
    const isRemoval = verb === 'deleted' || verb === 'evicted'
    const isOutOfService =
      typeOf(object) === 'Node' &&
      (object as Node).spec?.taints?.some(({ key }) => key.endsWith('/out-of-service'))
    this.isHelped ||= this.harm.some(
      ({ id, cause }) =>
        cause?.type === 'podsLost' &&
        (node === undefined
          ? isRolloutVerb(verb) && id === entryId(object)
          : (isRemoval || isOutOfService) && cause.machines.includes(node)),
    )
  }

  /** `time` is that of the latest change in the cluster. */
  update(diagnosis: Diagnosis, previous: Diagnosis | undefined, time: Micros): void {
    const isRepaired = (id: string) =>
      entryOf(previous, id)?.state === 'stuck' && entryOf(diagnosis, id)?.state !== 'stuck'
    this.isHelped ||= this.harm.some(({ id, cause }) => {
      const machines = cause?.type === 'deadEndpoint' ? [cause.machine] : []
      return [id, ...(cause?.type === 'podsLost' ? cause.machines : machines).map(machineId)].some(
        isRepaired,
      )
    })
    if (this.harm.length > 0) this.to = time
    this.harm = diagnosis.entries.filter(
      (one) =>
        one.state !== 'ok' &&
        (isHarm(one) || (this.hit.has(one.id) && !this.#mistaken.has(one.id))),
    )
    for (const { id, cause } of this.harm) {
      const before = this.hit.has(id) ? undefined : entryOf(previous, id)
      if (before?.state === 'stuck' && !isHarm(before)) this.#mistaken.add(id)
      this.hit.add(id)
      if (id.startsWith('pod/') && cause?.type === 'podsLost' && cause.fate === 'noController')
        this.barePods.add(id)
      this.hadElection ||= cause?.type === 'electing'
      if (cause?.type === 'takeover') for (const role of cause.roles) this.inactiveRoles.add(role)
    }
  }
}

/** Whether a fault has reached the control plane, DNS or the user's app. */
export const isHarm = (entry: Entry): boolean =>
  entry.state !== 'ok' &&
  (entry.type === 'control-plane' ||
    !!entry.counts?.lost ||
    (entry.type !== 'machine' && isFromFault(entry)))

/** What came of an action, apart from the present problems and the visits. */
export interface Outcome {
  readonly headline: string
  readonly details: readonly (string | false | undefined)[]
  readonly tone: 'good' | 'plain' | 'warn'
  /** What avoids a time without a ready pod. Undefined if nothing does. */
  readonly gapRemedy?: string | undefined
  /** What Kubernetes didn't do, which comes before the details. */
  readonly notes?: readonly string[]
  /** See `ActionReport`. */
  readonly hasRemark?: boolean
  /** True if pods are still stopping or being evicted, and the action isn't done before. */
  readonly isPending?: boolean
}

/** One or more inputs that overlap. The cluster can also begin one, as when an autoscaler acts. */
export class Action {
  readonly from: Micros
  /** By the id that the object's entry has, or would have. */
  readonly changes = new Map<string, Change>()
  /** The ids of the entries that weren't `ok` at some time, and not because of an earlier action. */
  readonly touched = new Set<string>()
  /** The machines that have booted. */
  readonly booted = new Set<string>()
  /** The pods that were written while it was open, by their keys. */
  readonly pods = new Map<string, Pod>()
  /** Those that ended while it was open. */
  readonly visits = new VisitTally()
  laterVisits = new VisitTally()
  /** The diagnosis before it. Undefined for a run's first action. */
  readonly earlier: Diagnosis | undefined
  /** The visits of the action before, if they were failing when this one began. */
  earlierFailures: VisitTally | undefined
  /** Its latest input. */
  step: CauseStep
  /** Its latest lab command. Undefined if it has none. */
  command: CauseStep | undefined
  incident: Incident | undefined
  /** When the last of its problems ended, unless it has one. */
  to: Micros
  isOpen = true
  /** Whether Helm rolls a release back, whichever fields that changes. */
  isRollback = false
  /** As of the latest assessment. Undefined if that found a problem. */
  outcome: Outcome | undefined
  /** What is surprising about its problems, such as pods that keep running. */
  notes: readonly string[] = []

  constructor(step: CauseStep, earlier: Diagnosis | undefined) {
    this.from = this.to = step.time
    this.step = step
    this.earlier = earlier
  }

  /** Whether the user has deleted a pod that has a controller. */
  get hasDeletedReplica(): boolean {
    return this.changesBy('deleted').some(
      ({ object }) => object.kind === 'Pod' && controllerOf(object),
    )
  }

  changesBy(...verbs: readonly Verb[]): readonly Change[] {
    return [...this.changes.values()].filter(({ verb }) => verbs.includes(verb))
  }

  /** Returns the entries that aren't `ok`, without those that have nothing to do with the action. */
  problemsIn({ entries }: Diagnosis): readonly Entry[] {
    return entries.filter((entry) => entry.state !== 'ok' && this.#concerns(entry))
  }

  #concerns(entry: Entry): boolean {
    const { id, type, state, object, cause } = entry
    const isOwn = this.changes.has(id) || this.touched.has(id)
    // Jobs start pods and autoscalers measure all the time, so only their first wait counts.
    const isRoutine = type === 'autoscaler' || object?.kind.endsWith('Job')
    if (isRoutine && !isAlarm(entry)) return this.isOpen ? isOwn : cause?.type === 'rescaling'
    if (isOwn || type === 'control-plane' || (this.command && isHarm(entry))) return true
    const before = entryOf(this.earlier, id)
    return !(state === 'stuck' && before?.state === 'stuck' && originOf(before) === originOf(entry))
  }

  /** Returns the entries that were stuck before the action, or had a problem during it, and are `ok`. */
  restoredIn({ entries }: Diagnosis): readonly Entry[] {
    return entries.filter(
      ({ id, state }) =>
        state === 'ok' && (this.touched.has(id) || entryOf(this.earlier, id)?.state === 'stuck'),
    )
  }

  /** Records the problems of an assessment. */
  note(problems: readonly Entry[]): void {
    for (const entry of problems) {
      this.touched.add(entry.id)
      if (entry.cause?.type === 'booting' && !entry.object) this.booted.add(machineOf(entry))
      // Resuming a paused rollout leaves the template as it is.
      const change = this.changes.get(entry.id)
      if (change?.verb === 'changed' && entry.counts?.old !== undefined) change.verb = 'updated'
    }
  }
}

/** Whether a problem keeps its action from succeeding. A machine may stay off. */
export const isObstacle = ({ type, state }: Entry): boolean =>
  type !== 'machine' || state === 'waiting'
