import { describe, expect, it } from 'vitest'
import {
  type ControllerFixture,
  controllerFixture,
} from '../../../../testing/fixtures/controller-fixture'
import { formatTime } from '../../../api/machinery/time'
import { CRONJOBS, JOBS, PODS } from '../../../api/resources'
import { minutes, seconds } from '../../../sim/time'
import { garbageCollector } from '../garbage-collector/controller'
import { setUpJobs } from '../job/controller'
import { setUpCronJobs } from './controller'

const controllers = [setUpCronJobs, setUpJobs, garbageCollector]

const jobTemplate = (image: string) => ({
  spec: { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'c', image }] } } },
})
const scheduledTimes = (c: ControllerFixture) =>
  c.list(JOBS).map(({ metadata }) => formatTime(Number(metadata.name.split('-')[1]) * minutes(1)))
/** Advances the clock to the next multiple of ten minutes, plus `offsetSeconds`. */
function advanceToTenMinuteMark(c: ControllerFixture, offsetSeconds: number): void {
  const remaining = minutes(10) - (c.wall() % minutes(10))
  c.advance(remaining + seconds(offsetSeconds))
}

describe('CronJob (CM7)', () => {
  it('does not backfill start times from before a schedule change', () => {
    const c = controllerFixture(controllers)
    advanceToTenMinuteMark(c, -120)
    c.create(CRONJOBS, 'c', { schedule: '0 0 1 1 *', jobTemplate: jobTemplate('true') })
    advanceToTenMinuteMark(c, 300)
    c.patch(CRONJOBS, 'c', { schedule: '*/10 * * * *' })
    c.advance(seconds(60))
    expect(scheduledTimes(c)).toEqual([])
    advanceToTenMinuteMark(c, 5)
    expect(scheduledTimes(c)).toHaveLength(1)
  })

  it('starts Jobs according to its time zone', () => {
    const c = controllerFixture(controllers)
    advanceToTenMinuteMark(c, 1)
    const now = new Date(c.wall() / 1000 + 60_000)
    const time = now.toLocaleTimeString('en-GB', { timeZone: 'Asia/Kathmandu' })
    const [hour, minute] = time.split(':').map(Number)
    c.create(CRONJOBS, 'c', {
      schedule: `${minute} ${hour} * * *`,
      timeZone: 'Asia/Kathmandu',
      jobTemplate: jobTemplate('true'),
    })
    c.advance(minutes(3))
    expect(scheduledTimes(c)).toHaveLength(1)
    expect(c.events('c').some((text) => text.includes('UnknownTimeZone'))).toBe(false)
  })

  it('records an event for an owned Job that the controller did not create', () => {
    const c = controllerFixture(controllers)
    c.create(CRONJOBS, 'c', { schedule: '0 0 1 1 *', jobTemplate: jobTemplate('sleep') })
    const { uid } = c.get(CRONJOBS, 'c').metadata
    const owner = { apiVersion: 'batch/v1', kind: 'CronJob', name: 'c', uid, controller: true }
    const metadata = { name: 'mine', namespace: 'default', ownerReferences: [owner] }
    c.runTask(c.client.create(JOBS, { metadata, spec: jobTemplate('sleep').spec }))
    c.advance(seconds(5))
    expect(c.events('c')).toContain(
      'Warning UnexpectedJob Saw a job that the controller did not create or forgot: mine',
    )
  })

  it('starts one Job per minute, and keeps the last three', () => {
    const c = controllerFixture(controllers)
    c.create(CRONJOBS, 'c', { schedule: '* * * * *', jobTemplate: jobTemplate('true') })
    c.advance(seconds(6 * 60))
    const times = c
      .list(JOBS)
      .map(({ metadata }) => Number(metadata.name.slice(2)))
      .sort()
    expect(times).toHaveLength(3)
    expect((times[2] as number) - (times[0] as number)).toBe(2)
    expect(c.list(PODS)).toHaveLength(3)
  })
})
