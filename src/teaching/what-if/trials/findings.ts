// Decides which flaw of which workload did the harm that an experiment recorded.
import type { Deployment } from '#engine/api/generated/apps-v1'
import type { Diagnosis } from '#engine/lab/diagnosis/diagnosis'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import { seconds } from '#engine/sim/time'
import type { DataLoss, DataStore } from '../databases'
import { keepsState } from '../fixes/propose'
import {
  type Experiment,
  type Finding,
  type Flaw,
  nameOf,
  recoverySeconds,
  type TestedWorkload,
  type VisitOutcome,
} from '../report'
import { flawsText } from '../text/flaws'
import { commonText, diagnosisText, downText, guessesOf, startText, stopText } from './cause-text'
import { findDataOnEmptyDir } from './data/empty-dir'
import type { FailureGroup } from './failures'
import type { OutageLog } from './outages'
import type { PodHistory, PodRecord } from './pod-history'
import { periodSeconds } from './visits'

interface Facts {
  readonly experiment: Experiment
  readonly workloads: readonly TestedWorkload[]
  readonly stores: readonly DataStore[]
  readonly pods: PodHistory
  readonly diagnosis: Diagnosis
  readonly failures: readonly FailureGroup[]
  readonly outages: OutageLog
  /** The workloads of which two servers opened one data directory. */
  readonly shared: ReadonlySet<string>
  readonly finished: boolean
  /** Whether visits succeeded at the end. */
  readonly isCalm: boolean
  /** The pods whose eviction is still being refused. */
  readonly refused: readonly PodRecord[]
  /** What the experiment's command printed to standard error, if it has ended. */
  readonly error: string | undefined
}

export function explainOutcome(
  facts: Facts,
): Pick<VisitOutcome, 'findings' | 'common' | 'cause' | 'guesses'> {
  const { experiment, workloads, pods, failures, outages } = facts
  if (experiment.losesOnlyNode) return explainOnlyNodeLoss(facts)
  const findings: Finding[] = []
  const sentences: string[] = []
  for (const workload of workloads) {
    const own = findingsOf(workload, facts)
    const flaws = own.map(({ flaw }) => flaw)
    if (own.length > 0) sentences.push(`${workload.name} ${flawsText(flaws, workload)}.`)
    sentences.push(...new Set(own.map(({ cause }) => cause)))
    findings.push(...own)
  }
  const isCommon = ({ workload, symptom }: FailureGroup) =>
    !workloads.some(({ id }) => id === workload) ||
    (symptom === 'dead pod' && !outages.byWorkload.has(workload ?? ''))
  const isExplained = findings.some(
    ({ workload, isLasting }) =>
      isLasting && workloads.some(({ id, use }) => id === workload && use === 'required'),
  )
  // Without a quorum, no app recovers.
  const lasting =
    isExplained || experiment.losesQuorum
      ? undefined
      : failures.find((group) => lasts(group, facts))
  if (lasting) {
    const finding = lastingFinding(lasting, facts)
    findings.push(finding)
    sentences.push(finding.cause)
  }
  if (experiment.placement && findings.length > 0)
    sentences.push(`The experiment made the scheduler prefer ${experiment.placement}.`)
  const common = new Set(failures.filter((one) => one !== lasting && isCommon(one)).map(commonText))
  if (Object.keys(outages.deadEndpoints).some((id) => !outages.byWorkload.has(id)))
    common.add(commonText({ symptom: 'dead pod' }))
  if (!facts.finished && !findings.some(({ harm }) => harm === 'blocked'))
    common.add(unfinishedText(facts))
  if (experiment.losesQuorum && common.size > 0)
    common.add('Without a quorum, no Node becomes NotReady.')
  const cause = [...sentences, ...common].join(' ') || survivalText(experiment)
  const guesses = workloads.flatMap((workload) => guessesOf(workload, findings, pods))
  return { findings, common: [...common], cause, guesses: [...new Set(guesses)] }
}

/** No replica, probe or budget helps without a node, so the outage is no flaw of the app. */
function explainOnlyNodeLoss(facts: Facts): ReturnType<typeof explainOutcome> {
  const { experiment, workloads, pods, finished, outages } = facts
  const findings = workloads
    .flatMap((workload) => findingsOf(workload, facts))
    .filter(({ harm, flaw }) => harm === 'data' || (harm === 'blocked' && flaw === 'no controller'))
  const common = [
    outages.byWorkload.size > 0 &&
      `Only ${experiment.machines[0]} runs pods, so the app is down without it. Preventing that takes another worker.`,
    !finished && !findings.some(({ harm }) => harm === 'blocked') && unfinishedText(facts),
  ].filter((text) => text !== false)
  const cause = [...new Set(findings.map((one) => one.cause)), ...common].join(' ')
  const guesses = workloads.flatMap((workload) => guessesOf(workload, findings, pods))
  return { findings, common, cause, guesses }
}

const lasts = ({ times }: FailureGroup, { isCalm, pods }: Facts) =>
  !isCalm && pods.elapsed - Math.max(...times) <= seconds(2 * recoverySeconds)

/** Reports visits that still fail for no known flaw, at the workload that they need. */
function lastingFinding(group: FailureGroup, { workloads, diagnosis }: Facts): Finding {
  const { id = '' } =
    workloads.find((one) => one.id === group.workload) ??
    workloads.find(({ use }) => use === 'required') ??
    {}
  const own =
    group.symptom && id === group.workload ? 'Requests to its pods still fail.' : commonText(group)
  const cause = `${own} ${diagnosisText(diagnosis, group.workload ?? id)}`.trim()
  const harm = { harm: 'errors', seconds: periodSeconds(group.times), isLasting: true } as const
  return { ...harm, workload: id, flaw: 'no recovery', cause }
}

export function lossFinding(loss: DataLoss, stores: readonly DataStore[]): Finding {
  const { workload, reason } = loss
  const { record } = stores.find((store) => store.workload === workload) ?? {}
  const cause = `A test ${record} in ${nameOf(workload)} was gone afterwards, because ${reason}.`
  return { workload, flaw: 'lost data', harm: 'data', seconds: 0, cause, loss }
}

type OwnFinding = Omit<Finding, 'workload'>

function findingsOf(workload: TestedWorkload, facts: Facts): readonly Finding[] {
  const { id } = workload
  const groups = facts.failures.filter((group) => group.workload === id)
  const outage = outageFinding(workload, groups, facts)
  const earlySeconds = facts.outages.earlyStarts.get(id)?.size ?? 0
  const hasFailed = (wanted: string) => groups.some(({ symptom }) => symptom === wanted)
  // A pod's stop adds nothing to an outage, and delaying it would endanger a shared directory.
  const stopMatters = !outage && !facts.shared.has(id)
  const stopsEarly = facts.outages.earlyStops.has(id) && stopMatters && !workload.isMinor
  const cause = 'A new pod starts on the same volume while the old one still runs.'
  const all: (OwnFinding | false | undefined)[] = [
    facts.shared.has(id) && { flaw: 'shared directory', harm: 'data', seconds: 0, cause },
    emptyDirFinding(workload, facts),
    outage,
    stopsEarly &&
      !hasFailed('stopping') && {
        flaw: 'early stop',
        harm: 'closed',
        seconds: 0,
        cause: stopText(workload),
      },
    earlySeconds > 0 &&
      !hasFailed('starting') && {
        ...startFinding(workload, earlySeconds, facts.pods),
        harm: 'closed',
      },
    ...groups
      .filter(({ symptom }) => stopMatters || symptom !== 'stopping')
      .map((group) => errorsFinding(workload, group, facts)),
    !facts.finished && blockFinding(workload, facts),
  ]
  return all.flatMap((finding) => (finding ? { workload: id, ...finding } : []))
}

/** A store has a record instead, unless it is a cache or may be replicated. */
function emptyDirFinding({ id }: TestedWorkload, { stores, pods }: Facts): OwnFinding | undefined {
  if (
    stores.some(
      ({ workload, role, container }) => workload === id && (container || role === 'cache'),
    )
  )
    return undefined
  const deleted = pods.of(id).find(({ deletion }) => deletion)
  const path = deleted && findDataOnEmptyDir(deleted.pod.spec)
  if (!path) return undefined
  const cause = `${path} is on an emptyDir, which is deleted with its pod. That it holds data is a guess from its name.`
  return { flaw: 'guessed loss', harm: 'data', seconds: 0, cause }
}

const probeFlawOf = ({ id }: TestedWorkload, pods: PodHistory): Flaw =>
  pods.of(id)[0]?.pod.spec.containers.some((one) => one.readinessProbe) ? 'early probe' : 'no probe'

function startFinding(workload: TestedWorkload, length: number, pods: PodHistory): OwnFinding {
  const cause = startText(workload, pods)
  return { harm: 'errors', seconds: length, flaw: probeFlawOf(workload, pods), cause }
}

function outageFinding(
  workload: TestedWorkload,
  groups: readonly FailureGroup[],
  facts: Facts,
): OwnFinding | undefined {
  const { outages, pods } = facts
  const outage = outages.byWorkload.get(workload.id)
  // An outage between two checks can still fail a visit.
  const { times = [] } = groups.find(({ symptom }) => symptom === 'no pod') ?? {}
  const length = outage?.times.length ?? periodSeconds(times)
  if (length === 0) return undefined
  const isLasting = outages.down.includes(workload)
  const harm = { harm: outage ? 'down' : 'errors', seconds: length, isLasting } as const
  if (outage?.pod === 'old') {
    const follows = [...outages.byWorkload].some(
      ([id, { pod }]) =>
        pod !== 'old' && outages.wasDown(id, outage.times.at(-1) ?? 0, seconds(recoverySeconds)),
    )
    const cause = 'The fault spares a pod of it, but that pod crashes or fails its probe.'
    return follows && (!isLasting || outages.down.length > 1)
      ? undefined
      : { ...harm, flaw: 'dependent', cause }
  }
  const flaw = outageFlaw(
    workload,
    outage?.pod === 'new' && outages.earlyStarts.has(workload.id),
    facts,
  )
  const isEarly = flaw === 'no probe' || flaw === 'early probe'
  return {
    ...harm,
    flaw,
    cause: isEarly ? startText(workload, pods) : downText(workload, facts),
  }
}

function outageFlaw(workload: TestedWorkload, hadNewPod: boolean, facts: Facts): Flaw {
  const { kind, machines } = facts.experiment
  const isOne = workload.pods.length === 1
  const probeFlaw = probeFlawOf(workload, facts.pods)
  if (workload.kind === 'Pod') return 'no controller'
  if (kind === 'rollout' || kind === 'bad-image') {
    const { strategy } = (workload.object as Deployment).spec
    if (strategy?.type === 'RollingUpdate' && hadNewPod) return probeFlaw
    if (isOne && (!strategy || keepsState(workload))) return 'one pod'
    return hadNewPod && !strategy ? probeFlaw : 'stops first'
  }
  if (isOne) return 'one pod'
  if (hadNewPod) return probeFlaw
  const nodes = [...new Set(workload.pods.map(({ node }) => node))]
  if (!nodes.every((node) => machines.includes(node))) return 'other'
  if (nodes.length === 1) return 'one node'
  if (kind === 'zone') return 'one zone'
  return kind === 'upgrade' && !workload.hasBudget ? 'no budget' : 'other'
}

function errorsFinding(
  workload: TestedWorkload,
  group: FailureGroup,
  facts: Facts,
): OwnFinding | undefined {
  const { symptom, text, times } = group
  const isLasting = lasts(group, facts)
  const harm = { harm: 'errors', seconds: periodSeconds(times) } as const
  if (symptom === 'stopping') return { ...harm, flaw: 'early stop', cause: stopText(workload) }
  if (symptom === 'starting') return startFinding(workload, harm.seconds, facts.pods)
  if (symptom === 'unready') {
    const cause = 'Its Service has publishNotReadyAddresses, so dead and starting pods stay in it.'
    return { ...harm, isLasting, flaw: 'unready endpoints', cause }
  }
  return text ? { ...harm, isLasting, flaw: 'other', cause: text } : undefined
}

function blockFinding({ id, kind }: TestedWorkload, facts: Facts): OwnFinding | undefined {
  const { experiment, diagnosis, refused } = facts
  const harm = { harm: 'blocked', seconds: 0 } as const
  const wait = diagnosisText(diagnosis, id)
  const { refusal } = refused.find(({ workload }) => workload === id) ?? {}
  if (refusal) {
    const cause = `${refusal.message.replace(/\.$/, '')}. ${wait}`.trim()
    return { ...harm, flaw: 'strict budget', cause }
  }
  if (!experiment.workloads.includes(id)) return undefined
  if (experiment.kind === 'rollout')
    return { ...harm, flaw: 'stuck rollout', cause: wait || unfinishedText(facts) }
  const cause = 'kubectl drain refuses to delete such a pod without --force.'
  const isRefused = kind === 'Pod' && experiment.machines.length > 0
  return isRefused ? { ...harm, flaw: 'no controller', cause } : undefined
}

function unfinishedText({ error, refused: [first] }: Facts): string {
  if (first) {
    const owner = isSystemNamespace(first.pod.metadata.namespace) ? "the cluster's " : ''
    return `A disruption budget refuses the eviction of ${owner}${nameOf(first.workload)}.`
  }
  const line = error?.split('\n').findLast((one) => /^(error|cannot)/i.test(one))
  return line ? `kubectl reports "${line}".` : "The command hasn't ended after 10 minutes."
}

function survivalText({ kind, workloads }: Experiment): string {
  if (workloads.length > 0) return kind === 'bad-image' ? 'Old pods keep running.' : ''
  return kind === 'leader' || kind === 'quorum'
    ? "Running pods and their Services don't need the control plane."
    : 'No tested pod runs there.'
}
