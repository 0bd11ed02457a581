import { describe, expect, it } from 'vitest'
import type { Pod } from '../../api/generated/core-v1'
import { minutes, seconds } from '../../sim/time'
import { SchedulingQueue } from './queue'
import { ManualClock, podOf } from './testing/fixtures'

const fit = new Set(['NodeResourcesFit'])

function setUp(...pods: readonly Pod[]) {
  const clock = new ManualClock()
  const queue = new SchedulingQueue(clock)
  const popped: string[] = []
  for (const pod of pods) queue.set(pod)
  /**
   * Pops the next pod when one is available, records it in `popped`, and calls `then` with its UID.
   */
  const popOne = (then: (uid: string) => void = () => {}) => {
    queue.pop().onDone(({ uid }) => {
      popped.push(uid)
      then(uid)
    })
  }
  return { clock, queue, served: popped, takeOne: popOne }
}

const gated = (name: string) => podOf(name, { spec: { schedulingGates: [{ name: 'wait' }] } })

describe('SchedulingQueue', () => {
  it('pops pods by priority, then by age', () => {
    const { served: popped, takeOne: popOne } = setUp(
      podOf('a', { priority: 1 }),
      podOf('b', { priority: 5 }),
      podOf('c', { priority: 5 }),
      podOf('d'),
    )
    for (let i = 0; i < 5; i++) popOne()
    expect(popped).toEqual(['b', 'c', 'a', 'd'])
  })

  it('holds a gated pod until its scheduling gates are removed', () => {
    const { queue, served: popped, takeOne: popOne } = setUp(gated('a'))
    popOne()
    queue.set(gated('a'))
    expect(popped).toEqual([])
    expect(queue.counts()).toMatchObject({ gated: 1 })
    queue.set(podOf('a'))
    expect(popped).toEqual(['a'])
  })

  it('requeues a pod only for a change that concerns a plugin that rejected it', () => {
    const { queue, served: popped, takeOne: popOne } = setUp(podOf('a'))
    popOne((uid) => queue.addUnschedulable(uid, fit))
    popOne()
    queue.wake((plugin) => plugin === 'TaintToleration')
    expect(popped).toEqual(['a'])
    expect(queue.counts()).toMatchObject({ unschedulable: 1 })
    queue.wake((plugin) => plugin === 'NodeResourcesFit')
    expect(popped).toEqual(['a', 'a'])
  })

  it('pops the requeued pod with the highest priority first', () => {
    const {
      queue,
      served: popped,
      takeOne: popOne,
    } = setUp(podOf('low'), podOf('high', { priority: 9 }))
    popOne((uid) => queue.addUnschedulable(uid, fit))
    popOne((uid) => queue.addUnschedulable(uid, fit))
    popOne()
    queue.wake(() => true)
    expect(popped).toEqual(['high', 'low', 'high'])
  })

  it('retries an unschedulable pod at the first flush after five minutes', () => {
    const { clock, queue, served: popped, takeOne: popOne } = setUp(podOf('a'))
    popOne((uid) => queue.addUnschedulable(uid, fit))
    popOne()
    clock.advance(minutes(5))
    expect(popped).toEqual(['a'])
    clock.advance(seconds(30))
    expect(popped).toEqual(['a', 'a'])
  })

  it('backs off for 1 s after an error, doubling up to 10 s', () => {
    const { clock, queue, takeOne: popOne } = setUp(podOf('a'))
    const failures: number[] = []
    const failOnceMore = () =>
      popOne((uid) => {
        failures.push(clock.monotonic() / seconds(1))
        queue.addFailed(uid)
        failOnceMore()
      })
    failOnceMore()
    clock.advance(seconds(36))
    expect(failures).toEqual([0, 1, 3, 7, 15, 25, 35])
  })

  it('drops a deleted pod from any of the queues', () => {
    const {
      clock,
      queue,
      served: popped,
      takeOne: popOne,
    } = setUp(podOf('a'), podOf('b'), gated('c'))
    popOne((uid) => queue.addUnschedulable(uid, fit))
    for (const uid of ['a', 'b', 'c']) queue.delete(uid)
    popOne()
    queue.wake(() => true)
    clock.advance(minutes(10))
    expect(popped).toEqual(['a'])
  })

  it('holds a pod while its victims are evicted, and pops it immediately after the release', () => {
    const { queue, served: popped, takeOne: popOne } = setUp(podOf('a'))
    popOne((uid) => {
      queue.addUnschedulable(uid, fit)
      queue.hold(uid)
    })
    popOne()
    queue.wake(() => true)
    expect(popped).toEqual(['a'])
    queue.release('a')
    expect(popped).toEqual(['a', 'a'])
  })
})
