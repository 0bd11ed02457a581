import { expect, it } from 'vitest'
import type { CurrentStatus } from '../kinds/cluster/current-status'
import { byUrgency } from '../session/view/offer'
import { type ClusterNews, clusterMessages } from './cluster-messages'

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
