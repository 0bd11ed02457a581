// Decides whether an object is ready, with the rules and messages of cli-utils' kstatus and of
// Helm's status readers for hooks.

import type { DaemonSet, Deployment, ReplicaSet, StatefulSet } from '../../../api/generated/apps-v1'
import type { Job } from '../../../api/generated/batch-v1'
import type { PersistentVolumeClaim, Pod } from '../../../api/generated/core-v1'
import { findCondition, isReady } from '../../../api/machinery/conditions'
import { parseTime } from '../../../api/machinery/time'
import type { KubeObject } from '../../../api/object'
import { type Micros, seconds } from '../../../sim/time'

/** Why an object is not ready. Waiting for an object ends when it has `Failed`. */
export interface UnreadyReason {
  readonly status: 'InProgress' | 'Failed' | 'Terminating' | 'NotFound' | 'Unknown'
  readonly message: string
}

interface Observed extends KubeObject {
  readonly status?: {
    readonly observedGeneration?: number
    readonly conditions?: readonly { type: string; status: string; message?: string }[]
  }
}

/** How long a pod may be unschedulable before it counts as failed. */
const scheduleWindow = seconds(15)

const inProgress = (message: string): UnreadyReason => ({ status: 'InProgress', message })
const failed = (message = ''): UnreadyReason => ({ status: 'Failed', message })
const unless = (isMet: unknown, message: string) => (isMet ? undefined : inProgress(message))
const tooFew = (label: string, actual = 0, wanted = 0) =>
  unless(actual >= wanted, `${label}: ${actual}/${wanted}`)
const tooMany = (actual = 0, wanted = 0) =>
  unless(actual <= wanted, `Pending termination: ${actual - wanted}`)
const isTrue = (object: Observed, type: string) => findCondition(object, type)?.status === 'True'

/** kstatus's `Compute`. Undefined if the object is ready. */
export function readinessProblem(object: Observed, now: Micros): UnreadyReason | undefined {
  const {
    kind,
    apiVersion,
    metadata: { generation, deletionTimestamp },
  } = object
  if (deletionTimestamp)
    return { status: 'Terminating', message: 'Resource scheduled for deletion' }
  const observed = object.status?.observedGeneration
  if (generation && observed && observed !== generation) {
    return inProgress(
      `${kind} generation is ${generation}, but latest observed generation is ${observed}`,
    )
  }
  const rule = rules[`${apiVersion}/${kind}`]
  if (rule) return rule(object as never, now)
  const conditions = object.status?.conditions
  for (const condition of Array.isArray(conditions) ? conditions : []) {
    const { type, status, message = '' } = condition ?? {}
    if (type === 'Stalled' && status === 'True') return failed(message)
    if (type === (status === 'True' ? 'Reconciling' : 'Ready')) return inProgress(message)
  }
  return undefined
}

/** Undefined if a Job or a pod has succeeded, and for all other kinds. */
export function completionProblem(object: KubeObject): UnreadyReason | undefined {
  if (object.kind === 'Job' && object.apiVersion === 'batch/v1') {
    return jobFailure(object as Job) ?? unless(isTrue(object, 'Complete'), 'Job in progress')
  }
  if (object.kind !== 'Pod') return undefined
  const phase = (object as Pod).status?.phase
  if (phase === 'Failed') return failed(`pod ${object.metadata.name} failed`)
  return unless(phase === 'Succeeded', 'Pod in progress')
}

function jobFailure(job: Job): UnreadyReason | undefined {
  if (!isTrue(job, 'Failed')) return undefined
  return failed(
    `Job Failed. failed: ${job.status?.failed ?? 0}/${job.spec?.completions ?? job.spec?.parallelism}`,
  )
}

const rules: {
  readonly [type: string]: (object: never, now: Micros) => UnreadyReason | undefined
} = {
  'apps/v1/Deployment': (deployment: Deployment) => {
    const { spec, status } = deployment
    const reason = findCondition(deployment, 'Progressing')?.reason
    if (spec?.paused) return undefined
    if (reason === 'ProgressDeadlineExceeded') return failed('Progress deadline exceeded')
    return (
      tooFew('Replicas', status?.replicas, spec?.replicas) ??
      tooFew('Updated', status?.updatedReplicas, spec?.replicas) ??
      tooMany(status?.replicas, spec?.replicas) ??
      tooFew('Available', status?.availableReplicas, status?.updatedReplicas) ??
      unless(!reason || reason === 'NewReplicaSetAvailable', 'ReplicaSet not Available') ??
      unless(isTrue(deployment, 'Available'), 'Deployment not Available')
    )
  },
  'apps/v1/StatefulSet': ({ spec, status }: StatefulSet) => {
    if (spec?.updateStrategy?.type === 'OnDelete') return undefined
    const partition = spec?.updateStrategy?.rollingUpdate?.partition ?? 0
    return (
      tooFew('Replicas', status?.replicas, spec?.replicas) ??
      tooFew('Ready', status?.readyReplicas, spec?.replicas) ??
      tooMany(status?.replicas, spec?.replicas) ??
      tooFew('updated', status?.updatedReplicas, (spec?.replicas ?? 1) - partition)
    )
  },
  'apps/v1/DaemonSet': ({ status }: DaemonSet) =>
    unless(status?.observedGeneration, 'DaemonSet status.observedGeneration not found') ??
    tooFew('Current', status?.currentNumberScheduled, status?.desiredNumberScheduled) ??
    tooFew('Updated', status?.updatedNumberScheduled, status?.desiredNumberScheduled) ??
    tooFew('Available', status?.numberAvailable, status?.desiredNumberScheduled),
  'apps/v1/ReplicaSet': ({ spec, status }: ReplicaSet) =>
    tooFew('Labelled', status?.fullyLabeledReplicas, spec?.replicas) ??
    tooFew('Available', status?.availableReplicas, spec?.replicas) ??
    tooMany(status?.replicas, spec?.replicas),
  'batch/v1/Job': (job: Job) => jobFailure(job) ?? unless(job.status?.startTime, 'Job not started'),
  'v1/PersistentVolumeClaim': ({ status }: PersistentVolumeClaim) =>
    unless(status?.phase === 'Bound', `PVC is not Bound. phase: ${status?.phase}`),
  'v1/Pod': (pod: Pod, now) => {
    if (findCondition(pod, 'PodScheduled')?.reason === 'Unschedulable') {
      const age = now - (parseTime(pod.metadata.creationTimestamp ?? '') ?? now)
      return age < scheduleWindow
        ? inProgress('Pod has not been scheduled')
        : failed('Pod could not be scheduled')
    }
    const { phase, containerStatuses = [] } = pod.status ?? {}
    if (phase !== 'Running') return unless(phase !== 'Pending', 'Pod is in the Pending phase')
    const crashing = containerStatuses.filter(
      ({ state }) => state?.waiting?.reason === 'CrashLoopBackOff',
    )
    if (crashing.length === 0) return unless(isReady(pod), 'Pod is running but is not Ready')
    return failed(`Containers in CrashLoop state: ${crashing.map(({ name }) => name).join(',')}`)
  },
  'apiextensions.k8s.io/v1/CustomResourceDefinition': (definition: Observed) => {
    const names = findCondition(definition, 'NamesAccepted')
    if (names?.status === 'False') return failed(names.message)
    return unless(isTrue(definition, 'Established'), 'Install in progress')
  },
}
