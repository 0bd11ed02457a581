import { describe, expect, it } from 'vitest'
import type { Event } from '#engine/api/generated/core-v1'
import { pageFixture } from '../../session/owners/session-fixture'
import { spoilersOf } from '../../session/teaching/spoilers'
import { ActivityLog } from './activity-log'
import { caption } from './caption-fixture'
import { itemOfCaption } from './item'
import { parseStoredCaptions } from './stored-captions'

const SECOND = 1_000_000

function event(name: string, second: number): Event {
  const time = `1970-01-01T00:00:${String(second).padStart(2, '0')}Z` as Event['lastTimestamp']
  return {
    kind: 'Event',
    metadata: { name, namespace: 'default', uid: name },
    involvedObject: { kind: 'Pod', name: 'web', namespace: 'default' },
    message: name,
    lastTimestamp: time,
  }
}

const at = (seconds: number) => ({ time: seconds * SECOND, epochMs: 0 })
const textsOf = (log: ActivityLog) => log.all().map(({ text }) => text)

describe('ActivityLog', () => {
  it('sorts an Event with a whole-second timestamp after the user action that caused it', () => {
    const log = new ActivityLog(spoilersOf(pageFixture()))
    log.setCaptions([caption(1, 'web was scaled.', { time: 35.4 * SECOND, isInput: true })])
    log.addEvents([event('Scaled down replica set', 35)], at(35.6))
    expect(textsOf(log)).toEqual(['web was scaled.', 'Scaled down replica set'])
  })

  it('keeps Events in time order when they arrive late or recur', () => {
    const log = new ActivityLog(spoilersOf(pageFixture()))
    log.addEvents([event('b', 2), event('a', 1)], at(3))
    log.addEvents([event('c', 1)], at(4))
    expect(textsOf(log)).toEqual(['a', 'c', 'b'])
    log.addEvents([{ ...event('a', 5), count: 2 }], at(5))
    expect(textsOf(log)).toEqual(['c', 'b', 'a'])
  })

  it('reports neither the captions of a replay nor a revision as new', () => {
    const log = new ActivityLog(spoilersOf(pageFixture()), true)
    const reported: string[] = []
    log.subscribeNewItems((items) => reported.push(...items.map(({ text }) => text)))
    log.setCaptions([caption(1, 'Replayed.')])
    log.setCaptions([caption(1, 'Revised.'), caption(2, 'New.')])
    expect(reported).toEqual(['New.'])
    expect(textsOf(log)).toEqual(['Revised.', 'New.'])
  })

  it('keeps the captions that an earlier version stored, unless the replay has written them anew', () => {
    const machines = ['worker-2']
    const stored = [
      { ...caption(1, 'Powered off worker-2.', { time: 9 * SECOND, machines }), isInput: true },
      caption(2, 'worker-2 is off.', { time: 10 * SECOND, machines }),
      caption(3, 'worker-3 was removed.', { time: 20 * SECOND, reason: 'Removed' }),
    ].map((old) => ({ ...itemOfCaption(old), step: undefined }))
    const progress = { ...stored[2], text: 'web is starting.', interim: true }
    const log = new ActivityLog(spoilersOf(pageFixture()), true)
    log.restore(parseStoredCaptions([...stored, progress], 30 * SECOND))
    const replayed = { time: 11 * SECOND, machines, isInput: true }
    log.setCaptions([caption(1, 'worker-2 was powered off.', replayed)])
    expect(textsOf(log)).toEqual(['worker-2 was powered off.', 'worker-3 was removed.'])
  })
})
