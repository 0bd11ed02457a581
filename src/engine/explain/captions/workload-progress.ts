import type { DaemonSet, Deployment, StatefulSet } from '../../api/generated/apps-v1'
import type { PodTemplateSpec } from '../../api/generated/core-v1'
import { imagesOf, shortImage } from '../../lab/explanations/pod-names'

export type RollingWorkload = Deployment | StatefulSet | DaemonSet

export function isWorkloadKind(kind: string): boolean {
  return kind === 'Deployment' || kind === 'StatefulSet' || kind === 'DaemonSet'
}

/** The rollout progress of a Deployment, StatefulSet or DaemonSet, in one common shape. */
export interface WorkloadProgress {
  readonly kind: string
  readonly name: string
  readonly namespace?: string
  /** The desired number of pods: `spec.replicas`, or a DaemonSet's `desiredNumberScheduled`. */
  readonly desired: number
  /** The number of available pods. */
  readonly ready: number
  /** The number of pods that have the latest template. */
  readonly updated: number
  /** The number of the workload's pods, including those of old pod templates. */
  readonly total: number
  /** The number of pods that the controller will update by itself. A partition lowers it, and OnDelete makes it 0. */
  readonly updateTarget: number
  readonly partition: number
  /** Whether the update strategy is OnDelete, where a pod gets the latest template only when the user deletes it. */
  readonly isOnDelete: boolean
  /** Whether the status describes the latest spec. */
  readonly isObserved: boolean
  /** Whether the controller has observed the latest spec and has nothing left to do. */
  readonly isSettled: boolean
  /** Whether the pods start one at a time from ordinal 0, as under the OrderedReady policy. */
  readonly isOrdered: boolean
  /** The Deployment's `progressDeadlineSeconds`, once that deadline is exceeded. Undefined before then. */
  readonly exceededDeadline?: number
  /** Why the API server forbids the workload's new pods, such as an exceeded quota. Undefined if it doesn't. */
  readonly rejection?: string
  readonly template: PodTemplateSpec
  readonly images: string
}

export function workloadProgress(workload: RollingWorkload): WorkloadProgress {
  const kind = workload.kind ?? ''
  const { name, namespace, generation = 0 } = workload.metadata
  const counts = kind === 'DaemonSet' ? countsOfDaemonSet(workload) : countsOfReplicas(workload)
  const { desired, ready, updated, total, updateTarget } = counts
  const isObserved = (workload.status?.observedGeneration ?? 0) >= generation
  const template = workload.spec.template
  const { podManagementPolicy, ordinals } = (workload as StatefulSet).spec
  const isOrdered = kind === 'StatefulSet' && podManagementPolicy !== 'Parallel' && !ordinals?.start
  return {
    kind,
    name,
    namespace,
    desired,
    ready,
    updated,
    total,
    updateTarget,
    partition: partitionOf(workload),
    isOnDelete: isOnDelete(workload),
    template,
    isOrdered,
    isObserved,
    exceededDeadline: missedDeadline(workload),
    rejection: rejectionOf(workload),
    isSettled: isObserved && ready >= desired && total === desired && updated >= updateTarget,
    images: imagesOf(template).map(shortImage).join(' and '),
  }
}

function missedDeadline(workload: RollingWorkload): number | undefined {
  const { spec, status } = workload as Deployment
  const isMissed = status?.conditions?.some(({ reason }) => reason === 'ProgressDeadlineExceeded')
  return isMissed ? (spec.progressDeadlineSeconds ?? 600) : undefined
}

function rejectionOf(workload: RollingWorkload): string | undefined {
  const { status } = workload as Deployment
  const failure = status?.conditions?.find(({ reason }) => reason === 'FailedCreate')
  return failure?.message?.split(' is forbidden: ')[1]
}

function partitionOf({ spec }: RollingWorkload): number {
  return (spec as StatefulSet['spec']).updateStrategy?.rollingUpdate?.partition ?? 0
}

function isOnDelete({ spec }: RollingWorkload): boolean {
  return (spec as StatefulSet['spec']).updateStrategy?.type === 'OnDelete'
}

type Counts = Pick<WorkloadProgress, 'desired' | 'ready' | 'updated' | 'total' | 'updateTarget'>

function countsOfReplicas(workload: RollingWorkload): Counts {
  const { spec, status } = workload as Deployment
  const desired = spec.replicas ?? 1
  return {
    desired,
    ready: status?.availableReplicas ?? 0,
    updated: status?.updatedReplicas ?? 0,
    total: status?.replicas ?? 0,
    updateTarget: isOnDelete(workload) ? 0 : Math.max(0, desired - partitionOf(workload)),
  }
}

function countsOfDaemonSet(workload: RollingWorkload): Counts {
  const { status } = workload as DaemonSet
  const desired = status?.desiredNumberScheduled ?? 0
  return {
    desired,
    ready: status?.numberAvailable ?? 0,
    updated: status?.updatedNumberScheduled ?? 0,
    total: status?.currentNumberScheduled ?? 0,
    updateTarget: isOnDelete(workload) ? 0 : desired,
  }
}
