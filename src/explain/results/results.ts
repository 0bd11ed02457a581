// Follows each action of the user through its phases to a result.
import type { Pod } from '../../api/generated/core-v1'
import { isPodActive } from '../../api/machinery/pod-phase'
import { controllerOf, type KubeObject, keyOf } from '../../api/object'
import { type Write, writeOf } from '../../client/causes'
import { type Diagnosis, type Entry, entryOf } from '../../lab/diagnosis/diagnosis'
import type { ActionReport } from '../../lab/explanations/result'
import type { CauseStep } from '../../sim/causes'
import { type Micros, millis, seconds } from '../../sim/time'
import type { Visit } from '../captions/cluster-facts'
import { diagnose } from '../diagnosis/diagnose'
import type { Facts } from '../diagnosis/facts'
import { typeOf } from '../references/object-type'
import { WORKLOAD_TYPES } from '../references/pod-template'
import { writtenRevision } from '../stories/helm-steps'
import { Action, Incident, isHarm, isObstacle } from './action'
import { ChangeReader, entryId, mergeChanges } from './changes'
import { outcomeOf } from './outcomes'
import { Phases } from './phases'
import { reportOf } from './report'
import { faultSurprises } from './surprises'
import { VisitTally } from './visit-tally'

/** The lab commands that only send requests, or prepare a copy of a cluster. They aren't actions. */
const neutralCommands = /^((start|stop)Traffic|request|typeLine|addStandIns|addDisks)$/
/** A burst of steps is assessed once, this long after its first. */
const assessDelay = millis(100)
/** An open action is also assessed at this interval, because not every change is a step. */
const assessInterval = seconds(1)
/** The interval during a long wait, which only a step can end. */
const waitInterval = seconds(30)
/** A diagnosis reads every pod. Each pod beyond the first hundred lengthens the pause between two. */
const pausePerPod = millis(20)
const freePodCount = 100
/** A result needs this long without a problem, because a crashing container is briefly ready. */
const settleTime = seconds(1.5)
/** Helm goes on within this time after a hook. */
const commandPauseMax = seconds(6)
/** A later problem, or a later failed visit, is no longer part of the action. */
const aftermathMax = seconds(30)

export interface ResultSources {
  now(): Micros
  /** The cluster at this instant, without what differs between replays. Not called during a write. */
  facts(): Facts
  /** Calls `observe` at exactly `time`. */
  observeAt(time: Micros, observe: () => void): void
  /** When the oldest unfinished visit began. Infinite if there is none. */
  oldestVisit(): Micros
}

/** It only reads, and at times that depend only on the run, so every replay has the same results. */
export class Results {
  readonly phases = new Phases()
  readonly #sources: ResultSources
  readonly #changes = new ChangeReader()
  #action: Action | undefined
  /** As of the latest assessment. */
  #diagnosis: Diagnosis | undefined
  #problems: readonly Entry[] = []
  #podCount = 0
  /** Undefined until the user's first input, because the boot and the demo have no result. */
  #latestStep: CauseStep | undefined
  /** The lab command that the cluster is performing. */
  #command: CauseStep | undefined
  /** The pods that the user has deleted or killed since the latest assessment. */
  readonly #hitPods: Pod[] = []
  /** Whether the user's command is going to write more, once its pause is over. */
  #isCommandPaused = false
  #isStopped = false
  #assessedAt = Number.NEGATIVE_INFINITY
  #nextAssessment = Number.POSITIVE_INFINITY

  constructor(sources: ResultSources) {
    this.#sources = sources
  }

  /** Words the latest action with a diagnosis of the present. Undefined before the first action. */
  report(diagnosis: Diagnosis): ActionReport | undefined {
    return this.#action && reportOf(this.#action, diagnosis, this.#sources)
  }

  /** Follows no further action. */
  stop(): void {
    this.#isStopped = true
    this.#action = this.#latestStep = undefined
  }

  read(step: CauseStep): void {
    if (this.#isStopped) return
    const { actor, verb, detail, time } = step
    if (actor === 'kubarium' && verb === 'create') this.#action = this.#latestStep = undefined
    if (!this.#latestStep && (actor !== 'user' || verb === 'boot')) return
    this.#latestStep = step
    const write = writeOf(step)
    if (write) this.#readWrite(step, write)
    else if (actor === 'user' && (detail as { type?: string } | undefined)?.type === verb) {
      if (!neutralCommands.test(verb)) this.#command = step
    }
    this.#assessIn(this.#action?.isOpen ? assessDelay : assessInterval, time)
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
    this.#join(step).command = step
    const pod = objects.get<Pod>('Pod', `${step.object?.namespace}/${step.object?.name}`)
    if (pod) this.#hitPods.push(pod)
    if (this.#podCount <= freePodCount) this.#assess()
    else this.#assessIn(assessDelay, step.time)
  }

  onVisit(visit: Visit): void {
    const action = this.#action
    if (!action) return
    const { isOpen, incident, visits, laterVisits, pods } = action
    const isHarmed = isOpen || incident?.harm[0]
    const tallies = new Set([isOpen ? visits : laterVisits, isHarmed && incident?.visits])
    for (const tally of tallies) if (tally) tally.add(visit, pods)
  }

  #readWrite(step: CauseStep, write: Write): void {
    const object = (write.after ?? write.before) as Pod
    const isAutoscaling =
      step.actor === 'horizontal-pod-autoscaler' && write.subresource === 'scale'
    const isOwn = step.actor === 'user' || isAutoscaling
    const action = isOwn ? this.#join(step) : this.#action
    if (!action || !step.object) return
    if (typeOf(object) === 'Pod' && action.isOpen) action.pods.set(keyOf(object), object)
    const id = entryId(object)
    const known = action.changes.get(id)
    if (!isOwn) {
      if (known && known.object.metadata.uid === object.metadata.uid)
        Object.assign(known, { object, writtenAt: step.time, isGone: !write.after })
      // An operator creates workloads for the user's custom resource.
      else if (!write.before && action.isOpen && isOperated(object))
        action.changes.set(id, this.#changes.read(step, write))
      return
    }
    const release = writtenRevision(step)
    if (release) this.#isCommandPaused = release.status.startsWith('pending-')
    if (release?.status === 'pending-rollback') action.isRollback = true
    if (object.metadata.labels?.owner === 'helm') return
    const change = this.#changes.read(step, write)
    action.changes.set(id, mergeChanges(known, change))
    const isOnCordoned = action.changes.get(`node/${object.spec?.nodeName}`)?.verb === 'cordoned'
    if (
      typeOf(object) === 'Pod' &&
      change.verb === 'deleted' &&
      controllerOf(object) &&
      !isOnCordoned
    )
      this.#hitPods.push(write.before as Pod)
    action.incident?.noteChange(change)
  }

  /** Returns the action that an input belongs to: the open one, or else a new one. */
  #join(step: CauseStep): Action {
    const last = this.#action
    // The waits of an autoscaler and a CronJob come after their app runs, and can take minutes.
    const isIdle =
      last &&
      step.time > last.step.time + commandPauseMax &&
      this.#problems.some(isScheduled) &&
      this.#problems.every((one) => isScheduled(one) || one.state !== 'waiting')
    // An incident that has ended isn't the result of a later input.
    const isHealed = last?.incident?.harm.length === 0 && !last.command && !this.#hitPods[0]
    const action = last?.isOpen && !isIdle && !isHealed ? last : this.#begin(step)
    action.step = step
    action.outcome = undefined
    return action
  }

  #begin(step: CauseStep): Action {
    const { incident, visits, laterVisits } = this.#action ?? {}
    this.#action = new Action(step, this.#diagnosis)
    this.#action.earlierFailures = [laterVisits, visits].find((one) =>
      one?.hasRecentFailure(step.time),
    )
    if (incident?.harm[0]) this.#action.incident = incident
    this.#problems = []
    this.#isCommandPaused = false
    return this.#action
  }

  #assessIn(delay: Micros, now: Micros): void {
    const time = now + Math.max(delay, pausePerPod * (this.#podCount - freePodCount))
    if (this.#nextAssessment <= time) return
    this.#nextAssessment = time
    this.#sources.observeAt(time, () => {
      if (this.#nextAssessment !== time) return
      this.#nextAssessment = Number.POSITIVE_INFINITY
      this.#assess()
    })
  }

  #assess(): void {
    const step = this.#latestStep
    if (!step) return
    const facts = this.#sources.facts()
    const { now, objects } = facts
    const diagnosis = diagnose(facts)
    const time = step.time >= this.#assessedAt ? step.time : now
    const action = this.#actionFor(diagnosis, { ...step, time })
    const previous = this.#diagnosis
    this.#diagnosis = diagnosis
    this.#assessedAt = now
    this.#podCount = objects.list('Pod').length
    if (!action) return
    if (this.#problems.some((one) => isObstacle(one) && one.type !== 'autoscaler')) action.to = time
    const problems = action.problemsIn(diagnosis)
    this.#problems = problems
    action.note(problems)
    this.#openIncident(action, facts, diagnosis)
    if (action.isOpen || action.incident?.harm[0])
      action.incident?.update(diagnosis, previous, time)
    const obstacles = problems.filter(isObstacle)
    action.outcome = obstacles[0] ? undefined : outcomeOf(action, diagnosis, facts)
    action.notes = faultSurprises(diagnosis, facts)
    this.phases.update([...obstacles, ...(action.incident?.harm ?? [])], objects, time)
    const waits = problems.flatMap(({ wait }) => wait ?? [])
    action.isOpen &&= waits.length > 0 || !this.#isSettled(action, now)
    const isLong = waits.length > 0 && waits.every(({ until }) => until)
    const interval = isLong ? waitInterval : assessInterval / (waits[0] ? 1 : 2)
    if (action.isOpen) this.#assessIn(interval, now)
  }

  /** Opens an action for a change that follows from no write or lab command, as in a machine's shell. */
  #actionFor(diagnosis: Diagnosis, step: CauseStep): Action | undefined {
    const action = this.#action
    if (action?.isOpen) return action
    const stateBefore = (id: string) => entryOf(this.#diagnosis, id)?.state ?? 'ok'
    const changed = diagnosis.entries.filter(({ id, state }) => state !== stateBefore(id))
    if (changed.some(({ type }) => type === 'machine')) return this.#begin(step)
    if (!action) return changed.some(isHarm) ? this.#begin(step) : undefined
    const isRepaired = changed.some(({ id }) => stateBefore(id) === 'stuck')
    const problems = action.problemsIn({ entries: changed })
    if (!isRepaired && !problems[0]) return action
    // Once a deleted pod has been replaced, its workload's next problem has another cause.
    const isReplaced =
      action.incident?.harm.length === 0 && !action.command && action.hasDeletedReplica
    const isAftermath =
      !isReplaced && step.time < action.to + aftermathMax && !problems.some(isScheduled)
    const next = isAftermath || this.#problems.some(isObstacle) ? action : this.#begin(step)
    next.isOpen = true
    next.laterVisits = new VisitTally()
    next.note(problems)
    return next
  }

  /** A deleted or killed pod is a fault too, although its workload then waits as after any change. */
  #openIncident(action: Action, { objects }: Facts, diagnosis: Diagnosis): void {
    const hit = this.#hitPods
      .splice(0)
      .filter(isPodActive)
      .map((pod) => {
        const owner = objects.controllerOf(pod) ?? pod
        return entryId(objects.controllerOf(owner) ?? owner)
      })
      .filter((id) => entryOf(diagnosis, id))
    if (!hit[0] && !this.#problems.some(isHarm)) return
    action.incident ??= new Incident((action.command ?? action.step).time, action.visits)
    for (const id of hit) action.incident.hit.add(id)
  }

  /** Whether an action for which nothing waits can have its result. */
  #isSettled({ step, to, outcome, incident }: Action, now: Micros): boolean {
    const pause = this.#isCommandPaused ? commandPauseMax : settleTime
    if (!outcome) return now >= step.time + pause
    const end = Math.max(step.time, to)
    if (outcome.isPending || now < end + pause) return false
    // "Healed" comes only when the picture is green.
    const isRed = incident && !incident.harm[0] && incident.visits.hasRecentFailure(now)
    return now > end + aftermathMax || (!isRed && this.#sources.oldestVisit() > end + settleTime)
  }
}

/** Whether an object is a workload whose controller isn't built in. */
function isOperated(object: KubeObject): boolean {
  const owner = controllerOf(object)?.kind ?? 'Node'
  return WORKLOAD_TYPES.includes(object.kind ?? '') && ![...WORKLOAD_TYPES, 'Node'].includes(owner)
}

const isScheduled = ({ type, wait }: Entry) =>
  wait !== undefined && (type === 'autoscaler' || wait.type === 'schedule')
