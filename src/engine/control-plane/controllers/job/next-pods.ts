import type { Job } from '../../../api/generated/batch-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { desiredActive } from '../../../api/workloads/job-goal'
import type { Micros } from '../../../sim/time'
import { isPodTerminating } from '../pod-state'
import { type BackoffRecord, backoffLeft, podFinishTime } from './backoff'
import { earlierFailures } from './index-failures'
import { freeIndexes, indexesOf, isIndexed, joinIndexes } from './indexes'
import { type JobProgress, onlyReplacesFailedPods } from './plan'
import { indexedJobPod, jobPod } from './pod-template'
import { surplusPods } from './surplus'

const podsPerSyncMax = 500

/** The pods that a Job's sync deletes or creates. A sync does only one of the two. */
export interface PodPlan {
  readonly remove: readonly Pod[]
  readonly create: readonly object[]
  /**
   * The time until the Job's failure backoff ends. Set only if the backoff prevents creating any
   * pod now.
   */
  readonly after?: Micros
}

const emptyPlan: PodPlan = { remove: [], create: [] }

/** Decides which of a Job's pods to delete or create. Upstream's `manageJob`. */
export function planPods(
  job: Job,
  pods: readonly Pod[],
  progress: JobProgress,
  backoff: BackoffRecord,
  wall: Micros,
): PodPlan {
  const { active, succeeded, terminating } = progress
  const desired = desiredActive(job.spec, succeeded, active.length)
  const surplus = surplusPods(job, active, Math.max(0, active.length - desired))
  if (surplus.length > 0) return { ...emptyPlan, remove: surplus.slice(0, podsPerSyncMax) }
  const missing = desired - active.length - (onlyReplacesFailedPods(job) ? terminating : 0)
  if (missing <= 0) return emptyPlan
  const count = Math.min(missing, podsPerSyncMax)
  if (job.spec.backoffLimitPerIndex !== undefined) {
    return replaceByIndex(job, progress, pendingIndexes(job, pods, progress, count), wall)
  }
  const after = backoffLeft(backoff, wall)
  if (after > 0) return { ...emptyPlan, after }
  if (!isIndexed(job)) return { ...emptyPlan, create: Array<object>(count).fill(jobPod(job)) }
  const indexes = pendingIndexes(job, pods, progress, count)
  return { ...emptyPlan, create: indexes.map((index) => indexedJobPod(job, index, undefined)) }
}

/**
 * Returns the lowest completion indexes that have not succeeded or failed and have no running pod.
 */
function pendingIndexes(
  job: Job,
  pods: readonly Pod[],
  { active, succeededIndexes, failedIndexes = [] }: JobProgress,
  count: number,
): readonly number[] {
  const terminating = onlyReplacesFailedPods(job) ? pods.filter(isPodTerminating) : []
  const taken = joinIndexes(
    succeededIndexes,
    failedIndexes,
    indexesOf(active),
    indexesOf(terminating),
  )
  return freeIndexes(taken, job.spec.completions ?? 0, count)
}

/**
 * Plans the new pods of a Job with `backoffLimitPerIndex`, where each index has its own backoff.
 */
function replaceByIndex(
  job: Job,
  { lastFailures }: JobProgress,
  indexes: readonly number[],
  wall: Micros,
): PodPlan {
  const create: object[] = []
  let after: Micros | undefined
  for (const index of indexes) {
    const last = lastFailures.get(index)
    const record = last && { count: earlierFailures(last) + 1, last: podFinishTime(last) }
    const left = record ? backoffLeft(record, wall) : 0
    if (left === 0) create.push(indexedJobPod(job, index, last))
    else after = Math.min(after ?? left, left)
  }
  return create.length > 0 ? { ...emptyPlan, create } : { ...emptyPlan, after }
}
