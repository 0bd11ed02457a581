// What each kind's controller compares. Counts come from the objects that exist, because a status
// goes stale while its controller isn't running.

import type { AutoscalerReport } from '#engine/api/autoscaler-report'
import type { DaemonSet, Deployment, ReplicaSet, StatefulSet } from '#engine/api/generated/apps-v1'
import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import type { CronJob, Job } from '#engine/api/generated/batch-v1'
import type { Node, PersistentVolumeClaim, Pod } from '#engine/api/generated/core-v1'
import type { PodDisruptionBudget } from '#engine/api/generated/policy-v1'
import { semanticEqual } from '#engine/api/machinery/semantic-equal'
import type { KubeObject } from '#engine/api/object'
import { successesNeeded } from '#engine/api/workloads/job-goal'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import { imagesOf, shortImage } from '#engine/lab/explanations/pod-names'
import { durationText, microsOf, SECOND } from '../../base/time'
import { formatCount } from '../../base/words'
import { groupKindOf, pathOfReference } from '../../session/objects/object-path'
import type { Session } from '../../session/owners/session'
import { decidingMetric, metricValueText } from '../load/autoscaler-metric'
import { trueCondition } from '../objects/conditions'
import { hasUnobservedGeneration } from './comparison'
import { findObject, ownedDirectly } from './related'

/** A value in a word or two, and an optional note on it. */
export type ComparedValue = readonly [value: string, note?: string]

export interface ComparedState {
  readonly wanted: ComparedValue
  readonly seen: ComparedValue
  /** Undefined if the two sides can't be compared. */
  readonly isClosed?: boolean | undefined
  readonly pods?: readonly Pod[]
  readonly missingPods?: number
}

interface ControllerFacts {
  readonly isRunning: boolean
  /** Undefined unless the object is an autoscaler that the active controller has synced. */
  readonly report: AutoscalerReport | undefined
}

interface Reconciler {
  /** The controller's name in the cause record. */
  readonly actor: string
  compare(object: KubeObject, session: Session, facts: ControllerFacts): ComparedState
}

const RECONCILERS: { readonly [groupAndKind: string]: Reconciler } = {
  '/Node': { actor: 'node-controller', compare: nodeState },
  '/PersistentVolumeClaim': { actor: 'persistentvolume-controller', compare: claimState },
  '/ReplicationController': { actor: 'replication-controller', compare: replicaSetState },
  'apps/DaemonSet': { actor: 'daemonset-controller', compare: daemonSetState },
  'apps/Deployment': { actor: 'deployment-controller', compare: deploymentState },
  'apps/ReplicaSet': { actor: 'replicaset-controller', compare: replicaSetState },
  'apps/StatefulSet': { actor: 'statefulset-controller', compare: statefulSetState },
  'autoscaling/HorizontalPodAutoscaler': {
    actor: 'horizontal-pod-autoscaler',
    compare: autoscalerState,
  },
  'batch/CronJob': { actor: 'cronjob-controller', compare: cronJobState },
  'batch/Job': { actor: 'job-controller', compare: jobState },
  'policy/PodDisruptionBudget': { actor: 'disruption-controller', compare: budgetState },
}

/** Undefined for other kinds, and for an object that isn't stored. */
export function reconcilerOf(object: KubeObject): Reconciler | undefined {
  return object.metadata.uid ? RECONCILERS[groupKindOf(object)] : undefined
}

/** Undefined if the target doesn't exist. */
export function scaleTargetOf(session: Session, { spec, metadata }: HorizontalPodAutoscaler) {
  const { namespace } = metadata
  return findObject(session, pathOfReference({ ...spec.scaleTargetRef, namespace }))
}

type Workload = Deployment | ReplicaSet | StatefulSet | DaemonSet

const imageOf = ({ spec }: Workload) => shortImage(imagesOf(spec.template)[0] ?? '')
export const isActive = (pod: Pod) => !pod.metadata.deletionTimestamp && !isPodTerminal(pod)
const podsOf = (session: Session, owner: KubeObject) =>
  ownedDirectly(session, owner).filter((object): object is Pod => object.kind === 'Pod')

function podState(set: Workload, pods: readonly Pod[], { wanted = 1, old = 0 }): ComparedState {
  const count = pods.filter(isActive).length
  const isEqual = count === wanted && old === 0
  return {
    wanted: [formatCount(wanted, 'pod'), imageOf(set)],
    seen:
      old > 0 ? [`${Math.max(0, count - old)} new`, `and ${old} old`] : [formatCount(count, 'pod')],
    isClosed: isEqual && hasUnobservedGeneration(set) ? undefined : isEqual,
    pods,
    missingPods: Math.max(0, wanted - count),
  }
}

function replicaSetState(set: ReplicaSet, session: Session): ComparedState {
  return podState(set, podsOf(session, set), { wanted: set.spec.replicas })
}

function statefulSetState(set: StatefulSet, session: Session): ComparedState {
  const pods = podsOf(session, set)
  const revision = set.status?.updateRevision
  const isOld = (pod: Pod) => pod.metadata.labels?.['controller-revision-hash'] !== revision
  const old = revision ? pods.filter(isActive).filter(isOld).length : 0
  return podState(set, pods, { wanted: set.spec.replicas, old })
}

/** Only the controller computes which nodes are eligible. */
function daemonSetState(
  set: DaemonSet,
  session: Session,
  { isRunning }: ControllerFacts,
): ComparedState {
  const pods = podsOf(session, set)
  const { desiredNumberScheduled: wanted, observedGeneration } = set.status
  if (!isRunning || observedGeneration !== set.metadata.generation) {
    return { wanted: ['1 pod', 'per eligible node'], seen: podState(set, pods, {}).seen, pods }
  }
  const old = set.status.currentNumberScheduled - (set.status.updatedNumberScheduled ?? 0)
  const compared = podState(set, pods, { wanted, old })
  return { ...compared, wanted: [compared.wanted[0], '1 per eligible node'] }
}

/** The Deployment controller compares the sizes of ReplicaSets, not pods. */
function deploymentState(deployment: Deployment, session: Session): ComparedState {
  const { replicas = 1, template, paused } = deployment.spec
  let [current, old] = [0, 0]
  for (const { kind, spec } of ownedDirectly(session, deployment) as ReplicaSet[]) {
    if (kind !== 'ReplicaSet') continue
    const { 'pod-template-hash': _, ...labels } = spec.template?.metadata?.labels ?? {}
    const metadata = { ...spec.template?.metadata, labels }
    if (semanticEqual({ ...spec.template, metadata }, template)) current += spec.replicas ?? 1
    else old += spec.replicas ?? 1
  }
  return {
    wanted: [`${replicas}`, paused ? 'rollout paused' : imageOf(deployment)],
    seen: old > 0 ? [`${current} new`, `and ${old} old`] : [`${current}`, 'in ReplicaSets'],
    isClosed: current === replicas && old === 0,
  }
}

function jobState(job: Job, session: Session): ComparedState {
  const { parallelism = 1, suspend } = job.spec
  const completions = successesNeeded(job.spec)
  const pods = podsOf(session, job)
  const present = pods.filter(({ status }) => status.phase === 'Succeeded').length
  // The status also counts the pods that have been deleted since they succeeded.
  const succeeded = Math.max(present, job.status?.succeeded ?? 0)
  return {
    wanted: [`${completions} done`, suspend ? 'suspended' : `${parallelism} at a time`],
    seen: [`${succeeded} done`, trueCondition(job, 'Failed')?.reason],
    isClosed: succeeded >= completions || trueCondition(job, 'Complete') !== undefined,
    pods,
  }
}

function ageOf({ lab }: Session, timestamp: string | undefined): number | undefined {
  const { time = 0, epochMs = 0 } = lab.get() ?? {}
  const then = microsOf(timestamp, epochMs)
  return then === undefined ? undefined : time - then
}

/** Formats an age in whole seconds, so that the text doesn't change with every tick. */
export function agoText(age: number | undefined): string {
  if (age === undefined) return 'none yet'
  return age < SECOND ? 'just now' : `${durationText(age - (age % SECOND))} ago`
}

function cronJobState({ spec, status }: CronJob, session: Session): ComparedState {
  return {
    wanted: spec.suspend ? ['No Job', 'suspended'] : [spec.schedule, 'a Job on schedule'],
    seen: [agoText(ageOf(session, status?.lastScheduleTime)), 'last Job'],
  }
}

function autoscalerState(
  hpa: HorizontalPodAutoscaler,
  session: Session,
  { report }: ControllerFacts,
): ComparedState {
  const { minReplicas = 1, maxReplicas } = hpa.spec
  const replicas = (scaleTargetOf(session, hpa) as Deployment | undefined)?.spec?.replicas
  const bounds = `${minReplicas} to ${maxReplicas}`
  if (replicas === undefined) return { wanted: [bounds, 'replicas'], seen: ['no target'] }
  const isInBounds = replicas >= minReplicas && replicas <= maxReplicas
  const last = report?.decisions.at(-1)
  const metric = last && decidingMetric(last)
  if (!metric || !isInBounds) {
    return {
      wanted: [bounds, 'replicas'],
      seen: [formatCount(replicas, 'replica')],
      isClosed: isInBounds,
    }
  }
  const { name, target, current } = metric
  const isSettled = Math.max(minReplicas, last.recommendation ?? 0) === last.currentReplicas
  return {
    wanted: [`${name} ${metricValueText(metric, target)}`, `${bounds} replicas`],
    seen: [
      current === undefined ? 'unknown' : metricValueText(metric, current),
      `with ${formatCount(last.currentReplicas, 'replica')}`,
    ],
    isClosed: current === undefined ? undefined : isSettled,
  }
}

function budgetState({ status }: PodDisruptionBudget): ComparedState {
  const { desiredHealthy = 0, currentHealthy = 0 } = status ?? {}
  return {
    wanted: [`${desiredHealthy} or more`, 'healthy pods'],
    seen: [`${currentHealthy}`, 'healthy'],
    isClosed: currentHealthy >= desiredHealthy,
  }
}

function nodeState(node: Node, session: Session): ComparedState {
  const lease = session.cluster.leases.get(`kube-node-lease/${node.metadata.name}`)?.spec
  const age = ageOf(session, lease?.renewTime)
  // A kubelet renews its Lease four times per duration, so at half of it a renewal is missing.
  const ageMax = ((lease?.leaseDurationSeconds ?? 0) * SECOND) / 2
  return {
    wanted: ['Heartbeats', 'from its kubelet'],
    seen: [agoText(age), `marked ${trueCondition(node, 'Ready') ? 'Ready' : 'NotReady'}`],
    isClosed: age !== undefined && age < ageMax,
  }
}

function claimState({ spec, status }: PersistentVolumeClaim): ComparedState {
  return {
    wanted: ['Bound', `to a volume of ${spec.resources?.requests?.storage}`],
    seen: [status?.phase ?? 'Pending', spec.volumeName],
    isClosed: status?.phase === 'Bound',
  }
}
