import type { Node, Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { containerStatusesOf } from '../../api/machinery/pod-containers'
import { isPodActive } from '../../api/machinery/pod-phase'
import { controllerOf, keyOf } from '../../api/object'
import { type LabCommand, slowVisitSeconds } from '../../lab/commands/commands'
import { capitalize, formatList } from '../../lab/explanations/words'
import type { IncidentResult, IncidentsInspection, Phase } from '../../lab/inspections/history'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { recentSeconds } from '../../lab/state'
import type { CauseStep } from '../../sim/causes'
import { type Micros, millis, seconds } from '../../sim/time'
import type { ClusterFacts, Visit } from './cluster-facts'
import type { Context } from './context'
import { hasReadyWorker } from './eviction-forecast'
import {
  apiEntrances,
  controlPlaneFinding,
  type Damage,
  type Finding,
  inactiveRoles,
  phaseTones,
  wantedPods,
  workloadFindings,
} from './incident-findings'
import { type Failures, failuresText, healingTimeText } from './incident-text'
import { beginsDeletion, type Change, type Narrator, namesOrCount } from './narrator'
import { idOf } from './object-index'
import { troubleOf } from './pod-trouble'
import { etcdLeader } from './quorum'

const faults =
  /^(powerOff|restart|isolate|splitNetwork|cutLink|crash\w+|removeWorker|(stop|delete)Instance)$/
const repairs = /^(powerOn|reconnect|healLink|healNetwork|addWorker|startInstance)$/
const phasesMax = 200
/** A burst of steps is assessed once, this long after its first, or 1 ms for each pod. */
const assessDelay = millis(100)
/** An open incident is also assessed at this interval, because not every change is a step. */
const assessInterval = seconds(1)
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
  /** The workloads and bare pods that were hit, by id, with the number of pods that they had. */
  readonly workloads = new Map<string, number>()
  /** The container ids that each pod had when one was killed, by the pod's key. */
  readonly killed = new Map<string, string>()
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

const containerIds = (pod: Pod) =>
  containerStatusesOf(pod)
    .map((one) => one.containerID)
    .join()

/** Follows each fault of the user's through its phases to a result. */
export class Incidents implements Narrator {
  readonly #context: Context<ClusterFacts>
  readonly #phases: Phase[] = []
  /** The latest incident. */
  #incident: Incident | undefined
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
    if (!result || isEarly) return { ...base, result: undefined }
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
      if (command.type === 'removeWorker') this.#hit(incident, index.podsOn(machine))
      const pod = object?.kind === 'Pod' && index.pods.get(`${object.namespace}/${object.name}`)
      if (pod) this.#hit(incident, [pod], true)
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
    const isOnLostNode = pod?.spec.nodeName && this.#isLost(pod.spec.nodeName, this.#damage())
    if (pod && beginsDeletion(change) && !isOnLostNode) {
      // The user who deletes a bare pod expects no replacement.
      const isWanted = step.verb === 'evict' || controllerOf(pod) !== undefined
      if (!isWanted || !this.#counts(pod)) return
      const begun = this.#begin(step.time)
      begun.isDrain ||= step.verb === 'evict'
      this.#hit(begun, [pod])
      if (!this.#openPhase()) this.#assess(step.time)
      return
    }
    const isCordon = kind === 'Node' && (after as Node | undefined)?.spec.unschedulable
    const isRelated = isOnLostNode || kind === 'Node' || incident?.workloads.has(idOf(object))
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

  #hit({ workloads, killed }: Incident, pods: readonly Pod[], isKilled = false): void {
    const { index } = this.#context
    for (const pod of pods.filter((one) => this.#counts(one))) {
      const id = index.workloadOf(pod) ?? idOf(pod)
      const isOther = (other: Pod) => isPodActive(other) && keyOf(other) !== keyOf(pod)
      if (!workloads.has(id)) workloads.set(id, 1 + index.podsOf(id).filter(isOther).length)
      if (isKilled && isReady(pod)) killed.set(keyOf(pod), containerIds(pod))
    }
  }

  #damage(): Damage {
    const { facts } = this.#context
    const entrances = apiEntrances(facts)
    return {
      hasReadyWorker: hasReadyWorker(this.#context),
      isDown: (machine) =>
        facts.machine(machine)?.power !== 'on' ||
        entrances.every((entrance) => facts.isLinkCut(machine, entrance)),
      isStale: (pod) => this.#incident?.killed.get(keyOf(pod)) === containerIds(pod),
    }
  }

  #isLost(machine: string, { isDown }: Damage): boolean {
    return isDown(machine) || !isReady(this.#context.index.node(machine))
  }

  #touch(time: Micros): void {
    if (!this.#incident?.isOpen && !this.#incident?.result?.isWhole) return
    this.#changedAt = time
    this.#assessAt(time + Math.max(assessDelay, millis(this.#context.index.pods.size)))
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
    const findings = this.#find(incident)
    if (!incident.isOpen) {
      if (findings.length > 0 && incident.result?.isWhole) incident.result = undefined
      return
    }
    this.#enterPhase(incident, phaseOf(findings), time)
    const isWaiting = findings.some(({ phase }) => phase)
    // A lost pod isn't the result while other pods are still healing.
    const blocked = findings.find(({ phase, obstacle }) => obstacle && (phase || !isWaiting))
    const [text, detail = ''] = blocked?.obstacle ?? []
    const since =
      text !== undefined && text === incident.result?.text ? incident.result.since : time
    incident.result = text === undefined ? undefined : { isWhole: false, text, detail, since }
    const { to, isDrain, hasVisits, lastFaultAt } = incident
    const isSettled = now >= ((isDrain && to) || lastFaultAt) + settleTime
    if (isWaiting || !(isSettled || (to && !isDrain && !hasVisits))) {
      const isLong = blocked?.phase || findings.some(({ phase }) => phase === 'waiting for')
      this.#assessAt(now + (isLong ? waitInterval : assessInterval))
      return
    }
    incident.isOpen = false
    incident.result ??= this.#successOf(incident)
  }

  #find(incident: Incident): readonly Finding[] {
    const context = this.#context
    const { index } = context
    // A copy reads etcd's members only once.
    const facts = { ...context.facts }
    const damage = this.#damage()
    const machines = incident.isOpen ? facts.machinesOf('worker', 'master') : []
    for (const machine of machines.filter((one) => this.#isLost(one, damage))) {
      const power = facts.machine(machine)?.power
      this.#hit(incident, index.podsOn(machine), power === 'off' || power === 'booting')
    }
    const finding = controlPlaneFinding(facts)
    incident.hadElection ||= finding?.phase === 'electing'
    const roles = finding?.phase === 'taking over' ? inactiveRoles(facts) : []
    for (const role of roles) incident.inactiveRoles.add(role)
    const isRestarting = incident.crashed.some(
      ({ machine, process }) => !damage.isDown(machine) && !facts.isRunning(machine, process),
    )
    return [
      ...(finding ? [finding] : []),
      ...(isRestarting ? [{ phase: 'starting' } as const] : []),
      ...[...incident.workloads].flatMap((workload) => workloadFindings(context, workload, damage)),
    ]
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
    const context = this.#context
    const { from, to, workloads, crashed, isHelped } = incident
    if (to === undefined) {
      const text = 'Nothing had to heal.'
      const detail = 'etcd kept its leader, and the controllers and the scheduler stayed active.'
      const since = incident.lastFaultAt
      return incident.hitsControlPlane ? { isWhole: true, text, detail, since } : undefined
    }
    const isWanted = ([id, before]: [string, number]) => wantedPods(context, id, before) > 0
    if (workloads.size > 0 && ![...workloads].some(isWanted)) return undefined
    const roles = [...incident.inactiveRoles].sort().map((role) => `the ${role}`)
    const be = roles.join() === 'the scheduler' ? 'is' : 'are'
    const notes = [
      incident.hadElection && `${etcdLeader(context.facts)} now leads etcd.`,
      roles.length > 0 && `${capitalize(formatList(roles))} ${be} active again.`,
    ].filter(Boolean)
    if (notes.length === 0 && crashed.length === 1) notes.push(`${crashed[0]?.process} runs again.`)
    const text = verdictOf(to - from, isHelped)
    return { isWhole: true, text, detail: notes.join(' '), since: to }
  }
}

function verdictOf(micros: Micros, isHelped: boolean): string {
  const after = `after ${healingTimeText(micros)}`
  return isHelped ? `Recovered ${after}, with your help.` : `Healed ${after}.`
}

/** Returns the phase of the most serious findings. Undefined if none has a phase. */
function phaseOf(findings: readonly Finding[]): Omit<Phase, 'from'> | undefined {
  for (const [label, tone] of Object.entries(phaseTones)) {
    const found = findings.filter(({ phase }) => phase === label)
    if (found.length === 0) continue
    const subjects = [...new Set(found.flatMap(({ subject }) => subject ?? []))].sort()
    const isWait = label === 'waiting for'
    return { label: `${label} ${namesOrCount(subjects, 'node')}`.trim(), tone, isWait }
  }
  return undefined
}
