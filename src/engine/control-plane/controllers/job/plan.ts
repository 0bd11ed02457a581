// Computes a Job's progress from its pods, and decides whether it has succeeded or failed. The
// decisions of upstream's `syncJob`.
import type { Job, JobCondition, JobStatus } from '../../../api/generated/batch-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { parseTime } from '../../../api/machinery/time'
import { successesNeeded } from '../../../api/workloads/job-goal'
import { isPodActive } from '../../../api/workloads/pod-phase'
import { type Micros, seconds } from '../../../sim/time'
import { isPodTerminating } from '../pod-state'
import { matchFailurePolicy } from './failure-policy'
import { failsIndex, lastFailures } from './index-failures'
import {
  countIndexes,
  type Indexes,
  indexesOf,
  isIndexed,
  joinIndexes,
  parseIndexes,
  validIndexOf,
} from './indexes'
import { matchSuccessPolicy } from './success-policy'
import { trackingFinalizer } from './tracking-finalizer'

export const isTracked = (pod: Pod): boolean =>
  pod.metadata.finalizers?.includes(trackingFinalizer) === true

export function conditionOf(job: Job, type: string): JobCondition | undefined {
  return job.status?.conditions?.find((c) => c.type === type && c.status === 'True')
}

export const isFinished = (job: Job): boolean =>
  conditionOf(job, 'Complete') !== undefined || conditionOf(job, 'Failed') !== undefined

/**
 * Whether the Job replaces a terminating pod only after it reaches a terminal phase. Upstream's
 * `onlyReplaceFailedPods`.
 */
export const onlyReplacesFailedPods = ({ spec }: Job): boolean =>
  spec.podReplacementPolicy === 'Failed' || spec.podFailurePolicy !== undefined

export function hasFailed(pod: Pod, job: Job): boolean {
  const phase = pod.status?.phase
  if (phase === 'Failed') return true
  return (
    !onlyReplacesFailedPods(job) &&
    phase !== 'Succeeded' &&
    pod.metadata.deletionTimestamp !== undefined
  )
}

/** A Job's progress: the counters in its status, combined with the current state of its pods. */
export interface JobProgress {
  readonly active: readonly Pod[]
  readonly ready: number
  readonly terminating: number
  /**
   * Succeeded pods that are not yet in the status, either in a counter or in
   * `uncountedTerminatedPods`.
   */
  readonly newlySucceeded: readonly Pod[]
  readonly newlyFailed: readonly Pod[]
  readonly succeeded: number
  readonly failed: number
  /** The completion indexes that have succeeded. Empty unless the Job is Indexed. */
  readonly succeededIndexes: Indexes
  /**
   * The completion indexes that have failed. Undefined unless the Job has `backoffLimitPerIndex`.
   */
  readonly failedIndexes: Indexes | undefined
  /** The last failed pod of each completion index that still needs a replacement. */
  readonly lastFailures: ReadonlyMap<number, Pod>
}

export function progressOf(job: Job, pods: readonly Pod[]): JobProgress {
  const { status = {}, spec } = job
  const { completions = 0, podFailurePolicy } = spec
  const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {}
  const listed = new Set([...succeeded, ...failed])
  const tracked = pods.filter(isTracked)
  const countable = isIndexed(job)
    ? tracked.filter((pod) => validIndexOf(pod, job) !== undefined)
    : tracked
  const unlisted = countable.filter(({ metadata }) => !listed.has(metadata.uid ?? ''))
  const newlySucceeded = unlisted.filter((pod) => pod.status?.phase === 'Succeeded')
  const newlyFailed = unlisted.filter((pod) => hasFailed(pod, job))
  const counted = newlyFailed.filter(
    (pod) => matchFailurePolicy(podFailurePolicy, pod).action !== 'Ignore',
  )
  const active = pods.filter(isPodActive)
  const base = {
    active,
    ready: active.filter(isReady).length,
    terminating: pods.filter(isPodTerminating).length,
    newlySucceeded,
    newlyFailed,
    failed: (status.failed ?? 0) + failed.length + counted.length,
  }
  if (!isIndexed(job)) {
    const total = (status.succeeded ?? 0) + succeeded.length + newlySucceeded.length
    const none = { succeededIndexes: [], failedIndexes: undefined, lastFailures: new Map() }
    return { ...base, ...none, succeeded: total }
  }
  const succeededPods = countable.filter((pod) => pod.status?.phase === 'Succeeded')
  const succeededIndexes = joinIndexes(
    parseIndexes(status.completedIndexes, completions),
    indexesOf(succeededPods),
  )
  const common = { ...base, succeededIndexes, succeeded: countIndexes(succeededIndexes) }
  if (spec.backoffLimitPerIndex === undefined) {
    return { ...common, failedIndexes: undefined, lastFailures: new Map() }
  }
  const allFailed = countable.filter((pod) => hasFailed(pod, job))
  const failedIndexes = joinIndexes(
    parseIndexes(status.failedIndexes, completions),
    indexesOf(allFailed.filter((pod) => failsIndex(job, pod))),
  )
  const excluded = joinIndexes(succeededIndexes, failedIndexes, indexesOf(active))
  return { ...common, failedIndexes, lastFailures: lastFailures(job, allFailed, excluded) }
}

/** The type, reason and message of the terminal condition that a Job is to get. */
export interface FinishCondition {
  readonly type: 'Failed' | 'Complete'
  readonly reason: string
  readonly message: string
}

const failure = (reason: string, message: string): FinishCondition => ({
  type: 'Failed',
  reason,
  message,
})

/**
 * Decides whether a Job must finish although pods may still be running, because of a policy, a
 * limit or its deadline. An existing SuccessCriteriaMet or FailureTarget condition takes
 * precedence. Undefined if the Job continues.
 */
export function earlyFinishOf(
  job: Job,
  pods: readonly Pod[],
  progress: JobProgress,
  wall: Micros,
): FinishCondition | undefined {
  const met = conditionOf(job, 'SuccessCriteriaMet')
  if (met) return { type: 'Complete', reason: met.reason ?? '', message: met.message ?? '' }
  const target = conditionOf(job, 'FailureTarget')
  if (target) return failure(target.reason ?? '', target.message ?? '')
  return failureByPolicy(job, pods) ?? failureByLimit(job, pods, progress, wall) ?? byIndexes()

  function byIndexes(): FinishCondition | undefined {
    if (!isIndexed(job)) return undefined
    const failed = failureByIndexes(job, progress)
    if (failed) return failed
    const message = matchSuccessPolicy(job, progress.succeededIndexes)
    return message === undefined
      ? undefined
      : { type: 'Complete', reason: 'SuccessPolicy', message }
  }
}

function failureByPolicy(job: Job, pods: readonly Pod[]): FinishCondition | undefined {
  const { podFailurePolicy } = job.spec
  if (!podFailurePolicy) return undefined
  for (const pod of pods) {
    if (!hasFailed(pod, job)) continue
    const { message } = matchFailurePolicy(podFailurePolicy, pod)
    if (message !== undefined) return failure('PodFailurePolicy', message)
  }
  return undefined
}

function failureByLimit(
  job: Job,
  pods: readonly Pod[],
  { failed }: JobProgress,
  wall: Micros,
): FinishCondition | undefined {
  if (failed > (job.spec.backoffLimit ?? 6) || restartsExceedLimit(job, pods)) {
    return failure('BackoffLimitExceeded', 'Job has reached the specified backoff limit')
  }
  const left = untilDeadline(job, wall)
  if (left === undefined || left > 0) return undefined
  return failure('DeadlineExceeded', 'Job was active longer than specified deadline')
}

function failureByIndexes(
  { spec }: Job,
  { failedIndexes, succeeded }: JobProgress,
): FinishCondition | undefined {
  const failed = countIndexes(failedIndexes ?? [])
  if (spec.maxFailedIndexes !== undefined && failed > spec.maxFailedIndexes) {
    const message = 'Job has exceeded the specified maximal number of failed indexes'
    return failure('MaxFailedIndexesExceeded', message)
  }
  if (failed === 0 || failed + succeeded < (spec.completions ?? 0)) return undefined
  return failure('FailedIndexes', 'Job has failed indexes')
}

/**
 * Returns the Complete condition if the Job has enough successes and no active pods, and undefined
 * otherwise.
 */
export function completionOf(
  job: Job,
  succeeded: number,
  active: number,
): FinishCondition | undefined {
  if (succeeded < successesNeeded(job.spec) || active > 0) return undefined
  const message = 'Reached expected number of succeeded pods'
  return { type: 'Complete', reason: 'CompletionsReached', message }
}

/**
 * Whether container restarts have reached `backoffLimit`. Applies only with restartPolicy
 * OnFailure.
 */
function restartsExceedLimit(job: Job, pods: readonly Pod[]): boolean {
  if (job.spec.template.spec?.restartPolicy !== 'OnFailure') return false
  let restarts = 0
  for (const { status } of pods) {
    if (status?.phase !== 'Running' && status?.phase !== 'Pending') continue
    const containers = [
      ...(status.initContainerStatuses ?? []),
      ...(status.containerStatuses ?? []),
    ]
    for (const { restartCount } of containers) restarts += restartCount
  }
  const limit = job.spec.backoffLimit ?? 6
  return limit === 0 ? restarts > 0 : restarts >= limit
}

/**
 * Returns the time until the Job exceeds `activeDeadlineSeconds`. Undefined if it has no deadline,
 * is suspended or has not started.
 */
export function untilDeadline(job: Job, wall: Micros): Micros | undefined {
  const { activeDeadlineSeconds, suspend } = job.spec
  const started = parseTime(job.status?.startTime ?? '')
  if (activeDeadlineSeconds === undefined || suspend || started === undefined) return undefined
  return started + seconds(activeDeadlineSeconds) - wall
}

/**
 * Returns the Job status with one condition added or replaced, or the same status if that condition
 * is unchanged.
 */
export function withJobCondition(
  status: JobStatus,
  [type, value, reason, message]: readonly [string, string, string, string],
  now: string,
): JobStatus {
  const next = {
    type,
    status: value,
    lastProbeTime: now,
    lastTransitionTime: now,
    reason,
    message,
  }
  const conditions = status.conditions ?? []
  const index = conditions.findIndex((c) => c.type === type)
  if (index < 0) return { ...status, conditions: [...conditions, next] }
  const old = conditions[index]
  if (old?.status === value && old.reason === reason && old.message === message) return status
  return { ...status, conditions: conditions.map((c, i) => (i === index ? next : c)) }
}
