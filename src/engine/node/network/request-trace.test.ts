import { expect, it } from 'vitest'
import { HopTrace } from './request-trace'

const server = (pod: string) => ({ type: 'server', machine: 'worker-1', pod, port: 80 }) as const

it.each([
  ['a call that is still resolving its host', 1, false, { type: 'name', name: 'db' }],
  ['the slow server of a call', 1, true, { pod: 'a/db' }],
  ['the server itself, if its call has only just begun', 9, true, { pod: 'a/web' }],
])('attributes a timeout to %s', (_, calledAt, isReceived, hop) => {
  let now = 0
  const trace = new HopTrace('internet', { now: () => now, onEnd() {}, onDiscard() {} })
  trace.recordReceived(server('a/web'))
  now = calledAt
  const call = trace.open('db', 'dependency')
  call?.openLookup()
  if (isReceived) call?.recordReceived(server('a/db'))
  now = 10
  trace.recordTimeout()
  expect(trace.hops.filter((hop) => 'fault' in hop)).toMatchObject([{ ...hop, fault: 'silent' }])
})
