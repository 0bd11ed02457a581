// Checks what the narrator says about Jobs and CronJobs.
import type { CronJob, Job } from '#engine/api/generated/batch-v1'
import { controllerOf } from '#engine/api/object'
import type { JobCounts, jobKinds } from '#engine/explain/statements/job-kinds'
import { type ChecksOf, type Evidence, objectIn } from './evidence'
import type { Named } from './witness'

function counts({ workload, done, needed, pace }: JobCounts, e: Evidence): boolean {
  const { spec, status } = e.latest<Job>(workload) ?? {}
  const isPaced = pace === undefined || spec?.parallelism === pace
  return isPaced && (status?.succeeded ?? 0) === done && (spec?.completions ?? 1) === needed
}

const endReason = (e: Evidence, workload: Named) =>
  e.latest<Job>(workload)?.status?.conditions?.find(({ type }) => type.startsWith('Fail'))?.reason

const failedPods = (e: Evidence, workload: Named) =>
  e.ever.endsOf(workload).filter((one) => objectIn(one).status.phase !== 'Succeeded').length

const specOf = (e: Evidence, workload: Named) => e.latest<Job & CronJob>(workload)?.spec

export const jobChecks: ChecksOf<typeof jobKinds> = {
  jobCounts: counts,
  jobProgress: counts,
  jobPace: ({ workload, completions, parallelism }, e) =>
    specOf(e, workload)?.completions === completions &&
    specOf(e, workload)?.parallelism === parallelism,
  jobTimedOut: ({ workload, seconds }, e) =>
    endReason(e, workload) === 'DeadlineExceeded' &&
    specOf(e, workload)?.activeDeadlineSeconds === seconds,
  jobGaveUp: ({ workload, failed, limit, hasRestarts }, e) =>
    endReason(e, workload) === 'BackoffLimitExceeded' &&
    specOf(e, workload)?.backoffLimit === limit &&
    (hasRestarts || failedPods(e, workload) >= failed),
  jobRetries: ({ workload, failed, limit }, e) =>
    !endReason(e, workload) &&
    specOf(e, workload)?.backoffLimit === limit &&
    failedPods(e, workload) >= failed,
  jobExpired: ({ workload, seconds }, e) =>
    e.writesTo(workload).some(({ step }) => step?.verb === 'delete' && step.actor !== 'user') &&
    specOf(e, workload)?.ttlSecondsAfterFinished === seconds,
  jobsStarted: ({ workload, count }, e) =>
    e
      .writesOf('Job')
      .filter(({ before, after }) => !before && controllerOf(after!)?.name === workload.name)
      .length === count,
  jobsSkipped: ({ workload }, e) => specOf(e, workload)?.concurrencyPolicy === 'Forbid',
  historyLimit: ({ workload, field, limit }, e) =>
    (specOf(e, workload) as Record<string, unknown> | undefined)?.[field] === limit &&
    e
      .writesOf('Job')
      .some((one) => one.step?.verb === 'delete' && e.belongs(objectIn(one), workload)),
}
