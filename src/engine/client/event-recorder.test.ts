import { describe, expect, it } from 'vitest'
import { type ApiFixture, admin, apiFixture } from '../../testing/fixtures/api-fixture'
import type { Event } from '../api/generated/core-v1'
import { EVENTS } from '../api/resources'
import { minutes, seconds } from '../sim/time'
import { ApiClient } from './api-client'
import { EventRecorder, type EventSubject } from './event-recorder'

const web: EventSubject = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { namespace: 'default', name: 'web', uid: 'web-uid' },
}

function setUp() {
  const api = apiFixture()
  const client = new ApiClient(api.env, {
    server: '10.0.0.1:6443',
    identity: admin,
    userAgent: 'test',
    timeout: seconds(5),
  })
  const recorder = new EventRecorder(api.env, client, 'kubelet', 'worker-1')
  const record = (message: string, reason = 'Pulled', subject = web, fieldPath?: string) =>
    api.sim.inject('test', () => recorder.event(subject, 'Normal', reason, message, fieldPath))
  const warn = (message: string) =>
    api.sim.inject('test', () => recorder.event(web, 'Warning', 'BackOff', message))
  return { api, record, warn }
}

/** The stored events as `message ×count`, in the order of their last write. */
function summaries(api: ApiFixture): string[] {
  return events(api).map(({ message, count }) => `${message} ×${count}`)
}

function events(api: ApiFixture): readonly Event[] {
  const listed = api.runTask(api.client.list<Event>(EVENTS, { namespace: 'default' }))
  if (!listed.ok) throw new Error(listed.error.message)
  const items = listed.value.items.filter(({ source }) => source?.component === 'kubelet')
  const versionOf = ({ metadata }: Event) => Number(metadata.resourceVersion)
  return [...items].sort((a, b) => versionOf(a) - versionOf(b))
}

describe('event recorder', () => {
  it('C18 increments the count of an existing Event for an equal event', () => {
    const { api, record } = setUp()
    for (let i = 0; i < 3; i++) {
      record('ready', 'Pulled', web, 'spec.containers{a}')
      api.advance(seconds(7))
    }
    record('ready', 'Pulled', web, 'spec.containers{b}')
    record('ready', 'Created', web, 'spec.containers{a}')
    api.advance(seconds(7))
    expect(summaries(api)).toEqual(['ready ×3', 'ready ×1', 'ready ×1'])
    const [event] = events(api) as [Event]
    expect(event).toMatchObject({
      type: 'Normal',
      reason: 'Pulled',
      involvedObject: { kind: 'Pod', name: 'web', fieldPath: 'spec.containers{a}' },
      source: { component: 'kubelet', host: 'worker-1' },
    })
    const between = Date.parse(event.lastTimestamp ?? '') - Date.parse(event.firstTimestamp ?? '')
    expect(between).toBe(14_000)
  })

  it('C18 recreates a deleted Event with its count', () => {
    const { api, record } = setUp()
    record('ready')
    api.advance(seconds(1))
    const [first] = events(api) as [Event]
    api.runTask(api.client.delete(EVENTS, { namespace: 'default', name: first.metadata.name }))
    record('ready')
    api.advance(seconds(1))
    expect(summaries(api)).toEqual(['ready ×2'])
  })

  it('C19 aggregates similar events from the tenth different message on', () => {
    const { api, record } = setUp()
    for (let i = 1; i <= 12; i++) record(`try ${i}`)
    record('try 3')
    record('another reason', 'Failed')
    api.advance(seconds(5))
    const prefix = '(combined from similar events): '
    expect(summaries(api).filter((text) => text.startsWith(prefix))).toEqual([`${prefix}try 12 ×3`])
    expect(summaries(api)).toContain('try 3 ×2')
    expect(summaries(api)).toContain('another reason ×1')
    expect(summaries(api)).toHaveLength(11)
    api.advance(minutes(11))
    record('try 13')
    api.advance(seconds(5))
    expect(summaries(api)).toContain('try 13 ×1')
  })

  it('C20 writes a burst of 25 events per object, then one every five minutes, and counts the rest', () => {
    const { api, record } = setUp()
    for (let i = 0; i < 40; i++) record('again')
    record('of another', 'Pulled', { ...web, metadata: { ...web.metadata, name: 'db', uid: 'db' } })
    api.advance(seconds(5))
    expect(summaries(api).sort()).toEqual(['again ×25', 'of another ×1'])
    api.advance(minutes(5))
    record('again')
    record('again')
    api.advance(seconds(5))
    expect(summaries(api)).toContain('again ×41')
  })

  it('C20 rate-limits warnings separately from normal events', () => {
    const { api, record, warn } = setUp()
    for (let i = 0; i < 30; i++) record('pulled again')
    for (let i = 0; i < 30; i++) warn('crashed again')
    api.advance(seconds(5))
    expect(summaries(api).sort()).toEqual(['crashed again ×25', 'pulled again ×25'])
  })

  it('C18 C21 writes events after an outage, in order and with their original timestamps', () => {
    const { api, record } = setUp()
    api.advance(seconds(1))
    const startedAt = api.sim.epochMs + Math.floor(api.sim.now / seconds(1)) * 1000
    const master = api.masters[0]
    api.sim.inject('test', () => master?.powerOff('abrupt'))
    record('first')
    record('second')
    api.advance(seconds(40))
    expect(api.sim.now).toBeGreaterThan(seconds(40))
    api.sim.inject('test', () => master?.powerOn())
    api.advance(seconds(40))
    expect(summaries(api)).toEqual(['first ×1', 'second ×1'])
    for (const { firstTimestamp } of events(api)) {
      expect(Date.parse(firstTimestamp ?? '')).toBe(startedAt)
    }
  })

  it('C21 queues at most 1,000 events, and drops an event after 12 attempts', () => {
    const { api, record } = setUp()
    const master = api.masters[0]
    api.sim.inject('test', () => master?.powerOff('abrupt'))
    for (let i = 0; i < 1500; i++) {
      record('lost', 'Pulled', {
        ...web,
        metadata: { ...web.metadata, name: `p-${i}`, uid: `${i}` },
      })
    }
    api.advance(12 * seconds(15) + seconds(5))
    api.sim.inject('test', () => master?.powerOn())
    api.advance(minutes(2))
    const names = events(api).map(({ involvedObject }) => involvedObject.name)
    expect(names).not.toContain('p-0')
    expect(names).toContain('p-1000')
    expect(names).not.toContain('p-1001')
    expect(names).toHaveLength(1000)
  })
})
