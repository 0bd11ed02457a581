import type { Node, Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { isPodActive } from '../../api/machinery/pod-phase'
import { controllerOf, splitKey } from '../../api/object'
import { type LabCommand, slowVisitSeconds } from '../../lab/commands/commands'
import {
  type Diagnosis,
  type Entry,
  entryOf,
  machineId,
  objectId,
} from '../../lab/diagnosis/diagnosis'
import { capitalize, formatList, pluralize } from '../../lab/explanations/words'
import type { IncidentResult, IncidentsInspection, Phase } from '../../lab/inspections/history'
import { quorumOf } from '../../lab/quorum'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { recentSeconds } from '../../lab/state'
import type { CauseStep } from '../../sim/causes'
import { type Micros, millis, seconds } from '../../sim/time'
import type { ClusterFacts, Visit } from './cluster-facts'
import type { Context } from './context'
import { phaseOf } from './incident-phases'
import { type Failures, failuresText, lostPodText, obstacleText, verdictOf } from './incident-text'
import { beginsDeletion, type Change, type Narrator, subjectOf } from './narrator'
import { idOf } from './object-index'
import { troubleOf } from './pod-trouble'

const faults =
  /^(powerOff|restart|isolate|splitNetwork|cutLink|crash\w+|removeWorker|(stop|delete)Instance)$/
const repairs = /^(powerOn|reconnect|healLink|healNetwork|addWorker|startInstance)$/
const phasesMax = 200
/** A burst of steps is assessed once, this long after its first. */
const assessDelay = millis(100)
/** An open incident is also assessed at this interval, because not every change is a step. */
const assessInterval = seconds(1)
/** A diagnosis reads every pod. Each pod beyond the first hundred lengthens the pause between two. */
const pausePerPod = millis(20)
const freePodCount = 100
/** The interval during a long wait, which only a step can end. */
const waitInterval = seconds(30)
/** Longer than a visit's connect timeout, and than a drain's wait before it retries an eviction. */
const settleTime = seconds(6)
/** Visits that still fail this long after the last phase have another cause, and void the result. */
const aftermathMax = seconds(30)
/** An obstacle becomes the result once it has lasted this long. */
const obstacleDelay = seconds(3)

/** The time from a fault until the cluster is whole again. A fault in between joins it. */
class Incident {
  /** The ids of the entries that it has hit: workloads, bare pods and Services. */
  readonly hit = new Set<string>()
  /** The keys of those that are pods without a controller, by their ids. */
  readonly barePods = new Map<string, string>()
  readonly crashed: { readonly machine: string; readonly process: string }[] = []
  readonly inactiveRoles = new Set<string>()
  readonly from: Micros
  lastFaultAt: Micros
  /** When its latest phase ended. Undefined until one has. */
  to: Micros | undefined
  isOpen = true
  hitsControlPlane = false
  hadElection = false
  isDrain = false
  isHelped = false
  hasVisits = false
  hasSlowVisits = false
  failures: Failures | undefined
  /** Its `detail` lacks the visits, which may still be failing. */
  result: IncidentResult | undefined

  constructor(from: Micros) {
    this.from = from
    this.lastFaultAt = from
  }
}

/** Follows each fault of the user's through its phases to a result. */
export class Incidents implements Narrator {
  readonly #context: Context<ClusterFacts>
  readonly #phases: Phase[] = []
  /** The latest incident. */
  #incident: Incident | undefined
  /** As of the latest assessment. Undefined before the first. */
  #diagnosis: Diagnosis | undefined
  /** The time of the latest step. Undefined if there was none since the last assessment. */
  #changedAt: Micros | undefined
  #nextAssessment = Number.POSITIVE_INFINITY

  constructor(context: Context<ClusterFacts>) {
    this.#context = context
  }

  inspect(now: Micros): IncidentsInspection {
    const {
      result,
      isOpen,
      failures,
      hasVisits,
      isHelped = false,
      from = 0,
      to,
    } = this.#incident ?? {}
    const base = { kind: 'incidents', phases: [...this.#phases] } as const
    const isEarly = result?.isWhole
      ? failures && now - failures.last.startedAt < seconds(recentSeconds)
      : isOpen && now - (result?.since ?? now) < obstacleDelay
    const isUntrue = result?.isWhole && problemsOf(this.#diagnosis).length > 0
    if (!result || isEarly || isUntrue) return { ...base, result: undefined }
    if (!result.isWhole || !hasVisits) return { ...base, result }
    const slow = this.#incident?.hasSlowVisits ? ', but some were slow' : ''
    const visits = failures ? failuresText(failures, from) : `No visit failed${slow}.`
    const detail = `${visits} ${result.detail}`.trim()
    // Visits can go on failing for a moment after the pods are back, and the app isn't whole before.
    const endedAt = failures?.last.startedAt ?? 0
    const text =
      to !== undefined && endedAt > to ? verdictOf(endedAt - from, isHelped) : result.text
    return { ...base, result: { ...result, text, detail } }
  }

  onCommand(command: LabCommand, { machine, object, time }: CauseStep): void {
    const { facts, index } = this.#context
    // A command that finds the machine in the requested state changes nothing.
    if (command.type.startsWith('power') && facts.machine(machine)?.since !== time) return
    if (repairs.test(command.type)) this.#noteHelp()
    else if (faults.test(command.type)) {
      const incident = this.#begin(time)
      const role = facts.machine(machine)?.role
      incident.hitsControlPlane ||= role === 'master' || role === 'etcd'
      if (command.type === 'crashProcess') incident.crashed.push(command)
      const pod = object?.kind === 'Pod' && index.pods.get(`${object.namespace}/${object.name}`)
      if (pod && this.#counts(pod)) this.#hit(incident, pod)
      this.#assess(time)
    }
    this.#touch(time)
  }

  onAction({ verb, time }: CauseStep): void {
    if (verb === 'shutDown') this.#begin(time)
    this.#touch(time)
  }

  onWrite(change: Change): void {
    if (change.step.actor === 'user') this.#onUserWrite(change)
    this.#touch(change.step.time)
  }

  onVisit(visit: Visit): void {
    const incident = this.#incident
    if (!incident) return
    incident.hasVisits ||= incident.isOpen
    incident.hasSlowVisits ||=
      incident.isOpen && visit.endedAt - visit.startedAt > seconds(slowVisitSeconds)
    if (visit.isSuccess) return
    const { count = 0, first = visit, last = visit } = incident.failures ?? {}
    if (incident.isOpen || visit.startedAt < (incident.to ?? incident.from) + aftermathMax) {
      incident.failures = {
        count: count + 1,
        first: visit.number < first.number ? visit : first,
        last: visit.number > last.number ? visit : last,
      }
    } else if (incident.result?.isWhole) incident.result = undefined
  }

  #onUserWrite(change: Change): void {
    const { kind, object, before, after, step } = change
    const incident = this.#incident
    const pod = kind === 'Pod' ? (before as Pod | undefined) : undefined
    // Without the user's help, a pod on a lost node would be replaced later, or never.
    const machine = entryOf(this.#diagnosis, machineId(pod?.spec.nodeName ?? ''))
    const isOnLostNode = incident?.isOpen && machine?.state === 'stuck'
    if (pod && beginsDeletion(change) && !isOnLostNode) {
      // The user who deletes a bare pod expects no replacement.
      const isWanted = step.verb === 'evict' || controllerOf(pod) !== undefined
      if (!isWanted || !this.#counts(pod)) return
      const begun = this.#begin(step.time)
      begun.isDrain ||= step.verb === 'evict'
      this.#hit(begun, pod)
      if (!this.#openPhase()) this.#assessAt(step.time + millis(1))
      return
    }
    const isCordon = kind === 'Node' && (after as Node | undefined)?.spec.unschedulable
    const isRelated =
      isOnLostNode || kind === 'Node' || incident?.hit.has(objectId(subjectOf(object)))
    if ((isRelated || incident?.result) && !isCordon) this.#noteHelp()
  }

  #noteHelp(): void {
    if (this.#incident?.isOpen && this.#openPhase()) this.#incident.isHelped = true
  }

  #begin(time: Micros): Incident {
    const incident = this.#incident?.isOpen ? this.#incident : new Incident(time)
    this.#incident = incident
    incident.lastFaultAt = time
    incident.result = undefined
    this.#changedAt = time
    return incident
  }

  /** Whether a pod is the user's, and had no problem of its own. */
  #counts(pod: Pod): boolean {
    const isOwn = !isSystemNamespace(pod.metadata.namespace) && controllerOf(pod)?.kind !== 'Node'
    return isOwn && isPodActive(pod) && (isReady(pod) || !troubleOf(pod, this.#context))
  }

  #hit({ hit, barePods }: Incident, pod: Pod): void {
    const [kind = '', key = ''] = (this.#context.index.workloadOf(pod) ?? idOf(pod)).split(' ')
    const id = objectId({ kind, ...splitKey(key) })
    hit.add(id)
    if (kind === 'Pod') barePods.set(id, key)
  }

  /** Records what a problem adds to an incident. A mistake in a manifest isn't part of one. */
  #note(incident: Incident, { id, object, cause, source, pod: key = '' }: Entry): void {
    if (object && source && source.type !== 'object') {
      const pod = object.kind === 'Pod' ? this.#context.index.pods.get(key) : undefined
      if (pod && isPodActive(pod)) this.#hit(incident, pod)
      incident.hit.add(id)
    }
    incident.hadElection ||= cause?.type === 'electing'
    if (cause?.type === 'takeover') for (const role of cause.roles) incident.inactiveRoles.add(role)
  }

  #touch(time: Micros): void {
    if (!this.#incident?.isOpen && !this.#incident?.result?.isWhole) return
    this.#changedAt = time
    this.#assessAt(time + this.#pause(assessDelay))
  }

  #pause(min: Micros): Micros {
    return Math.max(min, pausePerPod * (this.#context.index.pods.size - freePodCount))
  }

  #assessAt(time: Micros): void {
    if (this.#nextAssessment <= time) return
    this.#nextAssessment = time
    this.#context.facts.observeAt(time, () => {
      if (this.#nextAssessment !== time) return
      this.#nextAssessment = Number.POSITIVE_INFINITY
      this.#assess(time)
    })
  }

  #assess(now: Micros): void {
    const incident = this.#incident as Incident
    const time = this.#changedAt ?? now
    this.#changedAt = undefined
    const diagnosis = this.#context.facts.diagnose()
    this.#diagnosis = diagnosis
    const problems = problemsOf(diagnosis)
    if (incident.isOpen) for (const problem of problems) this.#note(incident, problem)
    // The host's probe of the API differs between replays, so it gets no phase.
    const own = problems.filter(({ id, type, cause }) =>
      type === 'control-plane' ? cause?.type !== 'apiSilent' : incident.hit.has(id),
    )
    if (incident.isOpen) this.#advance(incident, own, { now, time })
    else if (own.length > 0 && incident.result?.isWhole) incident.result = undefined
    if (!incident.isOpen && !(incident.result?.isWhole && problems.length > 0)) return
    const awaited = incident.isOpen ? own : problems
    const isLong = awaited.length > 0 && awaited.every(({ wait }) => !wait || wait.until)
    this.#assessAt(now + this.#pause(isLong ? waitInterval : assessInterval))
  }

  /** Updates an open incident's phase and result. `time` is that of the latest change. */
  #advance(incident: Incident, own: readonly Entry[], { now, time }: Times): void {
    const { facts, index } = this.#context
    // A bare pod that is lost for good leaves nothing to wait for.
    const lostPods = new Map(
      [...incident.barePods].filter(([, key]) => isLostForGood(index.pods.get(key))),
    )
    const [lostPod] = lostPods.values()
    const open = own.filter(({ id }) => !lostPods.has(id))
    const isRestarting = incident.crashed.some(
      ({ machine, process }) =>
        facts.machine(machine)?.power === 'on' && !facts.isRunning(machine, process),
    )
    const phase = phaseOf(open, index, isRestarting)
    this.#enterPhase(incident, phase, time)
    const obstacle = phase
      ? obstacleText(open, this.#diagnosis as Diagnosis)
      : lostPod && lostPodText(splitKey(lostPod).name)
    const since = obstacle && obstacle.text === incident.result?.text ? incident.result.since : time
    incident.result = obstacle ? { isWhole: false, ...obstacle, since } : undefined
    const { to, isDrain, hasVisits, lastFaultAt } = incident
    const isSettled = now >= ((isDrain && to) || lastFaultAt) + settleTime
    if (phase || !(isSettled || (to && !isDrain && !hasVisits))) return
    incident.isOpen = false
    incident.result ??= this.#successOf(incident)
  }

  #openPhase(): Phase | undefined {
    const last = this.#phases.at(-1)
    return last?.to === undefined ? last : undefined
  }

  #enterPhase(incident: Incident, next: Omit<Phase, 'from'> | undefined, time: Micros): void {
    const open = this.#openPhase()
    if (open?.label === next?.label) return
    if (open) {
      this.#phases.pop()
      if (open.from < time) this.#phases.push({ ...open, to: time })
      incident.to = time
    }
    if (next) this.#phases.push({ ...next, from: time })
    if (this.#phases.length > phasesMax) this.#phases.shift()
  }

  /** Undefined if the fault hit nothing, or if the user has removed what it hit. */
  #successOf(incident: Incident): IncidentResult | undefined {
    const { from, to, hit, crashed, isHelped } = incident
    if (to === undefined) {
      const text = 'Nothing had to heal.'
      const detail = 'etcd kept its leader, and the controllers and the scheduler stayed active.'
      const since = incident.lastFaultAt
      return incident.hitsControlPlane ? { isWhole: true, text, detail, since } : undefined
    }
    const isWanted = (id: string) => entryOf(this.#diagnosis, id)?.counts?.wanted
    if (hit.size > 0 && ![...hit].some(isWanted)) return undefined
    const roles = [...incident.inactiveRoles].sort()
    const { leader } = quorumOf(this.#context.facts.etcd())
    const notes = [
      incident.hadElection && leader && `${leader.machine} now leads etcd.`,
      roles.length > 0 &&
        `${capitalize(formatList(roles))} ${pluralize(roles.length, 'is')} active again.`,
    ].filter(Boolean)
    if (notes.length === 0 && crashed.length === 1) notes.push(`${crashed[0]?.process} runs again.`)
    const text = verdictOf(to - from, isHelped)
    return { isWhole: true, text, detail: notes.join(' '), since: to }
  }
}

const isLostForGood = (pod: Pod | undefined) =>
  !pod || (!isPodActive(pod) && pod.status.phase !== 'Succeeded')

type Times = { readonly now: Micros; readonly time: Micros }

/** Returns what keeps a cluster from being whole: its control plane, workloads and Services. */
function problemsOf(diagnosis: Diagnosis | undefined): readonly Entry[] {
  const types: readonly Entry['type'][] = ['control-plane', 'workload', 'service']
  return (
    diagnosis?.entries.filter(({ type, state }) => state !== 'ok' && types.includes(type)) ?? []
  )
}
