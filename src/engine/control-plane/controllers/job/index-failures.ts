// Counts failures per completion index, for Jobs with `backoffLimitPerIndex`. Upstream's
// `isIndexFailed` and `getPodsWithDelayedDeletionPerIndex`.
import type { Job } from '../../../api/generated/batch-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { podFinishTime } from './backoff'
import { matchFailurePolicy } from './failure-policy'
import { hasIndex, type Indexes, validIndexOf } from './indexes'

/**
 * With `backoffLimitPerIndex`, this pod annotation holds how often the pod's index failed before.
 */
const failuresAnnotation = 'batch.kubernetes.io/job-index-failure-count'
const ignoredAnnotation = 'batch.kubernetes.io/job-index-ignored-failure-count'
const int32Max = 0x7fff_ffff

function parseCountAnnotation(pod: Pod, annotation: string): number {
  const text = pod.metadata.annotations?.[annotation] ?? ''
  const count = /^\d+$/.test(text) ? Number(text) : 0
  return count <= int32Max ? count : 0
}

/**
 * Returns how often the pod's index failed before this pod, including failures that the pod failure
 * policy ignored.
 */
export function earlierFailures(pod: Pod): number {
  return (
    parseCountAnnotation(pod, failuresAnnotation) + parseCountAnnotation(pod, ignoredAnnotation)
  )
}

/**
 * Whether this failed pod fails its whole index, by a FailIndex rule or by exceeding
 * `backoffLimitPerIndex`.
 */
export function failsIndex(job: Job, pod: Pod): boolean {
  const { action } = matchFailurePolicy(job.spec.podFailurePolicy, pod)
  if (action === 'FailIndex') return true
  const limit = job.spec.backoffLimitPerIndex ?? 0
  return action !== 'Ignore' && parseCountAnnotation(pod, failuresAnnotation) >= limit
}

/**
 * Returns the failure-count annotations for the next pod of an index. `last` is the failed pod that
 * it replaces, or undefined for the first pod.
 */
export function failureAnnotations(
  job: Job,
  last: Pod | undefined,
): { readonly [name: string]: string } {
  if (!last) return { [failuresAnnotation]: '0' }
  const isIgnored = matchFailurePolicy(job.spec.podFailurePolicy, last).action === 'Ignore'
  const failures = parseCountAnnotation(last, failuresAnnotation) + (isIgnored ? 0 : 1)
  const ignored = parseCountAnnotation(last, ignoredAnnotation) + (isIgnored ? 1 : 0)
  return {
    [failuresAnnotation]: String(failures),
    ...(ignored > 0 && { [ignoredAnnotation]: String(ignored) }),
  }
}

/**
 * Returns the last failed pod of each index that still needs a replacement. That pod keeps its
 * finalizer until the replacement has inherited its failure count.
 */
export function lastFailures(
  job: Job,
  failed: readonly Pod[],
  excluded: Indexes,
): ReadonlyMap<number, Pod> {
  const last = new Map<number, Pod>()
  for (const pod of failed) {
    const index = validIndexOf(pod, job)
    if (index === undefined || hasIndex(excluded, index)) continue
    const other = last.get(index)
    const isLater =
      !other ||
      (earlierFailures(other) <= earlierFailures(pod) && podFinishTime(pod) >= podFinishTime(other))
    if (isLater) last.set(index, pod)
  }
  return last
}
