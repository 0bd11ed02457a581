import { expect, it } from 'vitest'
import type { EventLoop, LinkEndpoint } from './link-endpoint'
import type { Runnable } from './runnable'
import type { KernelTime } from './time'
import { type PendingOperation, TimeoutQueue } from './timeout-queue'

const timeout = 10

/** Creates a timeout queue on a fake event loop, whose time jumps from one event to the next. */
function setUp() {
  const events: { readonly at: number; readonly action: Runnable }[] = []
  const loop = {
    kernelTime: 0,
    schedule: (_source: unknown, _owner: unknown, delay: number, _kind: string, action: Runnable) =>
      events.push({ at: loop.kernelTime + delay, action }),
  }
  const owner = { machine: 'm', process: 'p', index: 1, alive: true }
  const queue = new TimeoutQueue(loop as unknown as EventLoop, {} as LinkEndpoint, owner, timeout)
  const expired: string[] = []
  const start = (name: string, onExpired = () => {}) => {
    const pending: PendingOperation & { done: boolean } = {
      done: false,
      deadline: (loop.kernelTime + timeout) as KernelTime,
      expire() {
        pending.done = true
        expired.push(`${name} ${loop.kernelTime}`)
        onExpired()
      },
    }
    queue.add(pending)
    return pending
  }
  const next = () => {
    const event = events.shift()
    if (event) loop.kernelTime = event.at
    event?.action.run()
  }
  return { loop, owner, events, expired, start, next }
}

it('expires each operation at its own deadline, with only one event scheduled at a time', () => {
  const { loop, events, expired, start, next } = setUp()
  start('a')
  loop.kernelTime = 3
  start('b').done = true
  start('c', () => start('d'))
  start('e')
  for (const waiting of [1, 1, 0]) {
    expect(events).toHaveLength(1)
    next()
    expect(events).toHaveLength(waiting)
  }
  expect(expired).toEqual(['a 10', 'c 13', 'e 13', 'd 23'])
})

it('expires no more operations after the process has exited', () => {
  const { owner, events, expired, start, next } = setUp()
  start('a', () => {
    owner.alive = false
  })
  start('b')
  next()
  expect([expired, events]).toEqual([['a 10'], []])
})
