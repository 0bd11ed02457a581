import { describe, expect, it } from 'vitest'
import { parseSchedule, type Schedule } from '../../../api/cron/cron-schedule'
import type { CronJob } from '../../../api/generated/batch-v1'
import { parseTime } from '../../../api/machinery/time'
import { dueStart, jobFor } from './plan'

const at = (text: string): number => parseTime(text) as number

describe('dueStart (CM7)', () => {
  const every = parseSchedule('*/5 * * * *') as Schedule
  const cron = (spec: object, lastScheduleTime?: string) =>
    ({
      metadata: { name: 'c', creationTimestamp: '2026-01-01T00:01:00Z' },
      spec,
      status: { lastScheduleTime },
    }) as unknown as CronJob
  const due = (c: CronJob, now: string) => dueStart(c, every, at(now))

  it('returns only the most recent missed start time', () => {
    expect(due(cron({}), '2026-01-01T00:04:59Z').at).toBeUndefined()
    expect(due(cron({}), '2026-01-01T00:17:00Z').at).toBe(at('2026-01-01T00:15:00Z'))
    expect(due(cron({}, '2026-01-01T00:15:00Z'), '2026-01-01T00:17:00Z').at).toBeUndefined()
  })

  it('ignores start times older than the starting deadline', () => {
    const late = cron({ startingDeadlineSeconds: 60 })
    expect(due(late, '2026-01-01T00:17:00Z').at).toBeUndefined()
    expect(due(late, '2026-01-01T00:15:30Z').at).toBe(at('2026-01-01T00:15:00Z'))
  })

  it('reports too many missed start times, and still returns the most recent', () => {
    const found = due(cron({}), '2026-01-03T00:02:00Z')
    expect(found).toMatchObject({ at: at('2026-01-03T00:00:00Z'), isTooMany: true })
  })

  it('detects a schedule that never matches', () => {
    const never = parseSchedule('0 0 31 2 *') as Schedule
    expect(dueStart(cron({}), never, at('2026-01-01T00:17:00Z')).isImpossible).toBe(true)
  })
})

describe('jobFor', () => {
  it("annotates the Job with its scheduled time in the CronJob's time zone", () => {
    const spec = { schedule: '0 8 * * *', timeZone: 'Europe/Berlin', jobTemplate: {} }
    const cron = { metadata: { name: 'c' }, spec } as unknown as CronJob
    const name = 'batch.kubernetes.io/cronjob-scheduled-timestamp'
    expect(jobFor(cron, at('2026-07-01T06:00:00Z'))).toMatchObject({
      metadata: { annotations: { [name]: '2026-07-01T08:00:00+02:00' } },
    })
  })
})
