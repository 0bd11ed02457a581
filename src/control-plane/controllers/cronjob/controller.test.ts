import { describe, expect, it } from 'vitest'
import { formatTime } from '../../../api/machinery/time'
import { CRONJOBS, JOBS } from '../../../api/resources'
import { minutes, seconds } from '../../../sim/time'
import {
  type ControllerFixture,
  controllerFixture,
} from '../../../testing/fixtures/controller-fixture'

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
    const c = controllerFixture()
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
    const c = controllerFixture()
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
    const c = controllerFixture()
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
})
