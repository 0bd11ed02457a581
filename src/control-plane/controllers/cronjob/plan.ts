import type { CronJob, Job } from '../../../api/generated/batch-v1'
import type { Schedule } from '../../../api/machinery/cron-schedule'
import { formatZonedTime, parseTime } from '../../../api/machinery/time'
import { UTC } from '../../../api/machinery/time-zone'
import { timeZone } from '../../../api/machinery/time-zones'
import { parseZonedSchedule } from '../../../api/machinery/zoned-schedule'
import { CRONJOBS } from '../../../api/resources'
import { type Micros, millis, minutes, seconds } from '../../../sim/time'
import { controllerRef } from '../owners'

const scheduledAnnotation = 'batch.kubernetes.io/cronjob-scheduled-timestamp'
/** More missed starts than this are told of; only the latest is made up for anyway. */
const missedMax = 100
/** A start is looked for a moment after it is due. */
const afterDue: Micros = millis(100)

interface Starts {
  /** What they are counted from. */
  readonly since: Micros
  /** The latest that is due. */
  readonly latest?: Micros
  /** About how many there were. */
  readonly count: number
  /** Starts follow each other in no time, or there is none at all. */
  readonly isImpossible?: boolean
}

/** The starts since the last one that was made. */
function startsOf(cron: CronJob, schedule: Schedule, wall: Micros, from = 0): Starts {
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

export interface Due {
  readonly at?: Micros
  readonly isTooMany: boolean
  readonly isImpossible: boolean
}

/** The start that is due now; starts beyond the deadline do not count (CM7). */
export function dueStart(cron: CronJob, schedule: Schedule, wall: Micros): Due {
  const { startingDeadlineSeconds: deadline } = cron.spec
  const from = deadline === undefined ? undefined : wall - seconds(deadline)
  const { latest: at, count, isImpossible = false } = startsOf(cron, schedule, wall, from)
  return { at, isTooMany: at !== undefined && count > missedMax, isImpossible }
}

/** How long until the CronJob is to be looked at for its next start. */
export function untilNext(cron: CronJob, schedule: Schedule, wall: Micros): Micros | undefined {
  const { since, latest, count, isImpossible } = startsOf(cron, schedule, wall)
  const from = latest ?? (isImpossible || count > 0 ? wall : since)
  const next = schedule.next(from)
  return next === undefined ? undefined : next + afterDue - wall
}

/** The schedule in its time zone, as the cron library reads it. */
export function scheduleOf({ spec }: CronJob): Schedule | string {
  const { schedule, timeZone: zone } = spec
  const isZoned = zone !== undefined && timeZone(zone) && !hasZone(schedule)
  return parseZonedSchedule(isZoned ? `TZ=${zone} ${schedule}` : schedule)
}

export const hasZone = (schedule: string): boolean => schedule.includes('TZ')

export function endOf(job: Job): 'Complete' | 'Failed' | undefined {
  const end = job.status?.conditions?.find(
    ({ type, status }) => (type === 'Complete' || type === 'Failed') && status === 'True',
  )
  return end?.type as 'Complete' | 'Failed' | undefined
}

/** Finished Jobs beyond the history limits, the oldest first. */
export function excessHistory(cron: CronJob, jobs: readonly Job[]): readonly Job[] {
  const { successfulJobsHistoryLimit = 3, failedJobsHistoryLimit = 1 } = cron.spec
  const oldest = (end: 'Complete' | 'Failed', limit: number) => {
    const ended = jobs.filter((job) => endOf(job) === end && !job.metadata.deletionTimestamp)
    ended.sort((a, b) => startOf(a) - startOf(b) || (a.metadata.name < b.metadata.name ? -1 : 1))
    return ended.slice(0, Math.max(0, ended.length - limit))
  }
  return [
    ...oldest('Complete', successfulJobsHistoryLimit),
    ...oldest('Failed', failedJobsHistoryLimit),
  ]
}

const startOf = (job: Job): number => parseTime(job.status?.startTime ?? '') ?? 0

/** One Job per start time, by its name. */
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
