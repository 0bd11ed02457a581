// Reports how often a failing Job has tried, and whether backoffLimit or activeDeadlineSeconds stops it.
import type { Job } from '../../api/generated/batch-v1'
import { keyOf } from '../../api/object'
import { isWorkQueue, successesNeeded } from '../../api/workloads/job-goal'
import type { Entry } from '../../lab/diagnosis/diagnosis'
import type { Micros } from '../../sim/time'
import type { Facts } from '../diagnosis/facts'
import { nameOf } from '../diagnosis/verdict'
import type { JobCounts } from '../statements/job-kinds'
import type { Statement } from '../statements/statement'
import { objectOf } from './waits'

export interface JobTries {
  readonly id: string
  readonly job: Job
  /** Undefined unless the Job is in a back-off. */
  readonly retryAt: Micros | undefined
}

/** Returns the entry's Job, or its CronJob's newest Job, with the next retry. Undefined if there is no such Job. */
export function triesOf(entry: Entry, facts: Facts): JobTries | undefined {
  const owner = entry.object?.kind.endsWith('Job') ? objectOf<Job>(entry, facts) : undefined
  // A CronJob's Jobs have their scheduled times in their names, so the greatest name is the newest Job's.
  const job =
    owner &&
    (facts.objects
      .controlledBy<Job>('Job', owner)
      .toSorted((a, b) => (keyOf(a) < keyOf(b) ? 1 : -1))[0] ??
      owner)
  if (job?.kind !== 'Job') return undefined
  const retryAt = entry.counts?.wanted ? facts.machinery?.jobRetryAt(keyOf(job)) : undefined
  return { id: entry.id, job, retryAt }
}

export function jobCountsOf(job: Job): JobCounts {
  const { spec, status } = job
  const [done, needed] = [status?.succeeded ?? 0, successesNeeded(spec)]
  return { workload: nameOf(job), done, needed, isQueue: isWorkQueue(spec) }
}

/** Undefined if no try has failed, or if a rule other than backoffLimit and activeDeadlineSeconds decides. */
export function triesStatement(
  { job, retryAt }: Omit<JobTries, 'id'>,
  now: Micros,
): Statement | undefined {
  const { spec, status } = job
  const { backoffLimit: limit = 0, completions = 1, parallelism = 1 } = spec
  const workload = nameOf(job)
  const failed = (status?.failed ?? 0) + (status?.uncountedTerminatedPods?.failed?.length ?? 0)
  const end = status?.conditions?.find(
    (one) => one.type.startsWith('Fail') && one.status === 'True',
  )
  if (end?.reason === 'DeadlineExceeded')
    return { kind: 'jobTimedOut', workload, seconds: spec.activeDeadlineSeconds ?? 0 }
  const tries = { workload, failed, limit, isSerial: completions === 1 && parallelism === 1 }
  if (end?.reason === 'BackoffLimitExceeded')
    return {
      kind: 'jobGaveUp',
      ...tries,
      hasRestarts: spec.template.spec?.restartPolicy === 'OnFailure',
    }
  if (end || failed === 0 || spec.backoffLimitPerIndex !== undefined) return undefined
  const delay = retryAt === undefined || retryAt <= now ? undefined : retryAt - now
  return { kind: 'jobRetries', ...tries, delay }
}
