import { expect, it } from 'vitest'
import { apiFixture } from '../../testing/fixtures/api-fixture'
import type { Event } from '../api/generated/core-v1'
import { EVENTS } from '../api/resources'
import { minutes, seconds } from '../sim/time'
import { SeriesRecorder } from './series-recorder'

const pod = (resourceVersion: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { namespace: 'default', name: 'web', uid: 'web-uid', resourceVersion },
})

function setUp() {
  const api = apiFixture()
  const recorder = new SeriesRecorder(api.env, api.client, 'default-scheduler')
  const fields = { type: 'Warning', reason: 'FailedScheduling', action: 'Scheduling' } as const
  const record = (version = '7') =>
    api.sim.inject('test', () => {
      recorder.event({ regarding: pod(version), ...fields, note: 'no room' })
    })
  const storedEvents = (): readonly Event[] => {
    const listed = api.runTask(api.client.list<Event>(EVENTS, { namespace: 'default' }))
    if (!listed.ok) throw new Error(listed.error.message)
    return listed.value.items.filter(({ involvedObject }) => involvedObject.name === 'web')
  }
  return { api, record, storedEvents }
}

it('C22 records the event with its time and its reporting controller', () => {
  const { api, record, storedEvents } = setUp()
  record()
  api.advance(seconds(1))
  expect(storedEvents()).toHaveLength(1)
  expect(storedEvents()[0]).toMatchObject({
    involvedObject: { kind: 'Pod', uid: 'web-uid', resourceVersion: '7' },
    type: 'Warning',
    reason: 'FailedScheduling',
    action: 'Scheduling',
    message: 'no room',
    reportingComponent: 'default-scheduler',
    eventTime: expect.stringMatching(/\.\d{6}Z$/),
    source: {},
  })
})

it('C22 records repeats for the same object version as a series, and writes its count periodically', () => {
  const { api, record, storedEvents } = setUp()
  const counts = () => storedEvents().map(({ series }) => series?.count ?? 1)
  for (let i = 0; i < 4; i++) {
    record()
    api.advance(seconds(10))
  }
  record('8')
  api.advance(seconds(1))
  expect(counts().sort()).toEqual([1, 2])
  api.advance(minutes(13))
  expect(counts().sort()).toEqual([1, 4])
  record()
  api.advance(seconds(1))
  expect(counts().sort()).toEqual([1, 1, 4])
})

it('C22 retries until an API server accepts the event', () => {
  const { api, record, storedEvents } = setUp()
  api.sim.inject('test', () => api.masters[0]?.powerOff('abrupt'))
  record()
  api.advance(seconds(5))
  api.sim.inject('test', () => api.masters[0]?.powerOn())
  api.advance(minutes(1))
  expect(storedEvents()).toHaveLength(1)
})
