// Decides which steps of the cause record get an auto-pause, and writes each auto-pause's short label.

import type { Node, Pod } from '../../api/generated/core-v1'
import { hasCondition, isReady, readyCondition } from '../../api/machinery/conditions'
import { serviceNameLabel } from '../../api/networking/endpoint-slice'
import type { KubeObject } from '../../api/object'
import {
  type ContainerDetail,
  type ElectionDetail,
  refusalOf,
  type Write,
  writeOf,
} from '../../client/causes'
import type { AutoPauseSource } from '../../lab/explanations/auto'
import { formatCount } from '../../lab/explanations/words'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { CauseStep, StepObject } from '../../sim/causes'
import { endLabel } from '../effects/effect-text'
import { type PodWrite, podEndOf } from '../effects/pod-ends'
import type { Clause } from '../stories/clause'
import { writtenRevision } from '../stories/helm-steps'
import { countOf, labelOf } from '../stories/names'
import { reconciledObject } from '../stories/reconciled-object'
import { describeStep } from '../stories/step-clauses'

/** The part of a pod's life that a pod has yet to finish. */
export type PodStage = 'unscheduled' | 'starting' | 'unready'

export interface ShownDecision {
  /** Decisions of one actor with the same topic share an auto-pause, even if they are about different workloads. */
  readonly topic: string
  /** Returns the label for `count` similar decisions that changed `targetCount` different objects. */
  text(count: number, targetCount: number): string
  /** How many decisions the step counts as, such as 3 for a write that adds three endpoints. Defaults to 1. */
  readonly count?: number
  /** What the decision changed. Defaults to the step's object. */
  readonly target?: StepObject | undefined
  readonly source?: AutoPauseSource | undefined
  /** More similar decisions are expected while any of the action's pods hasn't got past this stage. */
  readonly awaits?: PodStage
  /** True if a lost node leads to one such decision for each of its pods. */
  readonly followsLoss?: boolean
  /** True if a later round, as of a rollout or a crash loop, gets an auto-pause again. */
  readonly repeats?: boolean
}

/** The longest reason, in characters, that a label includes. A longer one would make the label too long to skim. */
const reasonLengthMax = 32
const plainLengthMax = 64

/** These actors get no auto-pause: they create every namespace's default objects, or do the cluster's own upkeep. */
const silentActors = /^(kube-apiserver|kubeadm|serviceaccount-controller|root-ca-.*|http-client)$/

/** Returns the decision in a component's step. Undefined if the step gets no auto-pause. */
export function decisionOf(step: CauseStep): ShownDecision | undefined {
  if (silentActors.test(step.actor)) return undefined
  if (step.actor === 'etcd') return electionOf(step)
  const { object } = step
  if (!object) return undefined
  const write = writeOf(step)
  const isControlPlane = /^kube-(scheduler|controller-manager)$/.test(object.name)
  if (isSystemNamespace(object.namespace) && !isControlPlane) return undefined
  if (object.kind === 'Lease') {
    const isTakeover = write && !describeStep(step).weight
    const text = () => 'got the Lease: took over as the active one'
    return isTakeover ? { topic: 'lease', text } : undefined
  }
  if (step.verb === 'markUnhealthy') {
    return { topic: step.verb, text: () => `stopped using ${object.name}` }
  }
  const refusal = refusalOf(step)
  if (!write && !refusal) return podActionOf(step, object)
  const clause = describeStep(step)
  if (clause.weight) return undefined
  if (write) return writeDecisionOf(step, write, clause)
  const text = () =>
    `couldn't ${refusal?.info.verb} ${countOf(1, object.kind)}: the API server refused`
  return { topic: `refused ${object.kind}`, text }
}

function electionOf({ verb, detail }: CauseStep): ShownDecision | undefined {
  const { memberCount = 1, hasQuorum } = (detail ?? {}) as Partial<ElectionDetail>
  const majority = Math.floor(memberCount / 2) + 1
  const texts: { readonly [verb: string]: string } = {
    timeout: 'lost its leader: asked for votes',
    elect: `got ${majority} of ${memberCount} votes: became the leader`,
    stepDown: hasQuorum ? 'stepped down as the leader' : 'lost its majority: stepped down',
  }
  const text = texts[verb]
  return text === undefined || memberCount === 1 ? undefined : { topic: verb, text: () => text }
}

function podActionOf(step: CauseStep, object: StepObject): ShownDecision | undefined {
  const { verb } = step
  if (object.kind !== 'Pod') return undefined
  if (verb === 'evictPod')
    return { topic: verb, text: (count) => endLabel({ reason: 'evicted' }, pods(count)) }
  const detail = (step.detail ?? {}) as Partial<ContainerDetail>
  const { image = '', reason = '', exitCode, isRestart } = detail
  const source = { object, field: 'image', image } as const
  switch (verb) {
    case 'start': {
      const did = isRestart ? 'restarted' : 'started'
      const text = (count: number) => `${did} ${formatCount(count, 'container')}`
      return did === 'started'
        ? { topic: did, text, source, awaits: 'starting' }
        : { topic: did, text, repeats: true }
    }
    case 'pullFailed':
      return { topic: verb, text: () => `couldn't pull ${image}`, source }
    case 'startFailed':
      return { topic: verb, text: (count) => `couldn't start ${pods(count)}` }
    case 'backOff':
      return { topic: verb, text: () => `delayed the next try (${reason})` }
    case 'probe': {
      const probe = /^(\w+)ProbeFailed$/.exec(reason)?.[1]?.toLowerCase()
      return probe ? { topic: reason, text: () => `saw the ${probe} probe fail` } : undefined
    }
    case 'exit': {
      const how = reason === 'OOMKilled' ? 'run out of memory' : `exit with code ${exitCode}`
      return exitCode ? { topic: verb, text: () => `saw a container ${how}` } : undefined
    }
    default:
      return undefined
  }
}

const pods = (count: number) => countOf(count, 'Pod')

/** An empty cause record for `podEndOf`: a label is too short for the details that earlier steps would add. */
const noSteps = { step: () => undefined }

type Scalable = KubeObject & { readonly spec?: { readonly replicas?: number } }

function writeDecisionOf(step: CauseStep, write: Write, clause: Clause): ShownDecision | undefined {
  const object = step.object as StepObject
  const [before, after] = [write.before, write.after] as readonly (Scalable | undefined)[]
  const owner = reconciledObject(step)
  if (object.kind === 'EndpointSlice') return endpointsOf(after, clause)
  if (object.kind === 'Node') {
    if (!before || !after) return plainDecisionOf(clause)
    const [old, status] = [before, after].map((node) => readyCondition(node as Node)?.status)
    if (status === old) return undefined
    const state = status === 'True' ? 'Ready' : 'NotReady'
    const did = status === 'Unknown' ? 'got no heartbeat: marked' : 'reported'
    const text = (count: number) =>
      `${did} ${count > 1 ? countOf(count, 'Node') : object.name} ${state}`
    return { topic: state, text }
  }
  const isRemoval = step.verb === 'delete' || step.verb === 'evict'
  if (isRemoval && before?.metadata.deletionTimestamp) return undefined
  if (object.kind === 'Pod' && before && after && !isRemoval) {
    return podChangeOf(step, before as Pod, after as Pod)
  }
  if (object.kind === 'ReplicaSet' && !before && owner?.kind === 'Deployment') {
    const text = (count: number) =>
      `created ${count > 1 ? countOf(count, object.kind) : replicaSetName(after)}`
    return { topic: 'created', text, source: { object: owner, field: 'template' } }
  }
  if (!before || isRemoval) {
    const isPod = object.kind === 'Pod'
    const end = isPod
      ? podEndOf({ before, after, step } as PodWrite, noSteps, undefined)
      : undefined
    const did = (what: string) =>
      end ? endLabel(end, what) : `${before ? 'deleted' : 'created'} ${what}`
    const from = end?.reason === 'evicted' && owner?.kind === 'Node' ? ` from ${owner.name}` : ''
    const isForOwner = object.kind === 'Pod' && owner !== undefined && owner.kind !== 'Node'
    return {
      topic: did(object.kind) + from,
      text: (count) => withReason(step, did(countOf(count, object.kind)) + from, count),
      // A new pod isn't drawn on a node until it is scheduled, so the auto-pause points at its owner.
      target: !before && object.kind === 'Pod' ? owner : object,
      source: isForOwner ? { object: owner, field: 'replicas' } : undefined,
      repeats: object.kind === 'Pod',
      followsLoss: object.kind === 'Pod',
    }
  }
  const [from, to] = [before.spec?.replicas, after?.spec?.replicas]
  if (from === undefined || to === undefined || from === to) return plainDecisionOf(clause)
  const what = object.kind === 'ReplicaSet' ? replicaSetName(after, to) : object.name
  return { topic: `scaled ${to > from}`, text: () => `scaled ${what} from ${from} to ${to}` }
}

/** Names a ReplicaSet by its revision, as the stage does, if it may be one of several. */
function replicaSetName(set: KubeObject | undefined, size?: number): string {
  const annotation = (name: string) =>
    set?.metadata.annotations?.[`deployment.kubernetes.io/${name}`]
  const revision = annotation('revision') ?? '1'
  const isOnly =
    revision === '1' && (size === undefined || `${size}` === annotation('desired-replicas'))
  return isOnly ? 'a ReplicaSet' : `ReplicaSet rev ${revision}`
}

/** Prefixes the label with what the actor observed, if that is short and explains all `count` pods. */
function withReason({ decision, object }: CauseStep, action: string, count: number): string {
  if (
    object?.kind !== 'Pod' ||
    !decision ||
    decision.reconciled ||
    decision.saw.length > reasonLengthMax
  )
    return action
  return count === (decision.count ?? 1) ? `${decision.saw}: ${action}` : action
}

function endpointsOf(slice: KubeObject | undefined, clause: Clause): ShownDecision | undefined {
  const name = slice?.metadata.labels?.[serviceNameLabel]
  if (name === undefined || clause.kind !== 'Pod') return undefined
  const service = { kind: 'Service', namespace: slice?.metadata.namespace ?? '', name }
  const common = {
    count: clause.subjects.length,
    target: service,
    source: { object: service, field: 'selector' },
  } as const
  const text = (count: number, targetCount: number) => {
    const services = targetCount > 1 ? 'their Services' : 'the Service'
    return clause.isAdded
      ? `added ${pods(count)} to ${services}`
      : `took ${pods(count)} out of ${services}`
  }
  return clause.isAdded
    ? { ...common, topic: 'added', text, awaits: 'unready' }
    : { ...common, topic: 'removed', text, followsLoss: true }
}

function podChangeOf(step: CauseStep, before: Pod, after: Pod): ShownDecision | undefined {
  const { nodeName = '' } = after.spec
  if (step.verb === 'bind') {
    const text = (count: number) =>
      count > 1 ? `chose a node for each of ${pods(count)}` : `chose ${nodeName} for the pod`
    const target = { kind: 'Node', namespace: '', name: nodeName }
    return { topic: 'bind', text, target, awaits: 'unscheduled' }
  }
  if (nodeName === '' && !hasCondition(after, 'PodScheduled') && !after.status.nominatedNodeName) {
    return { topic: 'unschedulable', text: (count) => `found no node for ${pods(count)}` }
  }
  const isProbed = after.spec.containers.some(({ readinessProbe }) => readinessProbe)
  if (step.actor !== 'kubelet' || !isProbed || !isReady(after) || isReady(before)) return undefined
  return { topic: 'ready', text: () => 'saw the readiness probe pass' }
}

/** Labels any other write with its text from the Explain panel. Undefined if that text is too long. */
function plainDecisionOf({ topic, kind, text, plural }: Clause): ShownDecision | undefined {
  if (text.length > plainLengthMax) return undefined
  return { topic, text: (count) => (count > 1 && plural ? plural(countOf(count, kind)) : text) }
}

/** Returns the two decisions in a write of the user: the API server accepts it, and etcd stores it. */
export function userDecisionsOf(
  step: CauseStep,
): readonly [ShownDecision, ShownDecision?] | undefined {
  const write = writeOf(step)
  // An eviction first adds a condition to the pod, and Helm first stores its release.
  const isPreparation = write?.subresource === 'eviction' && step.verb !== 'evict'
  if (!write || isPreparation || writtenRevision(step)) return undefined
  const object = step.object as StepObject
  const label = (count: number) => (count > 1 ? `${count} objects` : labelOf(object))
  if (step.verb === 'delete' || step.verb === 'evict') {
    const what = step.verb === 'evict' ? 'eviction' : 'deletion'
    return [{ topic: what, text: (count) => `accepted the ${what} of ${label(count)}` }]
  }
  const { confirmedBy, memberCount } = write.commit
  const when = `, as soon as ${confirmedBy.length} of ${memberCount} members had it`
  const isMajority = memberCount > 1 && confirmedBy.length > memberCount / 2
  return [
    {
      topic: 'write',
      text: (count) =>
        `accepted ${write.before && count === 1 ? 'the change to ' : ''}${label(count)}`,
      source: changedSource(object, write),
    },
    {
      topic: 'store',
      text: (count) => (count > 1 ? 'stored them' : `stored it${isMajority ? when : ''}`),
    },
  ]
}

type Workload = Scalable & { readonly spec?: { readonly template?: Pick<Pod, 'spec'> } }

function changedSource(object: StepObject, write: Write): AutoPauseSource | undefined {
  const [before, after] = [write.before, write.after] as readonly (Workload | undefined)[]
  if (!before) return { object, field: 'kind' }
  const imagesOf = (workload?: Workload) =>
    workload?.spec?.template?.spec?.containers?.map(({ image }) => image) ?? []
  const image = imagesOf(after).find((image) => !imagesOf(before).includes(image))
  if (image !== undefined) return { object, field: 'image', image }
  return before.spec?.replicas === after?.spec?.replicas ? undefined : { object, field: 'replicas' }
}
