import { expect, it } from 'vitest'
import type { Entry } from '../../lab/diagnosis/diagnosis'
import type { CurrentStatus } from '../kinds/cluster/current-status'
import { byUrgency } from '../session/view/offer'
import { type ClusterNews, clusterMessages, isContradicted, waitsFor } from './cluster-messages'

const calm: CurrentStatus = { tone: 'calm', sentence: 'Healthy.' }
const off: CurrentStatus = { tone: 'degraded', sentence: 'Off.' }
const broken: CurrentStatus = { tone: 'degraded', sentence: 'Broken.', isAppBroken: true }
const silent: CurrentStatus = { tone: 'silent', sentence: 'No quorum.' }

type Latest = ClusterNews['latest']
const ready: Latest = { tone: 'good', mark: 'recovery', reason: 'Ready', text: 'Ready.' }
const cut: Latest = { tone: 'plain', mark: 'fault', reason: 'Power off', text: 'Cut.' }
const notReady: Latest = { tone: 'bad', mark: 'failure', reason: 'NotReady', text: 'NotReady.' }
const replaced: Latest = { tone: 'good', mark: 'recovery', reason: 'Replaced', text: 'Replaced.' }

it.each([
  [calm, undefined, ['Healthy.']],
  [calm, ready, ['Ready.']],
  [off, cut, ['Cut.', 'Off.']],
  [off, notReady, ['NotReady.', 'Off.']],
  [off, replaced, ['Replaced.', 'Off.']],
  [off, ready, ['Off. Ready.']],
  // Good news never leads above a broken app.
  [broken, ready, ['Broken. Ready.']],
  [broken, replaced, ['Broken. Replaced.']],
  [silent, notReady, ['No quorum.', 'NotReady.']],
])('orders %o and %o', (status, latest, lines) => {
  const messages = byUrgency(clusterMessages({ status, latest, isRead: false }))
  expect(messages.map(({ text, detail }) => (detail ? `${text} ${detail}` : text))).toEqual(lines)
})

const subject = { kind: 'machine', key: 'worker-2' } as const
const source = { type: 'machine', machine: 'worker-2' } as const
const joining: Entry = { id: 'machine/worker-2', type: 'machine', state: 'waiting', source }

it("holds back a machine's good news until its entry is ok", () => {
  const caption = { ...ready, subjects: [subject] }
  expect(isContradicted(caption, { entries: [joining] })).toBe(true)
  expect(isContradicted(caption, { entries: [{ ...joining, state: 'ok' }] })).toBe(false)
})

it('forecasts only the timer that an entry waits for', () => {
  const entry: Entry = { ...joining, wait: { type: 'nodeNotReady', until: 50e6 } }
  const times = { startMicros: 0, endMicros: 50e6, latestMicros: 51e6 }
  const timer = { id: '', subject, description: '', ...times }
  expect(waitsFor(entry, timer)).toBe(true)
  expect(waitsFor(entry, { ...timer, subject: { ...subject, key: 'master-1' } })).toBe(false)
  expect(waitsFor(joining, timer)).toBe(false)
})
