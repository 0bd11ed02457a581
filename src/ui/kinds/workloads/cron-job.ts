import { parseSchedule } from '#engine/api/cron/cron-schedule'
import { type TimeZone, UTC } from '#engine/api/cron/time-zone'
import type { CronJob } from '#engine/api/generated/batch-v1'
import { CRONJOBS } from '#engine/api/resources'
import type { LabState } from '#engine/lab/state'
import { clockText, microsOf } from '../../base/time'
import { formatCount } from '../../base/words'
import type { Kind, LabTimer, RelatedObjects, Status } from '../kind'
import { objectTimer } from '../objects/object-timer'

export const cronJob = {
  status: statusOf,
  next: ({ spec }) => (spec?.suspend ? ['No Jobs until you resume it.'] : []),
  template: ({ spec }) => spec?.jobTemplate?.spec?.template,
  details: ({ spec }) => ({
    title: 'Schedule',
    facts: [
      { label: 'Schedule', text: spec?.schedule ?? '' },
      { label: 'Time zone', text: spec?.timeZone ?? "the controller manager's, usually UTC" },
      { label: 'Concurrency', text: spec?.concurrencyPolicy ?? 'Allow' },
    ],
  }),
  timers: timersOf,
} satisfies Kind<CronJob>

/**
 * For each `concurrencyPolicy`, a sentence on what happens to the next Job while one is running.
 */
const CONCURRENCY_TEXTS: { readonly [policy: string]: string } = {
  Allow: 'The next one starts anyway.',
  Forbid: 'The next one is skipped while it runs.',
  Replace: 'The next one replaces it.',
}

function statusOf({ spec, status }: CronJob, { epochMs, isInferred }: RelatedObjects): Status {
  const { schedule = '', suspend, timeZone = 'UTC', concurrencyPolicy = 'Allow' } = spec ?? {}
  const when = isInferred && !spec?.timeZone ? `“${schedule}”` : `“${schedule}” (${timeZone})`
  if (suspend) {
    const sentence = `Suspended. It creates no Jobs until you resume it. Schedule: ${when}.`
    return { tone: 'amber', word: 'Suspended', sentence, brief: 'suspended' }
  }
  const last = microsOf(status?.lastScheduleTime, epochMs)
  const ran = last === undefined ? 'no Job yet' : `last Job at ${clockText(last, 0)}`
  const active = status?.active?.length ?? 0
  const running =
    active > 0
      ? ` ${formatCount(active, 'Job')} running. ${CONCURRENCY_TEXTS[concurrencyPolicy]}`
      : ''
  return {
    tone: active > 0 ? 'blue' : 'green',
    word: active > 0 ? 'Active' : 'Scheduled',
    sentence: `Creates Jobs on the schedule ${when}, ${ran}.${running}`,
    brief: ran,
  }
}

/**
 * Caches each CronJob's next schedule time until it is due, keyed weakly by the CronJob. Without
 * this cache, every update of the clock takes 0.1 to 1.9 ms per CronJob, depending on its schedule.
 */
const nextScheduleCache = new WeakMap<CronJob, { readonly from: number; readonly due?: number }>()

/**
 * Returns a CronJob's next schedule time after `now`, in microseconds since 1970. Undefined if the
 * schedule is invalid.
 */
function dueOf(object: CronJob, zone: TimeZone, now: number): number | undefined {
  const before = nextScheduleCache.get(object)
  const holds = before && now >= before.from && now < (before.due ?? Number.POSITIVE_INFINITY)
  if (holds) return before.due
  const schedule = parseSchedule(object.spec.schedule, zone)
  const due = typeof schedule === 'string' ? undefined : schedule.next(now)
  nextScheduleCache.set(object, { from: now, due })
  return due
}

let zones: typeof import('#engine/api/cron/time-zones') | undefined

/**
 * Resolves a time zone name. The time zone database is loaded lazily, so zones other than UTC are
 * undefined until it arrives.
 */
function zoneOf(name = 'UTC'): TimeZone | undefined {
  if (name === 'UTC' || name === 'Etc/UTC') return UTC
  if (!zones) {
    void import('#engine/api/cron/time-zones').then((module) => {
      zones = module
    })
  }
  return zones?.timeZone(name)
}

/** Returns the timer for the CronJob's next Job. */
function timersOf(object: CronJob, { epochMs, time }: LabState): readonly LabTimer[] {
  const { spec, status, metadata } = object
  const zone = zoneOf(spec?.timeZone)
  if (!spec || spec.suspend || !zone) return []
  const epoch = epochMs * 1000
  const before = microsOf(status?.lastScheduleTime ?? metadata.creationTimestamp, epochMs) ?? time
  const countFrom = spec.schedule.startsWith('@every') ? before : time
  const due = dueOf(object, zone, epoch + countFrom)
  if (due === undefined) return []
  const description = `CronJob ${metadata.name} creates its next Job`
  const end = due - epoch
  return [
    objectTimer(CRONJOBS, object, { id: 'cron', description, start: Math.min(before, end), end }),
  ]
}
