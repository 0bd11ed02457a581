// Says why an experiment ended as it did, from what was recorded during it.
import type { Deployment } from '../../api/generated/apps-v1'
import { isReady } from '../../api/machinery/conditions'
import { isStandIn } from '../../lab/calls/stand-in-images'
import { durationText, formatList } from '../../lab/explanations/words'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { groupBy } from '../../std/group-by'
import { listNames } from '../../transfer/remedies/obstacle'
import { type Experiment, nameOf, type Outcome, type Workload, type WorkloadId } from '../report'
import type { FailureGroup, FailureLog } from './failures'
import type { DataLoss } from './lost-data'
import { type PodHistory, type PodRecord, waitingReason } from './pod-history'

interface Facts {
  readonly experiment: Experiment
  readonly workloads: readonly Workload[]
  readonly pods: PodHistory
  readonly failures: FailureLog
  readonly losses: readonly DataLoss[]
  readonly finished: boolean
  /** The pods whose eviction is still being refused. */
  readonly refused: readonly PodRecord[]
  /** What the experiment's command printed to standard error, if it has ended. */
  readonly error: string | undefined
  readonly isCopy: boolean
}

/** Stands for the names of the workloads that share a sentence. */
const who = '{workloads}'
const sentencesMax = 3

export function explainOutcome(facts: Facts): Pick<Outcome, 'cause' | 'guesses'> {
  const { experiment, workloads, failures, losses, finished } = facts
  const down = failures.groups.filter(({ symptom }) => symptom === 'no pod')
  // The pod of a workload that is down also stops, or is dead. That adds nothing.
  const groups = failures.groups.filter(
    ({ workload, symptom }) =>
      symptom === 'no pod' ||
      symptom === 'starting' ||
      !down.some((one) => one.workload === workload),
  )
  const shared = [...groupBy(groups, (group) => failureText(group, facts))].slice(0, sentencesMax)
  const sentences = [
    ...shared.map(([text, all]) =>
      withNames(
        text,
        all.flatMap(({ workload }) => workload ?? []),
      ),
    ),
    ...(finished ? [] : [blockText(facts)]),
    ...losses.map(
      ({ workload, reason }) =>
        `The new pod of ${nameOf(workload)} starts without the data, because ${reason}.`,
    ),
  ]
  const involved = groups.length > 0 ? groups.map(({ workload }) => workload) : experiment.workloads
  const guesses = workloads
    .filter(({ id, use }) => involved.includes(id) && (groups.length > 0 || use === 'optional'))
    .flatMap(({ guess }) => guess ?? [])
  return {
    cause: sentences.join(' ') || survivalText(facts),
    guesses: [...new Set(guesses), ...startGuess(groups, facts)],
  }
}

function withNames(text: string, workloads: readonly WorkloadId[]): string {
  const names = listNames(workloads.map(nameOf))
  const verbs =
    workloads.length > 1
      ? `${names} ${text.includes(' has no ') ? '' : 'each '}have`
      : `${names} has`
  return text.replace(`${who} has`, () => verbs).replace(who, () => names)
}

function failureText({ workload = '', symptom, text = '' }: FailureGroup, facts: Facts): string {
  const records = facts.pods.of(workload)
  const containers = records[0]?.pod.spec.containers ?? []
  switch (symptom) {
    case 'no pod':
      return downText(workload, facts)
    case 'dead pod':
      return `Some requests for ${who} go to a pod without power, until Kubernetes marks its Node as NotReady.`
    case 'starting':
      return containers.some(({ readinessProbe }) => readinessProbe)
        ? `A new pod of ${who} passes its readiness probe before it can respond.`
        : `${who} has no readiness probe, so a new pod gets requests before it listens.`
    case 'stopping':
      return `A terminating pod of ${who} stops listening while requests still arrive.`
    default:
      return text
  }
}

/** Explains why a workload had no pod that served. */
function downText(id: WorkloadId, facts: Facts): string {
  const { pods, experiment } = facts
  const [, kind] = id.split('/')
  const old = pods.of(id).filter(({ createdAt }) => createdAt === undefined)
  const added = pods
    .of(id)
    .filter(({ createdAt, deletion }) => createdAt !== undefined && !deletion)
  const nodes = formatList([...new Set(old.map(({ pod }) => pod.spec.nodeName ?? ''))])
  const isDead = old.some((record) => pods.isDead(record))
  const isOne = old.length === 1
  const where = isDead || experiment.kind === 'drain' ? `, ${isOne ? '' : 'all '}on ${nodes}` : ''
  const had = `${who} has ${isOne ? 'one pod' : `${old.length} pods`}${where}.`
  if (kind === 'Pod') return `${who} has no controller, so nothing replaces it.`
  const [first] = added
  if (!first) return `${had} ${unreplacedText(kind, old)}`
  const wait = isDead ? ` It is replaced only after ${roughDuration(first.createdAt ?? 0)}.` : ''
  if (!added.some(({ pod }) => isReady(pod))) {
    const reason = first.awaitedDisk
      ? `waits for its disk, which is still attached to ${nodes}`
      : waitingReason(first.pod)
    return `${had}${wait} The new pod ${reason}.`
  }
  if (isDead) {
    const disk = first.awaitedDisk ? ' The new pod then waits for its disk.' : ''
    const isEvicted = old.some(({ deletion }) => deletion?.actor === 'taint-eviction-controller')
    const reason = isEvicted ? ', when its toleration of the unreachable Node runs out' : ''
    return `${had} A pod is replaced only after ${roughDuration(first.createdAt ?? 0)}${reason}.${disk}`
  }
  if (experiment.kind !== 'rollout') return `${had} Nothing serves until a new pod is ready.`
  const { object } = facts.workloads.find((one) => one.id === id) ?? {}
  const strategy = (object as Deployment | undefined)?.spec.strategy
  const rule =
    kind !== 'Deployment'
      ? `A ${kind}`
      : strategy?.type === 'Recreate'
        ? 'The strategy Recreate'
        : 'With its maxUnavailable, the rollout'
  return `${had} ${rule} stops the old ${isOne ? 'pod' : 'pods'} before a new one is ready.`
}

/** Rounds to five seconds, so that pods that are evicted together share a sentence. */
const roughDuration = (micros: number) => durationText(Math.round(micros / 5e6) * 5e6)

function unreplacedText(kind: string | undefined, old: readonly PodRecord[]): string {
  if (kind === 'DaemonSet') return "A DaemonSet's pod isn't replaced on another Node."
  if (!old.some(({ deletion }) => deletion))
    return "Nothing evicts it during the experiment, so it isn't replaced."
  if (kind === 'StatefulSet' && !old.some(({ isGone }) => isGone)) {
    return "A StatefulSet's pod isn't replaced while its Node is unreachable."
  }
  return old.some(({ isGone }) => isGone)
    ? 'Its controller creates no new pod.'
    : "Its controller waits for the old pod to end, which an unreachable Node can't confirm."
}

function blockText({ experiment, pods, refused, error }: Facts): string {
  const [first] = refused
  const waiting = pods.all.find(
    ({ createdAt, deletion, pod, workload }) =>
      createdAt !== undefined &&
      !deletion &&
      !isReady(pod) &&
      (first ? workload === first.workload : experiment.workloads.includes(workload)),
  )
  const reason = waiting?.awaitedDisk
    ? 'waits for its disk, which the old pod still uses on another Node'
    : waiting && waitingReason(waiting.pod)
  const pending = waiting ? `The new pod of ${nameOf(waiting.workload)} ${reason}.` : ''
  if (first) {
    const message = first.refusal?.message.replace(/\.$/, '')
    return `A pod of ${nameOf(first.workload)} can't be evicted. ${message}. ${pending}`.trim()
  }
  const refusal = error?.split('\n').findLast((line) => /^(error|cannot)/i.test(line))
  if (pending) return pending
  return refusal ? `kubectl reports "${refusal}".` : "It hasn't ended after 10 minutes."
}

function survivalText({ experiment: { kind, workloads: touched }, workloads }: Facts): string {
  const hit = workloads.filter(
    ({ id, namespace }) => touched.includes(id) && !isSystemNamespace(namespace),
  )
  if (hit.length === 0) {
    return kind === 'leader' || kind === 'quorum'
      ? "Running pods and their Services don't need the control plane."
      : "None of the app's pods that get visits is there."
  }
  const isOptional = hit.every(({ use }) => use === 'optional')
  return isOptional ? `Only optional calls go to ${listNames(hit.map(({ name }) => name))}.` : ''
}

/** The length of a short outage depends on how long the program takes to start. */
function startGuess(groups: readonly FailureGroup[], { pods, isCopy }: Facts): readonly string[] {
  const names = groups.flatMap(({ workload = '', symptom }) => {
    const records = pods.of(workload)
    const isTimed =
      symptom === 'starting' || (symptom === 'no pod' && !records.some((one) => pods.isDead(one)))
    const isGuessed = isCopy || records[0]?.pod.spec.containers.some(isStandIn)
    return isTimed && isGuessed && !isSystemNamespace(workload.split('/')[0])
      ? nameOf(workload)
      : []
  })
  return names.length > 0
    ? [`The start time of ${listNames(names)} is a guess, because only a stand-in runs.`]
    : []
}
