// Words how often a failing Job has tried, and which of its limits ends that.
import type { Job } from '../../api/generated/batch-v1'
import { keyOf } from '../../api/object'
import type { Entry } from '../../lab/diagnosis/diagnosis'
import { countdownText } from '../../lab/explanations/caption'
import { formatCount } from '../../lab/explanations/words'
import type { Micros } from '../../sim/time'
import type { Facts } from '../diagnosis/facts'
import { objectOf } from './waits'

export interface JobTries {
  readonly id: string
  readonly job: Job
  /** Undefined unless the Job is in a back-off. */
  readonly retryAt: Micros | undefined
}

/** Undefined unless the entry is a Job's, or that of a CronJob which has one. */
export function triesOf(entry: Entry, facts: Facts): JobTries | undefined {
  const owner = entry.object?.kind.endsWith('Job') ? objectOf<Job>(entry, facts) : undefined
  // A CronJob's Jobs have their scheduled times in their names.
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

/** Undefined if no try has failed, or if another rule than these limits decides. */
export function triesText({ job, retryAt }: Omit<JobTries, 'id'>, now: Micros): string | undefined {
  const { metadata, spec, status } = job
  const { backoffLimit = 0, completions = 1, parallelism = 1 } = spec
  const title = `Job ${metadata.name}`
  const failed = (status?.failed ?? 0) + (status?.uncountedTerminatedPods?.failed?.length ?? 0)
  const end = status?.conditions?.find(
    (one) => one.type.startsWith('Fail') && one.status === 'True',
  )
  const limit = `Its backoffLimit is ${backoffLimit}.`
  if (end?.reason === 'DeadlineExceeded')
    return `${title} ran out of time. Its activeDeadlineSeconds is ${spec.activeDeadlineSeconds}.`
  const isSerial = completions === 1 && parallelism === 1
  if (end?.reason === 'BackoffLimitExceeded') {
    if (spec.template.spec?.restartPolicy === 'OnFailure')
      return `${title} gave up. Restarts count toward its backoffLimit of ${backoffLimit}.`
    return `${title} gave up after ${formatCount(failed, isSerial ? 'try' : 'failed pod')}. ${limit}`
  }
  if (end || failed === 0 || spec.backoffLimitPerIndex !== undefined) return undefined
  const next = isSerial ? `try ${failed + 1} of ${backoffLimit + 1}` : 'another pod'
  if (retryAt === undefined || retryAt <= now)
    return `${title} ${isSerial ? `is on ${next}` : 'keeps trying'}. ${limit}`
  return `${title} starts ${next} in ${countdownText(retryAt - now)}. ${limit} Each failure lengthens the back-off.`
}
