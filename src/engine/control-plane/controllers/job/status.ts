// Builds the status that upstream's `syncJob` writes: counters, indexes and conditions.
import type { Job, JobStatus } from '../../../api/generated/batch-v1'
import type { PodAccounting } from './accounting'
import { countIndexes, formatIndexes, isIndexed } from './indexes'
import { type FinishCondition, type JobProgress, withJobCondition } from './plan'

/**
 * The numbers of pods that the current sync has created and deleted, which the cache doesn't show
 * yet.
 */
export interface PodChanges {
  readonly created: number
  readonly deleted: number
  readonly deletedReady: number
}

/**
 * Builds a Job's status from its progress and the pod changes of this sync. The conditions are left
 * unchanged.
 */
export function statusOf(
  job: Job,
  progress: JobProgress,
  accounting: PodAccounting,
  changes: PodChanges,
): JobStatus {
  const { conditions, startTime, completionTime } = job.status ?? {}
  const { succeededIndexes, failedIndexes } = progress
  const active = progress.active.length + changes.created - changes.deleted
  const succeeded = isIndexed(job) ? countIndexes(succeededIndexes) : accounting.succeeded
  const completed = formatIndexes(succeededIndexes)
  const { uncountedSucceeded, uncountedFailed } = accounting
  return {
    ...(conditions && { conditions }),
    ...(startTime && { startTime }),
    ...(completionTime && { completionTime }),
    ...(active > 0 && { active }),
    ...(succeeded > 0 && { succeeded }),
    ...(accounting.failed > 0 && { failed: accounting.failed }),
    terminating: progress.terminating + changes.deleted,
    ...(completed && { completedIndexes: completed }),
    ...(failedIndexes && { failedIndexes: formatIndexes(failedIndexes) }),
    uncountedTerminatedPods: {
      ...(uncountedSucceeded.length > 0 && { succeeded: uncountedSucceeded }),
      ...(uncountedFailed.length > 0 && { failed: uncountedFailed }),
    },
    ready: progress.ready - changes.deletedReady,
  }
}

/**
 * Sets the Job's Suspended condition. Suspending clears `startTime`, and resuming sets it to `now`.
 */
export function withSuspension(status: JobStatus, isSuspended: boolean, now: string): JobStatus {
  const wasSuspended =
    status.conditions?.find(({ type }) => type === 'Suspended')?.status === 'True'
  if (wasSuspended === isSuspended) return status
  if (isSuspended) {
    const { startTime: _, ...rest } = status
    return withJobCondition(rest, ['Suspended', 'True', 'JobSuspended', 'Job suspended'], now)
  }
  const resumed = ['Suspended', 'False', 'JobResumed', 'Job resumed'] as const
  return { ...withJobCondition(status, resumed, now), startTime: now }
}

/**
 * Adds the interim condition FailureTarget or SuccessCriteriaMet, which shows the Job's outcome
 * before its last pods have terminated.
 */
export function withInterimCondition(
  status: JobStatus,
  finish: FinishCondition,
  now: string,
): JobStatus {
  const { type, reason, message } = finish
  const interimType = type === 'Failed' ? 'FailureTarget' : 'SuccessCriteriaMet'
  return withJobCondition(status, [interimType, 'True', reason, message], now)
}

export function withTerminalCondition(
  status: JobStatus,
  finish: FinishCondition,
  now: string,
): JobStatus {
  const { type, reason, message } = finish
  const finished = withJobCondition(status, [type, 'True', reason, message], now)
  return type === 'Complete' ? { ...finished, completionTime: now } : finished
}
