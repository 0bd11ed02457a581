import type { Job } from '../../../api/generated/batch-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { matchFailurePolicy } from './failure-policy'
import { isIndexed, validIndexOf } from './indexes'
import { type FinishCondition, hasFailed, isTracked, type JobProgress } from './plan'

/**
 * The most pods that one sync counts, so that their uids fit in the Job's status. Upstream's
 * `MaxUncountedPods`.
 */
const uncountedMax = 500

/**
 * The state of counting a Job's finished pods exactly once (CM6). A pod's uid is first added to
 * `uncountedTerminatedPods`; then its finalizer is removed; then the counter is incremented and the
 * uid dropped. A succeeded pod of an Indexed Job needs no uid, because adding to `completedIndexes`
 * is idempotent.
 */
export interface PodAccounting {
  /** The number of succeeded pods that are fully counted, with their finalizers removed. */
  readonly succeeded: number
  readonly failed: number
  readonly uncountedSucceeded: readonly string[]
  readonly uncountedFailed: readonly string[]
  /**
   * The pods whose tracking finalizers may be removed once the Job's
   * `status.uncountedTerminatedPods` has been written.
   */
  readonly release: readonly Pod[]
  /**
   * Whether all of the Job's finished pods were processed. False if there are more than one sync
   * may add to `uncountedTerminatedPods`.
   */
  readonly isComplete: boolean
}

export function accountForPods(
  job: Job,
  pods: readonly Pod[],
  progress: JobProgress,
  finish: FinishCondition | undefined,
): PodAccounting {
  const { succeeded = 0, failed = 0, uncountedTerminatedPods } = job.status ?? {}
  const tracked = pods.filter(isTracked)
  const trackedUids = new Set(tracked.map(({ metadata }) => metadata.uid ?? ''))
  const listed = {
    succeeded: uncountedTerminatedPods?.succeeded ?? [],
    failed: uncountedTerminatedPods?.failed ?? [],
  }
  const uncountedSucceeded = listed.succeeded.filter((uid) => trackedUids.has(uid))
  const uncountedFailed = listed.failed.filter((uid) => trackedUids.has(uid))
  const counters = {
    succeeded: succeeded + listed.succeeded.length - uncountedSucceeded.length,
    failed: failed + listed.failed.length - uncountedFailed.length,
  }
  const release: Pod[] = []
  let isComplete = true
  for (const pod of tracked) {
    if (!canRemoveFinalizer(job, pod, progress, finish)) continue
    if (release.length >= uncountedMax) {
      isComplete = false
      break
    }
    release.push(pod)
    const uid = pod.metadata.uid ?? ''
    if (uncountedSucceeded.includes(uid) || uncountedFailed.includes(uid)) continue
    if (pod.status?.phase === 'Succeeded') {
      if (!isIndexed(job)) uncountedSucceeded.push(uid)
    } else if (countsAsFailed(job, pod, finish)) uncountedFailed.push(uid)
  }
  return { ...counters, uncountedSucceeded, uncountedFailed, release, isComplete }
}

/**
 * Returns a Job's pod counts after the tracking finalizers have been removed: the pods in
 * `uncountedTerminatedPods` move into `succeeded` and `failed`.
 */
export function afterFinalizerRemoval(accounting: PodAccounting): PodAccounting {
  return {
    succeeded: accounting.succeeded + accounting.uncountedSucceeded.length,
    failed: accounting.failed + accounting.uncountedFailed.length,
    uncountedSucceeded: [],
    uncountedFailed: [],
    release: [],
    isComplete: accounting.isComplete,
  }
}

function canRemoveFinalizer(
  job: Job,
  pod: Pod,
  { lastFailures }: JobProgress,
  finish: FinishCondition | undefined,
): boolean {
  if (job.metadata.deletionTimestamp || finish || pod.status?.phase === 'Succeeded') return true
  if (!hasFailed(pod, job)) return false
  const index = validIndexOf(pod, job)
  return index === undefined || lastFailures.get(index) !== pod
}

/**
 * Whether a pod adds to `status.failed`. When a Job fails, its unfinished pods count as failed too.
 */
function countsAsFailed(job: Job, pod: Pod, finish: FinishCondition | undefined): boolean {
  if (!hasFailed(pod, job) && finish?.type !== 'Failed') return false
  if (isIndexed(job) && validIndexOf(pod, job) === undefined) return false
  return matchFailurePolicy(job.spec.podFailurePolicy, pod).action !== 'Ignore'
}
