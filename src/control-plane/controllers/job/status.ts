// Builds the status that upstream's `syncJob` writes: counters, indexes and conditions.
import type { Job, JobStatus } from '../../../api/generated/batch-v1'
import { countIndexes, indexesText, isIndexed } from './indexes'
import type { Ledger } from './ledger'
import { type Ending, type Progress, withJobCondition } from './plan'

/**
 * The numbers of pods that the current sync has created and deleted, which the cache doesn't show
 * yet.
 */
export interface Managed {
  readonly created: number
  readonly deleted: number
  readonly deletedReady: number
}

/**
 * Builds a Job's status from its progress and the pod changes of this sync. The conditions are left
 * unchanged.
 */
export function statusOf(job: Job, progress: Progress, ledger: Ledger, done: Managed): JobStatus {
  const { conditions, startTime, completionTime } = job.status ?? {}
  const { succeededIndexes, failedIndexes } = progress
  const active = progress.active.length + done.created - done.deleted
  const succeeded = isIndexed(job) ? countIndexes(succeededIndexes) : ledger.succeeded
  const completed = indexesText(succeededIndexes)
  const { uncountedSucceeded, uncountedFailed } = ledger
  return {
    ...(conditions && { conditions }),
    ...(startTime && { startTime }),
    ...(completionTime && { completionTime }),
    ...(active > 0 && { active }),
    ...(succeeded > 0 && { succeeded }),
    ...(ledger.failed > 0 && { failed: ledger.failed }),
    terminating: progress.terminating + done.deleted,
    ...(completed && { completedIndexes: completed }),
    ...(failedIndexes && { failedIndexes: indexesText(failedIndexes) }),
    uncountedTerminatedPods: {
      ...(uncountedSucceeded.length > 0 && { succeeded: uncountedSucceeded }),
      ...(uncountedFailed.length > 0 && { failed: uncountedFailed }),
    },
    ready: progress.ready - done.deletedReady,
  }
}

/**
 * Sets the Job's Suspended condition. Suspending clears `startTime`, and resuming sets it to `now`.
 */
export function withSuspension(status: JobStatus, isSuspended: boolean, now: string): JobStatus {
  const was = status.conditions?.find(({ type }) => type === 'Suspended')?.status === 'True'
  if (was === isSuspended) return status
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
export function withIntent(status: JobStatus, ending: Ending, now: string): JobStatus {
  const { type, reason, message } = ending
  const intent = type === 'Failed' ? 'FailureTarget' : 'SuccessCriteriaMet'
  return withJobCondition(status, [intent, 'True', reason, message], now)
}

export function withEnd(status: JobStatus, ending: Ending, now: string): JobStatus {
  const { type, reason, message } = ending
  const ended = withJobCondition(status, [type, 'True', reason, message], now)
  return type === 'Complete' ? { ...ended, completionTime: now } : ended
}
