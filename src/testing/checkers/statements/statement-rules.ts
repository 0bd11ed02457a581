// Checks every statement that the narrator shows (NR1), its color, and what it must not leave out.
import type { PersistentVolumeClaim, Pod, Service } from '#engine/api/generated/core-v1'
import { controllerOf } from '#engine/api/object'
import type { Cluster } from '#engine/cluster/cluster'
import type { ResultSummary } from '#engine/explain/results/report'
import {
  rankOf,
  type Statement,
  type StatementKind,
  wordsOf,
} from '#engine/explain/statements/statement'
import { recentSeconds } from '#engine/lab/state'
import type { StepId } from '#engine/sim/causes'
import { type Micros, seconds } from '#engine/sim/time'
import {
  effectDelayMax,
  lossDelayMax,
  outageDelayMax,
  statementDelayMax,
} from '../diagnosis-exemptions'
import type { InvariantReporter } from '../reporter'
import { accessChecks } from './access-checks'
import { actionChecks } from './action-checks'
import { clusterChecks, servesApi } from './cluster-checks'
import { type ChecksOf, Evidence, hasEnded, isAlive, isUsers, objectIn } from './evidence'
import { jobChecks } from './job-checks'
import { progressChecks } from './progress-checks'
import { requestChecks } from './request-checks'
import { idOf, type Named, nameOf, Witness } from './witness'
import { workloadChecks } from './workload-checks'

const checks: ChecksOf<Record<StatementKind, unknown>> = {
  ...actionChecks,
  ...workloadChecks,
  ...jobChecks,
  ...progressChecks,
  ...clusterChecks,
  ...requestChecks,
  ...accessChecks,
}

const holds = (statement: Statement, evidence: Evidence) =>
  (checks[statement.kind] as (statement: Statement, evidence: Evidence) => boolean)(
    statement,
    evidence,
  )

/** These are about the latest inputs, and not about the fault whose healing those go on with. */
const ownKinds = new Set<StatementKind>([
  'noPodChanged',
  'whyNoEffect',
  'nothingWritten',
  'replaced',
  'pacesDiffer',
])

/** A request that begins this soon after a Service is said to work must succeed. */
const promiseTime = seconds(4)

const outageWords = /nothing can be changed|changes have to wait|have stopped|was reset/

const workloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet']

/** Create it before the first action, and call `sample` as often as the narrator should be checked. */
export class StatementRules {
  /** The kinds that it has checked. */
  readonly shownKinds = new Set<StatementKind>()
  readonly #reporter: InvariantReporter
  readonly #witness: Witness
  /** When the headline or its detail last named each lost object. */
  readonly #saidAt = new Map<string, Micros>()
  /** The user's writes to workloads that were unharmed at that moment. */
  readonly #unharmedEdits = new Set<StepId>()
  /** When a Service was first said to work since the latest input. Undefined if none was. */
  #promisedAt: Micros | undefined
  /** The latest sample at which the API could be used. */
  #servedAt: Micros | undefined

  constructor(reporter: InvariantReporter, cluster: Cluster) {
    this.#reporter = reporter
    this.#witness = new Witness(cluster)
    // Machines have no history, so this can't be looked up later.
    cluster.sim.causes.subscribe(({ id, actor, object, time }) => {
      if (actor !== 'user' || !object || !workloadKinds.includes(object.kind)) return
      const recent = new Evidence(this.#witness, time - effectDelayMax, time - 1)
      if (!isHarmed(recent, object)) this.#unharmedEdits.add(id)
    })
  }

  sample(resultSummary: ResultSummary | undefined): void {
    if (!resultSummary) return
    const evidence = new Evidence(this.#witness, resultSummary.from, this.#witness.cluster.sim.now)
    const ownEvidence = evidence.since(resultSummary.ownFrom)
    const { statements, problem } = resultSummary
    const all = [...statements, ...(problem?.statements ?? []), ...(problem?.others ?? [])]
    const line = () => `"${all.flatMap(wordsOf).join(' ')}"`
    const assert = (isTrue: boolean, rule: string, fault: string) =>
      this.#reporter.assert(isTrue, rule, () => `${line()} ${fault}`)
    for (const statement of all) {
      this.shownKinds.add(statement.kind)
      assert(
        this.#isTrue(statement, ownKinds.has(statement.kind) ? ownEvidence : evidence),
        'NR1',
        `has the false ${statement.kind} "${wordsOf(statement).join(' ')}"`,
      )
    }
    assert(
      this.#keepsPromise(resultSummary, evidence),
      'NR1',
      'follows a false worksNow of a Service',
    )
    assert(
      resultSummary.tone !== 'good' || hasEarnedGreen(evidence),
      'NR2',
      "hasn't earned its green",
    )
    assert(this.#hasOwnFacts(resultSummary, evidence), 'NR3', "has an earlier action's facts")
    for (const lost of this.#unsaidLosses(resultSummary, evidence))
      assert(false, 'NR4', `doesn't lead with the loss of ${lost}`)
    if (servesApi(evidence)) this.#servedAt = evidence.at
    const isOutage = evidence.at > (this.#servedAt ?? evidence.at) + outageDelayMax
    const isSaid = all.some(
      (one) => 'entry' in one && one.entry.type === 'control-plane' && outageWords.test(one.text),
    )
    assert(!isOutage || isSaid, 'NR4', "doesn't say that the control plane can't be used")
  }

  /** A result is assessed a moment after a write, so it may be true of that moment. Progress may not. */
  #isTrue(statement: Statement, evidence: Evidence): boolean {
    if (holds(statement, evidence)) return true
    if (rankOf(statement) === 'progress') return false
    const since = evidence.at - statementDelayMax
    const times = this.#witness.writeTimes.slice(
      this.#witness.writeTimes.findLastIndex((time) => time < since) + 1,
    )
    return [since, ...new Set(times)].some((time) => holds(statement, evidence.asOf(time)))
  }

  /** Only the next requests show whether a Service works. With several, it is unknown which they were for. */
  #keepsPromise({ statements }: ResultSummary, e: Evidence): boolean {
    const isPromised = statements.some(
      (one) => one.kind === 'worksNow' && one.subjects.some(({ kind }) => kind === 'Service'),
    )
    const services = e.list<Service>('Service').filter((one) => isUsers(one) && one.spec.selector)
    if (e.since(this.#promisedAt ?? e.at).inputs[0]) this.#promisedAt = undefined
    if (isPromised && services.length === 1) this.#promisedAt ??= e.at
    const from = this.#promisedAt ?? e.at
    return !e
      .requests(from)
      .some(
        ({ startedAt, hasFailed }) =>
          hasFailed && from < startedAt && startedAt < from + promiseTime,
      )
  }

  /**
   * An edit of a workload shares its result only with earlier inputs that wrote that workload or its pods,
   * and with a machine's fault only while that harms it.
   */
  #hasOwnFacts({ step, from }: ResultSummary, e: Evidence): boolean {
    const input = e.inputs.find(({ id }) => id === step)
    if (!input?.object || !workloadKinds.includes(input.object.kind)) return true
    const own = e.inputs.filter(({ action }) => action === input.action)
    if (own[0]!.time <= from) return true
    const earlier = e.asOf(own[0]!.time - 1)
    const followsFault = earlier.inputs.some(({ verb }) => verb.startsWith('power'))
    return own.some(
      ({ id, object }) =>
        object &&
        ((workloadKinds.includes(object.kind) && !this.#unharmedEdits.has(id)) ||
          earlier.userWritesTo(object).length > 0 ||
          (!followsFault && earlier.podWritesOf(object).length > 0)),
    )
  }

  /** Returns the bare pods and the disks that are gone since the latest input, and were never in the lead. */
  #unsaidLosses({ lead, actedAt }: ResultSummary, e: Evidence): readonly string[] {
    const shown = [lead.headline.statement, lead.detail?.statement]
    const named = shown.flatMap((one) =>
      one?.kind === 'podsLost' ? one.pods : one?.kind === 'claimsLost' ? one.claims : [],
    )
    for (const one of named) this.#saidAt.set(idOf(one), e.at)
    const due = new Evidence(this.#witness, actedAt, e.at - lossDelayMax)
    const isStillGone = (name: Named) => name.kind !== 'Pod' || !isAlive(e.get<Pod>(name))
    return lossesIn(due)
      .filter(({ name, time }) => isStillGone(name) && (this.#saidAt.get(idOf(name)) ?? -1) < time)
      .map(({ name }) => idOf(name))
  }
}

function lossesIn(e: Evidence): readonly { readonly name: Named; readonly time: Micros }[] {
  const isLeaving = (namespace = '') =>
    !!e.latest({ kind: 'Namespace', name: namespace })?.metadata.deletionTimestamp
  const pods = e.writesOf<Pod>('Pod').filter((one) => {
    const pod = objectIn(one)
    const isFinished =
      hasEnded(pod) && !pod.status.conditions?.some(({ type }) => type === 'DisruptionTarget')
    return (
      isAlive(one.before) &&
      !isAlive(one.after) &&
      !controllerOf(pod) &&
      !isFinished &&
      !isLeaving(pod.metadata.namespace)
    )
  })
  const claims = e
    .writesOf<PersistentVolumeClaim>('PersistentVolumeClaim')
    .filter(({ before, after }) => {
      const name = before?.spec.volumeName
      return !after && name && !e.get({ kind: 'PersistentVolume', name })
    })
  return [...pods, ...claims]
    .filter((one) => isUsers(objectIn(one as never)) && one.step?.action?.origin !== 'kubarium')
    .map((one) => ({ name: nameOf(objectIn(one as never)), time: one.time }))
}

/** Green needs a pod that runs in each written workload that wants one, and no failure on the Visitors card. */
function hasEarnedGreen(e: Evidence): boolean {
  const written = workloadKinds
    .flatMap((kind) => e.writesOf(kind))
    .filter((one) => one.step?.actor === 'user')
  const lacksPods = written
    .map((one) => nameOf(objectIn(one)))
    .some(
      (name) => isUsers(e.latest(name)!) && e.wanted(name) > 0 && e.readyPodsOf(name).length === 0,
    )
  const failures = e.requests(e.at - seconds(recentSeconds)).filter(({ hasFailed }) => hasFailed)
  return !lacksPods && failures.length === 0
}

/** Whether a workload lacks a pod, has one out of reach, or has just had one written. */
const isHarmed = (e: Evidence, workload: Named): boolean =>
  e.readyPodsOf(workload).length < e.wanted(workload) ||
  e.podWritesOf(workload).length > 0 ||
  e
    .list<Pod>('Pod')
    .some((pod) => e.belongs(pod, workload) && !e.isInTouch(pod.spec.nodeName ?? ''))
