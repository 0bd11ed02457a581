import type { Job } from '../../../api/generated/batch-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { judgeFailure } from './failure-policy'
import { isIndexed, validIndexOf } from './indexes'
import { type Ending, hasFailed, isTracked, type Progress } from './plan'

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
export interface Ledger {
  /** The number of succeeded pods that are fully counted, with their finalizers removed. */
  readonly succeeded: number
  readonly failed: number
  readonly uncountedSucceeded: readonly string[]
  readonly uncountedFailed: readonly string[]
  /** The pods whose finalizers may be removed once the uncounted uids are in the Job's status. */
  readonly release: readonly Pod[]
  /** False if more pods have finished than one sync can count. */
  readonly isWhole: boolean
}

export function ledgerOf(
  job: Job,
  pods: readonly Pod[],
  progress: Progress,
  ending: Ending | undefined,
): Ledger {
  const { succeeded = 0, failed = 0, uncountedTerminatedPods } = job.status ?? {}
  const tracked = pods.filter(isTracked)
  const held = new Set(tracked.map(({ metadata }) => metadata.uid ?? ''))
  const listed = {
    succeeded: uncountedTerminatedPods?.succeeded ?? [],
    failed: uncountedTerminatedPods?.failed ?? [],
  }
  const uncountedSucceeded = listed.succeeded.filter((uid) => held.has(uid))
  const uncountedFailed = listed.failed.filter((uid) => held.has(uid))
  const counters = {
    succeeded: succeeded + listed.succeeded.length - uncountedSucceeded.length,
    failed: failed + listed.failed.length - uncountedFailed.length,
  }
  const release: Pod[] = []
  let isWhole = true
  for (const pod of tracked) {
    if (!mayGo(job, pod, progress, ending)) continue
    if (release.length >= uncountedMax) {
      isWhole = false
      break
    }
    release.push(pod)
    const uid = pod.metadata.uid ?? ''
    if (uncountedSucceeded.includes(uid) || uncountedFailed.includes(uid)) continue
    if (pod.status?.phase === 'Succeeded') {
      if (!isIndexed(job)) uncountedSucceeded.push(uid)
    } else if (countsAsFailed(job, pod, ending)) uncountedFailed.push(uid)
  }
  return { ...counters, uncountedSucceeded, uncountedFailed, release, isWhole }
}

/**
 * Returns the accounting after the finalizers have been removed, with the uncounted pods moved into
 * the counters.
 */
export function settled(ledger: Ledger): Ledger {
  return {
    succeeded: ledger.succeeded + ledger.uncountedSucceeded.length,
    failed: ledger.failed + ledger.uncountedFailed.length,
    uncountedSucceeded: [],
    uncountedFailed: [],
    release: [],
    isWhole: ledger.isWhole,
  }
}

function mayGo(
  job: Job,
  pod: Pod,
  { lastFailures }: Progress,
  ending: Ending | undefined,
): boolean {
  if (job.metadata.deletionTimestamp || ending || pod.status?.phase === 'Succeeded') return true
  if (!hasFailed(pod, job)) return false
  const index = validIndexOf(pod, job)
  return index === undefined || lastFailures.get(index) !== pod
}

/**
 * Whether a pod adds to `status.failed`. When a Job fails, its unfinished pods count as failed too.
 */
function countsAsFailed(job: Job, pod: Pod, ending: Ending | undefined): boolean {
  if (!hasFailed(pod, job) && ending?.type !== 'Failed') return false
  if (isIndexed(job) && validIndexOf(pod, job) === undefined) return false
  return judgeFailure(job.spec.podFailurePolicy, pod).action !== 'Ignore'
}
