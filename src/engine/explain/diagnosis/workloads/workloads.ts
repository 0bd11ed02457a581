// Whether a workload has the pods that it asks for.

import type { DaemonSet, Deployment, ReplicaSet, StatefulSet } from '../../../api/generated/apps-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { findCondition, isReady, readyCondition } from '../../../api/machinery/conditions'
import { controllerOf, type KubeObject } from '../../../api/object'
import { crashLoopExit } from '../../../api/workloads/container-restart'
import { isPodActive, isPodTerminal } from '../../../api/workloads/pod-phase'
import { isStandIn } from '../../../lab/calls/stand-in-images'
import { areStaggered, type Counts, type Verdict } from '../../../lab/diagnosis/diagnosis'
import { commonLack } from '../../../lab/diagnosis/workload-causes'
import { seconds } from '../../../sim/time'
import { jsonEqual } from '../../../std/json-equal'
import { podContainers } from '../containers/containers'
import { type DiagnosisContext, timeTolerance } from '../context'
import { controlPlaneOf } from '../machines/control-plane'
import { brokenCallVerdict } from '../network/calls'
import { heldVerdict } from '../pods/finalizers'
import { examinePod, type PodFinding } from '../pods/pods'
import { fieldSource, ok, stuck, waiting, worst } from '../verdict'
import { unlessBlockedByOldPods } from './blocked-rollouts'
import { daemonNodesRemark } from './daemon-nodes'
import { deletionVerdict } from './deletions'
import { refusalVerdict } from './refusals'
import { servingVerdict } from './serving'
import { takenNameVerdict } from './taken-names'

export type WorkloadVerdict = Verdict & { readonly counts: Counts }

type Workload = Deployment & StatefulSet & DaemonSet

/** A controller tries to create the pods of a new spec within this time. */
const syncTime = seconds(5)
const revisionOf = (object: KubeObject | undefined) =>
  object?.metadata.annotations?.['deployment.kubernetes.io/revision']

export function countsOf(wanted: number, findings: readonly PodFinding[]): Counts {
  const count = (standing: PodFinding['standing']) =>
    findings.reduce((sum, one) => sum + Number(one.standing === standing), 0)
  const ready = count('ready')
  const reported = findings.reduce((sum, { pod }) => sum + Number(isReady(pod)), 0)
  const belief = reported === ready ? undefined : { reportedReady: reported }
  const crashing = findings.filter(isCrashing).length
  const optional = { ...belief, ...(crashing > 0 && { crashing }) }
  return { wanted, ready, starting: count('starting'), lost: count('lost'), ...optional }
}

const isCrashing = ({ pod, standing }: PodFinding) =>
  standing === 'starting' &&
  podContainers(pod).some(({ status }) => status && crashLoopExit(pod, status))

/** Whether a cause would remain after all machines have returned. */
const outlastsFaults = ({ state, source, cause }: Verdict) =>
  state === 'stuck' &&
  (source ? source.type === 'object' && source.object.kind !== 'Node' : cause?.type === 'crashes')

/** Returns the most serious of the pods' verdicts. If that is about a lost pod, it counts all with the same fate. */
export function podsVerdict(wanted: number, findings: readonly PodFinding[]): Verdict | undefined {
  const verdicts = findings.map((one) => one.verdict)
  const verdict = worst(verdicts.filter(outlastsFaults)) ?? worst(verdicts)
  const cause = verdict?.cause
  if (cause?.type === 'needsNode') {
    const count = findings.filter((one) => jsonEqual(one.verdict.cause, cause)).length
    return { ...verdict!, cause: { ...cause, count } }
  }
  if (cause?.type !== 'podsLost') return verdict
  const lost = findings.flatMap(({ verdict: { cause: other } }) =>
    other?.type === 'podsLost' && other.fate === cause.fate ? other : [],
  )
  const machines = [...new Set(lost.flatMap((one) => one.machines))].sort()
  const isRunning = lost.every((one) => one.isRunning)
  const total = Math.max(wanted, findings.length)
  const alike = findings
    .map((one) => one.verdict)
    .filter(({ wait }) => wait?.type === verdict?.wait?.type)
  const ready = findings.filter(({ standing }) => standing === 'ready').length
  const hasOtherTrouble = ready + lost.length < total
  const isStaggered = areStaggered(alike)
  return {
    ...verdict!,
    cause: {
      ...cause,
      count: lost.length,
      lacks: commonLack(lost),
      wanted: total,
      machines,
      isRunning,
      isStaggered,
      hasOtherTrouble,
    },
  }
}

/** Finds a stand-in whose pods are ready, but whose requests fail because a required call does. */
export function failedCallVerdict(
  context: DiagnosisContext,
  pod: Pod | undefined,
): Verdict | undefined {
  if (!pod || !context.machinery?.makesCalls) return undefined
  const callers = podContainers(pod).filter(({ spec, isInit }) => !isInit && isStandIn(spec))
  const verdict = worst(callers.map((container) => brokenCallVerdict(context, container)))
  const isStated =
    verdict?.source?.type === 'object' && verdict.source.field.includes('annotations')
  return verdict && !isStated ? { ...verdict, isGuess: true } : verdict
}

/** Returns the wait for a controller's next action, or why the controller can't act. */
export function controllerWait(
  context: DiagnosisContext,
  { kind = '' }: Pick<KubeObject, 'kind'>,
): Verdict {
  const { controllers } = controlPlaneOf(context)
  const isOff = context.machinery?.isControllerOff(`${kind.toLowerCase()}-controller`)
  if (isOff) return stuck({ type: 'controllerOff', controller: kind })
  return controllers ?? waiting({ type: 'reconciling', controller: kind }, 'controller')
}

/** Returns why a controller's pods aren't admitted. Undefined if they are, as far as is known. */
export function creationVerdict(
  context: DiagnosisContext,
  creator: KubeObject,
): Verdict | undefined {
  const workload = context.workloadOf(creator)
  const condition = findCondition(creator as ReplicaSet, 'ReplicaFailure')
  const event = context.latestEvent(creator, ({ reason }) => reason === 'FailedCreate')
  const failedAt = event ? context.occurredAt(event) : Number.NEGATIVE_INFINITY
  const isOutdated =
    (failedAt < context.writtenAt(creator) &&
      context.now < context.writtenAt(creator) + syncTime) ||
    context.objects
      .podsOf(creator)
      .some(({ metadata }) => context.timeOf(metadata.creationTimestamp) > failedAt)
  // Only a ReplicaSet has a condition, which keeps its first message while Events have the latest.
  const hasFailure =
    creator.kind === 'ReplicaSet' ? condition?.reason === 'FailedCreate' : !isOutdated
  const message = hasFailure ? (event?.message ?? condition?.message) : undefined
  if (message === undefined || isUnwanted(message, creator)) return undefined
  const retry = waiting({ type: 'retrying', what: 'create its pods' }, 'backOff')
  return (
    refusalVerdict(context, { workload, message }) ?? controlPlaneOf(context).controllers ?? retry
  )
}

/** Whether a refusal is about a StatefulSet's pod that is no longer wanted, because the set was scaled down. */
function isUnwanted(message: string, creator: KubeObject): boolean {
  const [, ordinal] = /Pod \S+-(\d+) in StatefulSet/.exec(message) ?? []
  const { replicas = 1, ordinals } = (creator as Workload).spec
  return Number(ordinal) >= replicas + (ordinals?.start ?? 0)
}

/** The state of a workload's rollout: which object creates new pods, and which pods are going to be replaced. */
interface Update {
  /** The object that creates new pods: the workload, or its newest ReplicaSet if it has one. */
  readonly creator: KubeObject
  /** Whether the controller is going to replace a pod because it has an earlier template. */
  isOld(pod: Pod): boolean
}

function updateOf({ objects }: DiagnosisContext, workload: Workload): Update {
  const { kind, metadata, spec, status } = workload
  if (kind === 'Deployment') {
    const sets = objects.controlledBy('ReplicaSet', workload)
    const newest = sets.find((set) => revisionOf(set) === revisionOf(workload))
    const isOld = (pod: Pod) => !spec.paused && controllerOf(pod)?.uid !== newest?.metadata.uid
    return { creator: newest ?? workload, isOld }
  }
  const isManual = spec.updateStrategy?.type === 'OnDelete'
  const partition =
    (spec.updateStrategy?.rollingUpdate?.partition ?? 0) + (spec.ordinals?.start ?? 0)
  const isOld = ({ metadata: { name, labels = {} } }: Pod) =>
    kind === 'StatefulSet'
      ? labels['controller-revision-hash'] !== status?.updateRevision &&
        Number(name.split('-').at(-1)) >= partition
      : labels['pod-template-generation'] !==
        metadata.annotations?.['deprecated.daemonset.template.generation']
  const isUpdated =
    isManual ||
    !/^(Stateful|Daemon)Set$/.test(kind ?? '') ||
    (kind === 'DaemonSet' &&
      (status?.updatedNumberScheduled ?? 0) >= (status?.currentNumberScheduled ?? 0))
  return { creator: workload, isOld: (pod) => !isUpdated && isOld(pod) }
}

/** For a Deployment, StatefulSet, DaemonSet, ReplicaSet or ReplicationController. */
export function workloadVerdict(context: DiagnosisContext, object: KubeObject): WorkloadVerdict {
  const workload = object as Workload
  const { kind, metadata, spec, status } = workload
  const wanted = kind === 'DaemonSet' ? (status?.desiredNumberScheduled ?? 0) : (spec.replicas ?? 1)
  const pods = context.objects.podsOf(workload)
  const findings = pods.filter(isPodActive).map((pod) => examinePod(context, pod))
  const update = updateOf(context, workload)
  const old = findings.filter(({ pod }) => update.isOld(pod))
  const oldReady = old.filter(({ standing }) => standing === 'ready').length
  const counts = { ...countsOf(wanted, findings), ...(old.length > 0 && { old: oldReady }) }
  const isHidden = ['Pod', 'ReplicaSet'].some((one) => !context.isListed(one, metadata.namespace))
  if (isHidden) return { state: 'unknown', cause: { type: 'hidden', kind: 'pod' }, counts }
  const isObserved = (status?.observedGeneration ?? 0) >= (metadata.generation ?? 0)
  if (!isObserved || metadata.deletionTimestamp)
    return { ...(deletionVerdict(context, workload) ?? controllerWait(context, workload)), counts }
  const verdict = progressVerdict(context, { workload, wanted, pods, findings, old, update })
  const call = failedCallVerdict(context, findings.findLast((one) => !old.includes(one))?.pod)
  return {
    ...(worst([verdict, call]) ??
      servingVerdict(context, workload, findings) ??
      remarkOn(context, workload, pods)),
    counts,
  }
}

interface Progress {
  readonly workload: Workload
  readonly wanted: number
  readonly pods: readonly Pod[]
  /** The findings for the active pods. */
  readonly findings: readonly PodFinding[]
  readonly old: readonly PodFinding[]
  readonly update: Update
}

/** Undefined if the workload has all its pods, and nothing is left to do. */
function progressVerdict(context: DiagnosisContext, progress: Progress): Verdict | undefined {
  const { workload, wanted, findings, old, update } = progress
  const { kind, spec } = workload
  const sets = context.objects.controlledBy<ReplicaSet>('ReplicaSet', workload)
  const setSize = sets.reduce((sum, set) => sum + (set.spec.replicas ?? 1), 0)
  // A ReplicaSet that is being deleted neither creates nor deletes pods.
  const next =
    heldVerdict(context, update.creator) ??
    controllerWait(context, sets[0] && setSize !== findings.length ? sets[0] : workload)
  const latest = old.length > 0 ? findings.filter((one) => !old.includes(one)) : findings
  const isShrinking = latest.length > wanted && kind !== 'DaemonSet' && !spec.paused
  // With OrderedReady, a StatefulSet waits for each pod, even for one that it is going to replace or delete.
  const isInOrder = kind === 'StatefulSet' && spec.podManagementPolicy !== 'Parallel'
  if (isShrinking && kind !== 'StatefulSet') return next
  const isShort = latest.length < wanted
  // A DaemonSet no longer counts a NotReady Node as desired, but its pod there must still be reported as lost.
  const leaving = blockingPods(context, progress).filter(
    ({ standing }) => isShort || isShrinking || (kind === 'DaemonSet' && standing === 'lost'),
  )
  const blocked = old.filter(
    ({ standing }) => isInOrder || (standing === 'lost' && kind !== 'Deployment'),
  )
  const own = podsVerdict(wanted, [...latest, ...leaving, ...blocked.map(asOldPod)])
  if (spec.paused && isShort && update.creator === workload) {
    return stuck({ type: 'paused' }, fieldSource(workload, ['spec', 'paused']))
  }
  // During an update, a pod that becomes ready frees the quota of an old one.
  const mayBeRefused = isShort && !(own && (old.length > 0 || isInOrder))
  const refusal = mayBeRefused ? creationVerdict(context, update.creator) : undefined
  const isOpen = old.length > 0 || isShrinking || (isShort && leaving.length === 0 && !isInOrder)
  const unfinished = (isOpen || (isShort && !own)) && (availabilityWait(context, progress) ?? next)
  const taken = isShort && kind === 'StatefulSet' && takenNameVerdict(context, workload)
  const verdict = worst([own, refusal, taken, unfinished])
  if (!verdict || kind !== 'Deployment' || old.length === 0) return verdict
  const rollout = { deployment: workload, old: old.map(({ pod }) => pod) }
  return unlessBlockedByOldPods(context, verdict, rollout)
}

/** Blames a broken pod of an earlier template, which a StatefulSet doesn't replace even after the template is fixed. */
function asOldPod(finding: PodFinding): PodFinding {
  const { pod, standing, verdict } = finding
  if (standing !== 'starting' || verdict.state !== 'stuck' || verdict.via) return finding
  const cause = { type: 'oldPodBlocks', pod: pod.metadata.name } as const
  return { ...finding, verdict: { ...stuck(cause, fieldSource(pod)), pod: verdict.pod } }
}

/** Returns the pods that have to be gone before their controller goes on. */
function blockingPods(
  context: DiagnosisContext,
  { workload, pods }: Progress,
): readonly PodFinding[] {
  const { kind, spec } = workload
  const isRecreating = kind === 'Deployment' && spec.strategy?.type === 'Recreate'
  if (!isRecreating && kind !== 'StatefulSet' && kind !== 'DaemonSet') return []
  // A pod that has ended keeps its name until its finalizers are gone.
  const keepsName = (pod: Pod) => kind === 'StatefulSet' && pod.metadata.finalizers
  return pods
    .filter((pod) => pod.metadata.deletionTimestamp && (!isPodTerminal(pod) || keepsName(pod)))
    .filter((pod) => !isRecreating || updateOf(context, workload).isOld(pod))
    .map((pod) => examinePod(context, pod))
}

/** Undefined unless the controller waits for a ready pod to count as available. */
function availabilityWait(
  context: DiagnosisContext,
  { workload, findings }: Progress,
): Verdict | undefined {
  const delay = seconds(workload.spec.minReadySeconds ?? 0)
  if (delay <= timeTolerance || controlPlaneOf(context).controllers) return undefined
  const ends = findings
    .filter(({ standing }) => standing === 'ready')
    .map(({ pod }) => context.timeOf(readyCondition(pod)?.lastTransitionTime) + delay)
    .filter((end) => end > context.now)
  const timer = { setting: `minReadySeconds: ${delay / seconds(1)}`, at: Math.min(...ends) }
  return ends.length > 0 ? waiting({ type: 'minReady' }, 'probeDelay', timer.at, timer) : undefined
}

function remarkOn(context: DiagnosisContext, workload: Workload, pods: readonly Pod[]): Verdict {
  if (workload.spec.paused) return { state: 'ok', cause: { type: 'paused' } }
  const held = worst(pods.map((pod) => pod.metadata.finalizers && heldVerdict(context, pod)))
  if (held) return { ...held, state: 'ok' }
  return (workload.kind === 'DaemonSet' && daemonNodesRemark(context, workload)) || ok
}

export function barePodVerdict(context: DiagnosisContext, pod: Pod): WorkloadVerdict {
  const finding = examinePod(context, pod)
  const counts = countsOf(
    pod.status?.phase === 'Succeeded' ? 0 : 1,
    isPodActive(pod) ? [finding] : [],
  )
  const call = isPodActive(pod) ? failedCallVerdict(context, pod) : undefined
  return {
    ...(worst([finding.verdict, call]) ?? servingVerdict(context, pod, [finding]) ?? ok),
    counts,
  }
}
