import type { ReplicaSetCondition, ReplicaSetStatus } from '../../../api/generated/apps-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import type { Labels } from '../../../api/machinery/selectors'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import type { ApiError } from '../../../client/request'
import type { Micros } from '../../../sim/time'
import { isPodAvailable } from '../pod-state'

/** The most pods that one sync creates or deletes. */
export const burstReplicas = 500

export type ReplicaPlan =
  | { readonly type: 'create'; readonly count: number }
  | { readonly type: 'delete'; readonly count: number }
  | { readonly type: 'keep' }

/**
 * Decides how many pods to create or delete to reach the desired count, at most `burstReplicas`.
 * The decision of upstream's `manageReplicas`.
 */
export function planReplicas(active: number, desired: number): ReplicaPlan {
  const missing = desired - active
  if (missing > 0) return { type: 'create', count: Math.min(missing, burstReplicas) }
  if (missing < 0) return { type: 'delete', count: Math.min(-missing, burstReplicas) }
  return { type: 'keep' }
}

/** The fields of a ReplicaSet or ReplicationController that its plan and status depend on. */
export interface ReplicaSpec {
  readonly replicas: number
  readonly minReadySeconds: number
  readonly templateLabels: Labels | undefined
  readonly generation: number | undefined
}

export interface ObservedPods {
  readonly active: readonly Pod[]
  /**
   * The number of terminating pods. Undefined for ReplicationControllers, which don't report it.
   */
  readonly terminating: number | undefined
  /** The error from creating or deleting pods in this sync. Undefined if there was none. */
  readonly failure: ApiError | undefined
  readonly wall: Micros
  /** The current wall-clock time, as a metav1.Time string. */
  readonly now: string
}

/**
 * Computes a ReplicaSet's status from its pods, like upstream's `calculateStatus`. Zero counts are
 * omitted, as in the stored object.
 */
export function replicaSetStatus(
  spec: ReplicaSpec,
  old: ReplicaSetStatus | undefined,
  observed: ObservedPods,
): ReplicaSetStatus {
  let fullyLabeled = 0
  let ready = 0
  let available = 0
  for (const pod of observed.active) {
    if (hasLabels(pod.metadata.labels, spec.templateLabels)) fullyLabeled++
    if (!isReady(pod)) continue
    ready++
    if (spec.minReadySeconds === 0 || isPodAvailable(pod, spec.minReadySeconds, observed.wall)) {
      available++
    }
  }
  const conditions = failureConditions(spec, old?.conditions ?? [], observed)
  return {
    replicas: observed.active.length,
    ...(fullyLabeled > 0 && { fullyLabeledReplicas: fullyLabeled }),
    ...(ready > 0 && { readyReplicas: ready }),
    ...(available > 0 && { availableReplicas: available }),
    ...(observed.terminating !== undefined && { terminatingReplicas: observed.terminating }),
    ...(spec.generation && { observedGeneration: spec.generation }),
    ...(conditions.length > 0 && { conditions }),
  }
}

/** Whether two ReplicaSet statuses are equal, treating omitted counts as zero. */
export function sameStatus(a: ReplicaSetStatus | undefined, b: ReplicaSetStatus): boolean {
  return (
    (a?.replicas ?? 0) === b.replicas &&
    (a?.fullyLabeledReplicas ?? 0) === (b.fullyLabeledReplicas ?? 0) &&
    (a?.readyReplicas ?? 0) === (b.readyReplicas ?? 0) &&
    (a?.availableReplicas ?? 0) === (b.availableReplicas ?? 0) &&
    a?.terminatingReplicas === b.terminatingReplicas &&
    (a?.observedGeneration ?? 0) === (b.observedGeneration ?? 0) &&
    semanticEqual(a?.conditions, b.conditions)
  )
}

function failureConditions(
  spec: ReplicaSpec,
  conditions: readonly ReplicaSetCondition[],
  observed: ObservedPods,
): readonly ReplicaSetCondition[] {
  const { failure, active, now } = observed
  const failed = conditions.some(({ type }) => type === 'ReplicaFailure')
  if (!failure) return conditions.filter(({ type }) => type !== 'ReplicaFailure')
  if (failed) return conditions
  const missing = spec.replicas - active.length
  const reason = missing > 0 ? 'FailedCreate' : missing < 0 ? 'FailedDelete' : ''
  return [
    ...conditions,
    {
      type: 'ReplicaFailure',
      status: 'True',
      lastTransitionTime: now,
      reason,
      message: failure.message,
    },
  ]
}

function hasLabels(labels: Labels | undefined, required: Labels | undefined): boolean {
  for (const key in required) if (labels?.[key] !== required[key]) return false
  return true
}
