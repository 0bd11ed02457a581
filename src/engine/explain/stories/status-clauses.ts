// Describes the writes that report how an object is doing.
import type { Node, Pod, Taint } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import {
  findCondition,
  hasCondition,
  isReady,
  readyCondition,
} from '../../api/machinery/conditions'
import { serviceNameLabel } from '../../api/networking/endpoint-slice'
import type { KubeObject } from '../../api/object'
import { stepObject } from '../../client/causes'
import { formatList } from '../../lab/explanations/words'
import type { CauseStep, StepObject } from '../../sim/causes'
import type { WriteClause } from './clause'
import { countOf, labelOf, shortenMessage } from './names'

/** The longest beginning of a condition's message that a sentence quotes. */
const messageStartLength = 160

/** The kinds whose conditions change whenever a pod does, so that a changed condition gets no sentence by default. */
const countingKinds: ReadonlySet<string> = new Set([
  'Deployment',
  'HorizontalPodAutoscaler',
  'Namespace',
  'Node',
  'Pod',
  'PodDisruptionBudget',
])

const pressureTypes = ['MemoryPressure', 'DiskPressure', 'PIDPressure']

interface Condition {
  readonly type: string
  readonly status: string
  readonly reason?: string | undefined
  readonly message?: string | undefined
}

interface Reporting extends KubeObject {
  readonly status?: {
    readonly conditions?: readonly Condition[]
    readonly phase?: string
    readonly readyReplicas?: number
    readonly numberReady?: number
    readonly loadBalancer?: {
      readonly ingress?: readonly { readonly ip?: string; readonly hostname?: string }[]
    }
  }
}

function quote(message: string | undefined): string {
  return message ? `: “${shortenMessage(message, messageStartLength)}”` : ''
}

/** Describes an update of a pod. Undefined if the pod's state is the same. */
export function describePod(step: CauseStep, before: Pod, after: Pod): WriteClause | undefined {
  const label = labelOf(step.object as StepObject)
  const isKubelet = step.actor === 'kubelet'
  const report = (verb: string, state: string, detail = ''): WriteClause => ({
    topic: state,
    text: `${verb} ${label} as ${state}${detail}`,
    plural: detail ? undefined : (counted) => `${verb} ${counted} as ${state}`,
    // A Terminating pod has already left its Services and its workload's count.
    weight: after.metadata.deletionTimestamp === undefined ? undefined : 'routine',
  })
  const { phase, nominatedNodeName, reason, message } = after.status
  if (nominatedNodeName && nominatedNodeName !== before.status.nominatedNodeName) {
    // The scheduler also nominates a node without preemption, while it waits for volumes.
    const weight = findCondition(after, 'PodScheduled') ? undefined : 'routine'
    return { topic: 'nominate', text: `nominated ${nominatedNodeName} for ${label}`, weight }
  }
  const [oldScheduled, scheduled] = [before, after].map((pod) => findCondition(pod, 'PodScheduled'))
  // A pod with ResourceClaims can wait for several objects in turn, so each new message of the scheduler is reported.
  const hasNewReason = after.spec.resourceClaims && scheduled?.message !== oldScheduled?.message
  if (scheduled?.status === 'False' && (oldScheduled?.status !== 'False' || hasNewReason)) {
    const state = scheduled.reason === 'SchedulerError' ? 'not scheduled' : 'Unschedulable'
    return report('marked', state, step.decision ? '' : quote(scheduled.message))
  }
  if (phase !== before.status.phase && (phase === 'Succeeded' || phase === 'Failed')) {
    return report('reported', phase, reason ? ` (${reason})${quote(message)}` : '')
  }
  const [oldResize, resize] = [before, after].map((pod) => findCondition(pod, 'PodResizePending'))
  if (resize?.reason !== oldResize?.reason) {
    const text = resize
      ? `marked the resize of ${label} as ${resize.reason}${quote(resize.message)}`
      : `accepted the resources of ${label}, which fit now`
    return { topic: `resize ${resize?.reason}`, text }
  }
  if (isKubelet && isReady(after) && !isReady(before)) {
    const isProbed = [...(after.spec.initContainers ?? []), ...after.spec.containers].some(
      ({ readinessProbe }) => readinessProbe,
    )
    const why = isProbed
      ? ', after its readiness probe passed'
      : ', with no readiness probe to wait for'
    return report('reported', 'ready', why)
  }
  if (isReady(after) !== isReady(before)) {
    return report(isKubelet ? 'reported' : 'marked', isReady(after) ? 'ready' : 'not ready')
  }
  return undefined
}

/** Describes an update of a node's readiness, pressure or taints. Undefined if they are the same. */
export function describeNode(before: Node, after: Node): WriteClause | undefined {
  const label = labelOf(stepObject('Node', after))
  const status = readyCondition(after)?.status
  if (status !== readyCondition(before)?.status) {
    const clause = (subject: string) =>
      status === 'Unknown'
        ? `set the Ready condition of ${subject} to Unknown, which shows as NotReady`
        : `reported ${subject} as ${status === 'True' ? 'Ready' : 'NotReady'}`
    return { topic: clause(''), text: clause(label), plural: clause }
  }
  const pressure = pressureTypes.find(
    (type) => hasCondition(before, type) !== hasCondition(after, type),
  )
  if (pressure) {
    const text = `reported that ${label} ${hasCondition(after, pressure) ? 'has' : 'no longer has'} ${pressure}`
    return { topic: `${pressure} ${hasCondition(after, pressure)}`, text }
  }
  const [old, present] = [before, after].map(({ spec }) => (spec.taints ?? []).map(taintText))
  const added = present?.filter((taint) => !old?.includes(taint)) ?? []
  const removed = old?.filter((taint) => !present?.includes(taint)) ?? []
  if (added.length + removed.length === 0) return undefined
  const taints = (list: readonly string[]) =>
    `the ${list.length > 1 ? 'taints' : 'taint'} ${formatList(list)}`
  const clause = (subject: string) =>
    added.length > 0
      ? `added ${taints(added)} to ${subject}`
      : `removed ${taints(removed)} from ${subject}`
  return { topic: clause(''), text: clause(label), plural: clause }
}

function taintText({ key, effect }: Taint): string {
  return `${key.replace('node.kubernetes.io/', '')}:${effect}`
}

/** Returns the names of the pods, or else the addresses, that a slice lists as ready. */
function readyEndpoints(slice: EndpointSlice | undefined): ReadonlySet<string> {
  const ready = (slice?.endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false)
  return new Set(ready.map(({ targetRef, addresses }) => targetRef?.name ?? addresses[0] ?? ''))
}

/** Describes a change of an EndpointSlice's ready endpoints. Undefined if they are the same. */
export function describeSlice(
  before: EndpointSlice | undefined,
  after: EndpointSlice,
): WriteClause | undefined {
  const name = after.metadata.labels?.[serviceNameLabel]
  if (name === undefined) return undefined
  const [old, present] = [readyEndpoints(before), readyEndpoints(after)]
  const added = [...present].filter((endpoint) => !old.has(endpoint))
  const isAdded = added.length > 0
  const subjects = isAdded ? added : [...old].filter((endpoint) => !present.has(endpoint))
  if (subjects.length === 0) return undefined
  const kind = [after, before].some((slice) => slice?.endpoints?.[0]?.targetRef) ? 'Pod' : 'address'
  const clause = (subject: string) =>
    isAdded
      ? `added ${subject} to the ready endpoints of Service ${name}`
      : `removed ${subject} from the ready endpoints of Service ${name}`
  const first = labelOf({ kind, namespace: '', name: subjects[0] as string })
  const text = clause(subjects.length > 1 ? countOf(subjects.length, kind) : first)
  return { topic: clause(''), kind, subjects, isAdded, text, plural: clause, omitsDecision: true }
}

/** Describes an update for which there is no more specific wording. Most such updates are only bookkeeping. */
export function describeStatus(
  object: StepObject,
  before: Reporting,
  after: Reporting,
): WriteClause {
  const label = labelOf(object)
  const clause = describeConditions(object, before, after) ?? describeAddress(label, before, after)
  if (clause) return clause
  const phase = after.status?.phase
  if (phase !== undefined && phase !== before.status?.phase) {
    const weight = object.kind === 'Pod' ? 'routine' : undefined
    return { topic: phase, text: `reported ${label} as ${phase}`, weight }
  }
  const ready = readyCount(after)
  const text =
    ready !== readyCount(before)
      ? `counted ${countOf(ready, 'Pod', 'ready')} in the status of ${label}`
      : `updated ${label}`
  return { topic: 'update', text, weight: 'routine' }
}

/** Returns the number of ready pods in a workload's status, and 0 for any other object. */
export function readyCount({ status }: Reporting): number {
  return status?.readyReplicas ?? status?.numberReady ?? 0
}

function describeConditions(
  object: StepObject,
  before: Reporting,
  after: Reporting,
): WriteClause | undefined {
  const label = labelOf(object)
  const progress = findCondition(after, 'Progressing')?.reason
  if (progress !== findCondition(before, 'Progressing')?.reason) {
    if (progress === 'ProgressDeadlineExceeded') {
      return { topic: progress, text: `marked the rollout of ${label} as failed (${progress})` }
    }
    // A Deployment's first ReplicaSet replaces nothing, so users don't think of it as a rollout.
    const isFirst = after.metadata.annotations?.['deployment.kubernetes.io/revision'] === '1'
    if (progress === 'NewReplicaSetAvailable' && !isFirst) {
      return { topic: progress, text: `marked the rollout of ${label} as complete` }
    }
  }
  if (countingKinds.has(object.kind)) return undefined
  const changed = after.status?.conditions?.findLast(
    ({ type, status }) => status !== (findCondition(before, type)?.status ?? 'False'),
  )
  if (!changed) return undefined
  const { type, status, reason, message } = changed
  if (type === 'ReplicaFailure') {
    return { topic: type, text: `reported ${reason} for ${label}${quote(message)}` }
  }
  const why = reason && reason !== type ? ` (${reason})` : ''
  const text =
    status === 'True' && (type === 'Complete' || type === 'Failed')
      ? `marked ${label} as ${type}${why}`
      : `set the condition ${type} of ${label} to ${status}${why}`
  // A Job gets SuccessCriteriaMet while its pods may still be terminating. The later Complete condition gets the row.
  const weight = type === 'SuccessCriteriaMet' ? 'routine' : undefined
  return { topic: `${type} ${status}`, text, weight }
}

function describeAddress(
  label: string,
  before: Reporting,
  after: Reporting,
): WriteClause | undefined {
  const [old, present = []] = [before, after].map(({ status }) =>
    (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip ?? hostname ?? ''),
  )
  const added = present.find((address) => !old?.includes(address))
  if (added === undefined) return undefined
  return { topic: 'address', text: `published the address ${added} for ${label}` }
}
