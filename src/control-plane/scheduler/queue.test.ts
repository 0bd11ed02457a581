import { describe, expect, it } from 'vitest'
import type { Pod } from '../../api/generated/core-v1'
import { minutes, seconds } from '../../sim/time'
import { SchedulingQueue } from './queue'
import { ManualClock, podOf } from './testing/fixtures'

const fit = new Set(['NodeResourcesFit'])

function begin(...pods: readonly Pod[]) {
  const clock = new ManualClock()
  const queue = new SchedulingQueue(clock)
  const served: string[] = []
  for (const pod of pods) queue.set(pod)
  /**
   * Pops the next pod when one is available, records it in `popped`, and calls `then` with its UID.
   */
  const takeOne = (then: (uid: string) => void = () => {}) => {
    queue.take().onDone(({ uid }) => {
      served.push(uid)
      then(uid)
    })
  }
  return { clock, queue, served, takeOne }
}

const gated = (name: string) => podOf(name, { spec: { schedulingGates: [{ name: 'wait' }] } })

describe('SchedulingQueue', () => {
  it('pops pods by priority, then by age', () => {
    const { served, takeOne } = begin(
      podOf('a', { priority: 1 }),
      podOf('b', { priority: 5 }),
      podOf('c', { priority: 5 }),
      podOf('d'),
    )
    for (let i = 0; i < 5; i++) takeOne()
    expect(served).toEqual(['b', 'c', 'a', 'd'])
  })

  it('holds a gated pod until its scheduling gates are removed', () => {
    const { queue, served, takeOne } = begin(gated('a'))
    takeOne()
    queue.set(gated('a'))
    expect(served).toEqual([])
    expect(queue.counts()).toMatchObject({ gated: 1 })
    queue.set(podOf('a'))
    expect(served).toEqual(['a'])
  })

  it('requeues a pod only for a change that concerns a plugin that rejected it', () => {
    const { queue, served, takeOne } = begin(podOf('a'))
    takeOne((uid) => queue.addUnschedulable(uid, fit))
    takeOne()
    queue.wake((plugin) => plugin === 'TaintToleration')
    expect(served).toEqual(['a'])
    expect(queue.counts()).toMatchObject({ unschedulable: 1 })
    queue.wake((plugin) => plugin === 'NodeResourcesFit')
    expect(served).toEqual(['a', 'a'])
  })

  it('pops the requeued pod with the highest priority first', () => {
    const { queue, served, takeOne } = begin(podOf('low'), podOf('high', { priority: 9 }))
    takeOne((uid) => queue.addUnschedulable(uid, fit))
    takeOne((uid) => queue.addUnschedulable(uid, fit))
    takeOne()
    queue.wake(() => true)
    expect(served).toEqual(['high', 'low', 'high'])
  })

  it('retries an unschedulable pod at the first flush after five minutes', () => {
    const { clock, queue, served, takeOne } = begin(podOf('a'))
    takeOne((uid) => queue.addUnschedulable(uid, fit))
    takeOne()
    clock.advance(minutes(5))
    expect(served).toEqual(['a'])
    clock.advance(seconds(30))
    expect(served).toEqual(['a', 'a'])
  })

  it('backs off for 1 s after an error, doubling up to 10 s', () => {
    const { clock, queue, takeOne } = begin(podOf('a'))
    const failures: number[] = []
    const failOnceMore = () =>
      takeOne((uid) => {
        failures.push(clock.monotonic() / seconds(1))
        queue.addFailed(uid)
        failOnceMore()
      })
    failOnceMore()
    clock.advance(seconds(36))
    expect(failures).toEqual([0, 1, 3, 7, 15, 25, 35])
  })

  it('drops a deleted pod from any of the queues', () => {
    const { clock, queue, served, takeOne } = begin(podOf('a'), podOf('b'), gated('c'))
    takeOne((uid) => queue.addUnschedulable(uid, fit))
    for (const uid of ['a', 'b', 'c']) queue.delete(uid)
    takeOne()
    queue.wake(() => true)
    clock.advance(minutes(10))
    expect(served).toEqual(['a'])
  })

  it('holds a pod while its victims are evicted, and pops it immediately after the release', () => {
    const { queue, served, takeOne } = begin(podOf('a'))
    takeOne((uid) => {
      queue.addUnschedulable(uid, fit)
      queue.hold(uid)
    })
    takeOne()
    queue.wake(() => true)
    expect(served).toEqual(['a'])
    queue.release('a')
    expect(served).toEqual(['a', 'a'])
  })
})
