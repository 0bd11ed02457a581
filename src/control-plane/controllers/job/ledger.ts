import type { Job } from '../../../api/generated/batch-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { judgeFailure } from './failure-policy'
import { isIndexed, validIndexOf } from './indexes'
import { type Ending, hasFailed, isTracked, type Progress } from './plan'

/** So many pods are counted in one go: their uids must fit into the status. */
const uncountedMax = 500

/**
 * Every ended pod is counted once (CM6): first its uid is written down as uncounted, then its
 * finalizer is removed, then the counter grows and the uid goes. An index that succeeded needs no
 * uid: it is in `completedIndexes` once however often it is added.
 */
export interface Ledger {
  /** Pods that are done with. */
  readonly succeeded: number
  readonly failed: number
  readonly uncountedSucceeded: readonly string[]
  readonly uncountedFailed: readonly string[]
  /** Pods whose finalizer may go once the ledger is written. */
  readonly release: readonly Pod[]
  /** False when pods are left for the next time. */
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

/** The ledger after the finalizers of `release` are gone. */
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

/** When a Job fails, so do all pods that have not ended. */
function countsAsFailed(job: Job, pod: Pod, ending: Ending | undefined): boolean {
  if (!hasFailed(pod, job) && ending?.type !== 'Failed') return false
  if (isIndexed(job) && validIndexOf(pod, job) === undefined) return false
  return judgeFailure(job.spec.podFailurePolicy, pod).action !== 'Ignore'
}
