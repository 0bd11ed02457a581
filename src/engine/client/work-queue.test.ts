import { describe, expect, it } from 'vitest'
import type { Clock, ProcessEnv } from '../sim/process'
import { Simulation } from '../sim/simulation'
import { wait } from '../sim/task'
import { type Micros, millis, seconds } from '../sim/time'
import { TokenBucket } from './rate-limit'
import { defaultDelays, type SyncResult, startWorkers, synced, WorkQueue } from './work-queue'

/** A simulation with one idle process, whose clock the test advances manually. */
class ClockFixture {
  readonly sim = new Simulation({ seed: 1, epochMs: 0, latencyMicros: 1 })
  readonly env: ProcessEnv

  constructor() {
    let env: ProcessEnv | undefined
    const boot = (processEnv: ProcessEnv) => {
      env = processEnv
      return { start: () => {} }
    }
    const machine = this.sim.addMachine({
      id: 'desk',
      ip: '10.0.0.1',
      bootMicros: 1,
      boot: (host) => void host.start('desk', boot),
    })
    machine.powerOn()
    this.sim.runUntil(millis(1))
    this.env = env as unknown as ProcessEnv
  }

  get clock(): Clock {
    return this.env.clock
  }

  inject(action: () => void): void {
    this.sim.inject('test', action)
  }

  advance(by: Micros): void {
    this.sim.runUntil(this.sim.now + by)
  }
}

/** Drains the work queue and returns its keys, without marking them as done. */
function takeAll(queue: WorkQueue): string[] {
  const keys: string[] = []
  while (queue.length > 0) keys.push(queue.take().value as string)
  return keys
}

describe('work queue', () => {
  it('C10 queues a key once, in the order in which keys were first added', () => {
    const queue = new WorkQueue(new ClockFixture().env)
    for (const key of ['b', 'a', 'b', 'c', 'a']) queue.add(key)
    expect(takeAll(queue)).toEqual(['b', 'a', 'c'])
  })

  it('puts demoted keys last, until they are added again', () => {
    const queue = new WorkQueue(new ClockFixture().env)
    for (const key of ['a', 'b', 'c']) queue.add(key)
    queue.demoteQueued()
    for (const key of ['d', 'c']) queue.add(key)
    expect(takeAll(queue)).toEqual(['d', 'c', 'a', 'b'])
  })

  it('C10 passes a key directly to the worker that has waited longest', () => {
    const queue = new WorkQueue(new ClockFixture().env)
    const workers = [queue.take(), queue.take()]
    queue.add('a')
    queue.add('a')
    queue.add('b')
    expect(workers.map(({ value }) => value)).toEqual(['a', 'b'])
    expect(queue.length).toBe(0)
  })

  it('C11 processes a key in one worker at a time, and requeues it once if it was added meanwhile', () => {
    const queue = new WorkQueue(new ClockFixture().env)
    queue.add('a')
    expect(takeAll(queue)).toEqual(['a'])
    queue.add('a')
    queue.add('a')
    expect(queue.length).toBe(0)
    queue.done('a')
    expect(takeAll(queue)).toEqual(['a'])
    queue.done('a')
    expect(queue.length).toBe(0)
  })

  it.each([
    ['the later call is earlier', [200, 100], 100],
    ['the later call is later', [100, 200], 100],
    ['no delay', [100, 0], 0],
  ])('C12 the earliest addAfter deadline wins: %s', (_, delays, expected) => {
    const fixture = new ClockFixture()
    const queue = new WorkQueue(fixture.env)
    fixture.inject(() => {
      for (const delay of delays) queue.addAfter('a', millis(delay))
    })
    if (expected > 0) fixture.advance(millis(expected) - 1)
    if (expected > 0) expect(queue.length).toBe(0)
    fixture.advance(1)
    expect(takeAll(queue)).toEqual(['a'])
    queue.done('a')
    if (expected === 0) return
    fixture.advance(seconds(1))
    expect(queue.length).toBe(0)
  })

  it('C13 backs off from 5 ms, doubling to 1,000 s, until the key is forgotten', () => {
    const fixture = new ClockFixture()
    const queue = new WorkQueue(fixture.env)
    const waits: Micros[] = []
    const fail = () => {
      const startedAt = fixture.sim.now
      fixture.inject(() => queue.addRateLimited('a'))
      while (queue.length === 0) fixture.sim.step()
      waits.push(fixture.sim.now - startedAt)
      takeAll(queue)
      queue.done('a')
    }
    for (let i = 0; i < 20; i++) fail()
    const expected = Array.from({ length: 20 }, (_, i) =>
      Math.min(millis(5) * 2 ** i, seconds(1000)),
    )
    expect(waits).toEqual(expected)
    expect(queue.failures('a')).toBe(20)
    queue.forget('a')
    fail()
    expect(waits.at(-1)).toBe(millis(5))
  })

  it('C13 shares a token bucket of 10 a second with a burst of 100 among all keys', () => {
    const fixture = new ClockFixture()
    const queue = new WorkQueue(fixture.env)
    const unlimited = new WorkQueue(fixture.env, { ...defaultDelays, isPerKeyOnly: true })
    fixture.inject(() => {
      for (let i = 0; i < 120; i++) queue.addRateLimited(`key-${i}`)
      for (let i = 0; i < 120; i++) unlimited.addRateLimited(`key-${i}`)
    })
    fixture.advance(millis(50))
    expect([queue.length, unlimited.length]).toEqual([100, 120])
    fixture.advance(seconds(1))
    expect(queue.length).toBe(110)
  })

  it('C11 C13 workers retry a failed key, and honor requeueAfter', () => {
    const fixture = new ClockFixture()
    const queue = new WorkQueue(fixture.env)
    const began: { key: string; at: Micros }[] = []
    const results: SyncResult[] = [
      { ok: false, error: { code: 500, reason: 'InternalError', message: '' } },
      { ok: true, requeueAfter: seconds(3) },
      synced,
    ]
    fixture.inject(() => {
      startWorkers(fixture.env, queue, 2, function* (key) {
        began.push({ key, at: fixture.sim.now })
        yield* wait(fixture.clock.sleep(seconds(1)))
        return results.shift() ?? synced
      })
      queue.add('a')
    })
    const start = fixture.sim.now
    fixture.advance(seconds(60))
    expect(began.map(({ at }) => at - start)).toEqual([0, seconds(1) + millis(5), 5_005_000])
    expect(queue.failures('a')).toBe(0)
  })

  it('C10 processes no more keys concurrently than it has workers', () => {
    const fixture = new ClockFixture()
    const queue = new WorkQueue(fixture.env)
    const began: string[] = []
    fixture.inject(() => {
      queue.add('a')
      startWorkers(fixture.env, queue, 2, function* (key) {
        began.push(`${key}${Math.floor(fixture.sim.now / seconds(1))}`)
        yield* wait(fixture.clock.sleep(seconds(1)))
        return synced
      })
      for (const key of ['b', 'c', 'd', 'e']) queue.add(key)
    })
    fixture.advance(seconds(60))
    expect(began).toEqual(['a0', 'b0', 'c1', 'd1', 'e2'])
  })
})

describe('token bucket', () => {
  it('C14 grants the burst at once, then qps tokens a second', () => {
    const fixture = new ClockFixture()
    const bucket = new TokenBucket(fixture.clock, 5, 3)
    const waits = Array.from({ length: 5 }, () => bucket.reserve())
    expect(waits).toEqual([0, 0, 0, 200_000, 400_000])
    fixture.advance(seconds(1) - 1)
    expect(bucket.tryTake()).toBe(true)
    fixture.advance(seconds(100))
    expect([1, 2, 3, 4].map(() => bucket.tryTake())).toEqual([true, true, true, false])
    fixture.advance(millis(200))
    expect(bucket.tryTake()).toBe(true)
    expect(bucket.tryTake()).toBe(false)
  })
})

it('batches the additions of a key only once it keeps failing', () => {
  const fixture = new ClockFixture()
  const queue = new WorkQueue(fixture.env, { first: seconds(100), max: seconds(100) })
  fixture.inject(() => {
    for (let failures = 0; failures < 8; failures++) queue.addRateLimited('failing')
    queue.addBatchedIfFailing('failing')
    queue.addBatchedIfFailing('healthy')
  })
  expect(takeAll(queue)).toEqual(['healthy'])
  fixture.advance(seconds(2))
  expect(takeAll(queue)).toEqual(['failing'])
})

it.each([
  [199, 0],
  [5_000, seconds(1)],
  [60_000, seconds(2)],
])('C25 holds a key back after a sync that read %i objects', (objects, scanTime) => {
  const fixture = new ClockFixture()
  const queue = new WorkQueue(fixture.env)
  fixture.inject(() => {
    queue.add('large')
    queue.take()
    queue.recordScan('large', objects)
    queue.done('large')
    queue.add('large')
  })
  if (scanTime > 0) {
    fixture.advance(scanTime - millis(10))
    expect(queue.length).toBe(0)
    fixture.advance(millis(10))
  }
  expect(takeAll(queue)).toEqual(['large'])
})

describe('causes in a work queue', () => {
  function setUp(results: SyncResult[] = []) {
    const fixture = new ClockFixture()
    const { env } = fixture
    const queue = new WorkQueue(env)
    const seen: string[] = []
    fixture.inject(() =>
      startWorkers(env, queue, 1, function* (key) {
        yield* wait(env.clock.sleep(millis(1)))
        seen.push(`${key}: ${env.causes.current.steps.map((id) => env.causes.step(id)?.verb)}`)
        return results.shift() ?? synced
      }),
    )
    const add = (key: string, verb: string, delay = 0) =>
      fixture.inject(() => {
        env.causes.enter({ actor: 'user', verb, machine: '' })
        queue.addAfter(key, delay)
      })
    return { fixture, seen, add }
  }

  it('C24 syncs a key with the causes of its own adds, not those of the key before it', () => {
    const { fixture, seen, add } = setUp()
    add('a', 'first')
    add('b', 'second')
    add('b', 'third')
    add('a', 'late', seconds(1))
    fixture.advance(seconds(2))
    expect(seen).toEqual(['a: first', 'b: second,third', 'a: late'])
  })

  it('C24 passes the cause of a failed sync to a sync that starts before the retry', () => {
    const { fixture, seen, add } = setUp([
      { ok: false, error: { code: 409, reason: 'Conflict', message: '' } },
    ])
    add('a', 'first')
    add('a', 'second')
    fixture.advance(millis(3))
    expect(seen).toEqual(['a: first', 'a: first,second'])
  })
})
