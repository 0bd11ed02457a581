import { expect, it } from 'vitest'
import type { Action } from './action'
import { Deadlines, type Pending } from './deadlines'
import type { Ground, Station } from './station'
import type { KernelTime } from './time'

const patience = 10

/** Creates a timeout queue on a fake event loop, whose time jumps from one event to the next. */
function setUp() {
  const events: { readonly at: number; readonly action: Action }[] = []
  const ground = {
    kernelTime: 0,
    schedule: (_source: unknown, _owner: unknown, delay: number, _kind: string, action: Action) =>
      events.push({ at: ground.kernelTime + delay, action }),
  }
  const owner = { machine: 'm', process: 'p', index: 1, alive: true }
  const deadlines = new Deadlines(ground as unknown as Ground, {} as Station, owner, patience)
  const given: string[] = []
  const begin = (name: string, onGivenUp = () => {}) => {
    const pending: Pending & { done: boolean } = {
      done: false,
      deadline: (ground.kernelTime + patience) as KernelTime,
      giveUp() {
        pending.done = true
        given.push(`${name} ${ground.kernelTime}`)
        onGivenUp()
      },
    }
    deadlines.add(pending)
    return pending
  }
  const next = () => {
    const event = events.shift()
    if (event) ground.kernelTime = event.at
    event?.action.run()
  }
  return { ground, owner, events, given, begin, next }
}

it('expires each operation at its own deadline, with only one event scheduled at a time', () => {
  const { ground, events, given, begin, next } = setUp()
  begin('a')
  ground.kernelTime = 3
  begin('b').done = true
  begin('c', () => begin('d'))
  begin('e')
  for (const waiting of [1, 1, 0]) {
    expect(events).toHaveLength(1)
    next()
    expect(events).toHaveLength(waiting)
  }
  expect(given).toEqual(['a 10', 'c 13', 'e 13', 'd 23'])
})

it('expires no more operations after the process has exited', () => {
  const { owner, events, given, begin, next } = setUp()
  begin('a', () => {
    owner.alive = false
  })
  begin('b')
  next()
  expect([given, events]).toEqual([['a 10'], []])
})
