import type { Schedule } from '../../../api/cron/cron-schedule'
import { UTC } from '../../../api/cron/time-zone'
import { timeZone } from '../../../api/cron/time-zones'
import { parseZonedSchedule } from '../../../api/cron/zoned-schedule'
import type { CronJob, Job } from '../../../api/generated/batch-v1'
import { formatZonedTime, parseTime } from '../../../api/machinery/time'
import { CRONJOBS } from '../../../api/resources'
import { stepObject } from '../../../client/causes'
import type { DecisionRule } from '../../../client/rules'
import { type Micros, millis, minutes, seconds } from '../../../sim/time'
import { controllerRef } from '../owners'

const scheduledAnnotation = 'batch.kubernetes.io/cronjob-scheduled-timestamp'
/**
 * More missed start times than this cause a TooManyMissedTimes event. Only the most recent missed
 * time is ever started.
 */
const missedMax = 100
/**
 * A CronJob is synced this long after its scheduled time, so that the time has certainly passed.
 */
const nextScheduleDelta: Micros = millis(100)

interface DueStarts {
  /**
   * The time after which the CronJob's due start times are counted: its last scheduled time, its
   * creation or the beginning of its starting deadline window.
   */
  readonly since: Micros
  /** The most recent start time that is due. Undefined if none is due. */
  readonly latest?: Micros
  /** The approximate number of the CronJob's scheduled start times that have come due. */
  readonly count: number
  /** True if the schedule has no further start times, such as one for February 31. */
  readonly isImpossible?: boolean
}

/**
 * Finds the start times that have come due since the CronJob last started a Job. Upstream's
 * `mostRecentScheduleTime`.
 */
function findDueStarts(cron: CronJob, schedule: Schedule, wall: Micros, from = 0): DueStarts {
  const created = parseTime(cron.metadata.creationTimestamp ?? '') ?? wall
  const since = Math.max(parseTime(cron.status?.lastScheduleTime ?? '') ?? created, from)
  const first = schedule.next(since)
  if (first !== undefined && wall < first) return { since, count: 0 }
  const second = first === undefined ? undefined : schedule.next(first)
  if (first !== undefined && second !== undefined && wall < second) {
    return { since, latest: first, count: 1 }
  }
  if (first === undefined || second === undefined) return { since, count: 0, isImpossible: true }
  const interval = second - first
  const count = Math.floor((wall - first) / interval) + 1
  let latest: Micros | undefined
  let next = schedule.next(first + (count - 2) * interval)
  while (next !== undefined && next <= wall) {
    latest = next
    next = schedule.next(next)
  }
  return { since, latest, count }
}

export interface DueStart {
  readonly at?: Micros
  readonly isTooMany: boolean
  readonly isImpossible: boolean
}

/**
 * Returns the most recent start time that is due, ignoring times older than
 * `startingDeadlineSeconds` (CM7). `at` is undefined if none is due.
 */
export function dueStart(cron: CronJob, schedule: Schedule, wall: Micros): DueStart {
  const { startingDeadlineSeconds: deadline } = cron.spec
  const from = deadline === undefined ? undefined : wall - seconds(deadline)
  const { latest: at, count, isImpossible = false } = findDueStarts(cron, schedule, wall, from)
  return { at, isTooMany: at !== undefined && count > missedMax, isImpossible }
}

/**
 * Returns the delay until the CronJob must be synced for its next start time. Undefined if the
 * schedule has no next time.
 */
export function untilNextStart(
  cron: CronJob,
  schedule: Schedule,
  wall: Micros,
): Micros | undefined {
  const { since, latest, count, isImpossible } = findDueStarts(cron, schedule, wall)
  const from = latest ?? (isImpossible || count > 0 ? wall : since)
  const next = schedule.next(from)
  return next === undefined ? undefined : next + nextScheduleDelta - wall
}

/**
 * Parses the CronJob's schedule in its time zone. Returns the error message if the schedule is
 * invalid.
 */
export function scheduleOf({ spec }: CronJob): Schedule | string {
  const { schedule, timeZone: zone } = spec
  const isZoned = zone !== undefined && timeZone(zone) && !hasZone(schedule)
  return parseZonedSchedule(isZoned ? `TZ=${zone} ${schedule}` : schedule)
}

export const hasZone = (schedule: string): boolean => schedule.includes('TZ')

/** Returns the type of the Job's terminal condition. Undefined if the Job has not finished. */
export function finishedTypeOf(job: Job): 'Complete' | 'Failed' | undefined {
  const end = job.status?.conditions?.find(
    ({ type, status }) => (type === 'Complete' || type === 'Failed') && status === 'True',
  )
  return end?.type as 'Complete' | 'Failed' | undefined
}

/**
 * Returns the finished Jobs that exceed the CronJob's history limits, oldest first within each
 * limit.
 */
export function excessHistory(cron: CronJob, jobs: readonly Job[]): readonly Job[] {
  const { successfulJobsHistoryLimit = 3, failedJobsHistoryLimit = 1 } = cron.spec
  const oldest = (type: 'Complete' | 'Failed', limit: number) => {
    const finished = jobs.filter(
      (job) => finishedTypeOf(job) === type && !job.metadata.deletionTimestamp,
    )
    finished.sort(
      (a, b) => startTimeOf(a) - startTimeOf(b) || (a.metadata.name < b.metadata.name ? -1 : 1),
    )
    return finished.slice(0, Math.max(0, finished.length - limit))
  }
  return [
    ...oldest('Complete', successfulJobsHistoryLimit),
    ...oldest('Failed', failedJobsHistoryLimit),
  ]
}

/** States why a finished Job is deleted. */
export function historyRule(cron: CronJob, job: Job): DecisionRule {
  const { spec } = cron
  const [field, limit] =
    finishedTypeOf(job) === 'Complete'
      ? ['successfulJobsHistoryLimit', spec.successfulJobsHistoryLimit ?? 3]
      : ['failedJobsHistoryLimit', spec.failedJobsHistoryLimit ?? 1]
  return { kind: 'historyLimit', workload: stepObject('CronJob', cron), field, limit }
}

const startTimeOf = (job: Job): number => parseTime(job.status?.startTime ?? '') ?? 0

/**
 * Returns the Job name for a start time. The name is deterministic, so a start time can't get two
 * Jobs.
 */
export function jobName(cron: CronJob, at: Micros): string {
  return `${cron.metadata.name}-${Math.floor(at / minutes(1))}`
}

export function jobFor(cron: CronJob, at: Micros): object {
  const { metadata, spec } = cron.spec.jobTemplate
  const { offset } = (timeZone(cron.spec.timeZone ?? '') ?? UTC).offsetAt(at / seconds(1))
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: jobName(cron, at),
      namespace: cron.metadata.namespace,
      ...(metadata?.labels && { labels: metadata.labels }),
      annotations: { ...metadata?.annotations, [scheduledAnnotation]: formatZonedTime(at, offset) },
      ownerReferences: [controllerRef(CRONJOBS, cron)],
    },
    spec,
  }
}
