import { describe, expect, it } from 'vitest'
import { type Micros, millis, seconds } from '#engine/sim/time'
import { type PacedSimulation, Pacer, sliceMs } from './pacer'

/** A fake simulation with periodic events, each of which costs `costMs` of wall time. */
class FakeSimulation implements PacedSimulation {
  now: Micros = 0
  wallMs = 1000
  handled = 0
  isWaiting = false
  every: Micros
  costMs: number
  last: Micros

  constructor(every: Micros, costMs = 0, last = Number.POSITIVE_INFINITY) {
    this.every = every
    this.costMs = costMs
    this.last = last
  }

  get nextEventTime(): Micros | undefined {
    const next = (this.handled + 1) * this.every
    return next > this.last ? undefined : next
  }

  runUntil(time: Micros, eventsMax: number): boolean {
    for (let n = 0; ; n++) {
      const next = this.nextEventTime
      if (next === undefined || next > time) {
        this.now = Math.max(this.now, time)
        return true
      }
      if (n >= eventsMax) return false
      this.now = next
      this.handled++
      this.wallMs += this.costMs
    }
  }
}

function setUp(sim: FakeSimulation) {
  const pacer = new Pacer(sim, () => sim.wallMs)
  /** Runs slices, and sleeps between them as the pacer requests, for `forMs` of wall time. */
  const runForMs = (forMs: number) => {
    const until = sim.wallMs + forMs
    while (sim.wallMs < until) {
      const startedMs = sim.wallMs
      const waitMs = pacer.slice()
      expect(sim.wallMs - startedMs).toBeLessThan(sliceMs + 50 * sim.costMs + 1)
      sim.wallMs = Math.min(until, sim.wallMs + (waitMs || 0.01))
    }
    pacer.slice()
  }
  return { pacer, live: runForMs }
}

describe('pacer', () => {
  it.each([0.5, 1, 10, 60])('follows the wall clock at speed %f', (speed) => {
    const sim = new FakeSimulation(millis(3))
    const { pacer, live: runForMs } = setUp(sim)
    pacer.speed = speed
    runForMs(2000)
    expect(sim.now).toBe(seconds(2) * speed)
    pacer.speed = 2
    runForMs(500)
    expect(sim.now).toBe(seconds(2) * speed + seconds(1))
  })

  it('stands still while paused, and requests no further slice', () => {
    const sim = new FakeSimulation(millis(1))
    const { pacer, live: runForMs } = setUp(sim)
    expect(pacer.slice()).toBe(Number.POSITIVE_INFINITY)
    runForMs(5000)
    expect(sim.now).toBe(0)
    pacer.speed = 1
    runForMs(100)
    expect(sim.now).toBe(millis(100))
  })

  it('handles many events per wake-up, unless the user is waiting for a response', () => {
    const sim = new FakeSimulation(millis(2))
    const { pacer } = setUp(sim)
    pacer.speed = 1
    expect(pacer.slice()).toBeGreaterThan(10)
    expect(pacer.slice(true)).toBe(2)
  })

  it('falls behind on a slow host, and does not catch up', () => {
    const sim = new FakeSimulation(millis(1), 0.1)
    const { pacer, live: runForMs } = setUp(sim)
    pacer.speed = 60
    runForMs(1000)
    expect(sim.now / seconds(1)).toBeCloseTo(10, 0)
    const before = sim.now
    sim.costMs = 0
    runForMs(100)
    expect(sim.now - before).toBeLessThanOrEqual(seconds(8))
  })

  it('reports the speed that a slow host reaches, until it keeps up', () => {
    const sim = new FakeSimulation(millis(1), 2.5)
    const { pacer, live: runForMs } = setUp(sim)
    pacer.speed = 1
    runForMs(2500)
    expect(pacer.reachedSpeed).toBeCloseTo(0.4, 1)
    expect(sim.handled).toBe(Math.floor(sim.now / millis(1)))
    sim.costMs = 0
    runForMs(4000)
    expect(pacer.reachedSpeed).toBeUndefined()
  })

  it('skips the time for which the host was frozen, apart from one slice', () => {
    const sim = new FakeSimulation(millis(1), 0.01)
    const { pacer, live: runForMs } = setUp(sim)
    pacer.speed = 1
    runForMs(100)
    const before = sim.now
    sim.wallMs += 3_600_000
    runForMs(1000)
    expect(sim.now - before).toBeLessThan(seconds(3))
  })

  it('sleeps until the next event is due, but for at most 100 ms', () => {
    const rare = setUp(new FakeSimulation(millis(40)))
    rare.pacer.speed = 2
    expect(rare.pacer.slice()).toBe(20)
    const never = setUp(new FakeSimulation(seconds(60)))
    never.pacer.speed = 1
    expect(never.pacer.slice()).toBe(100)
  })

  it('at max speed, runs as fast as possible and stops within a second of the last event', () => {
    const sim = new FakeSimulation(millis(1), 0.001, seconds(30))
    const { pacer, live: runForMs } = setUp(sim)
    pacer.speed = 'max'
    runForMs(1000)
    expect(sim.handled).toBe(30_000)
    expect(sim.now).toBeLessThanOrEqual(seconds(31))
  })

  it.each([0, 1, 'max'] as const)(
    'runs to a goal as fast as possible at speed %s, then returns to that speed',
    (speed) => {
      const sim = new FakeSimulation(millis(1), 0.01, seconds(3600))
      const { pacer, live: runForMs } = setUp(sim)
      pacer.speed = speed
      const results: boolean[] = []
      pacer.runTo({ deadline: seconds(60), done: (inTime) => void results.push(inTime) })
      while (results.length === 0) expect(pacer.slice()).toBe(0)
      expect(results).toEqual([true])
      expect(sim.now).toBe(seconds(60))
      runForMs(500)
      if (speed === 0) expect(sim.now).toBe(seconds(60))
      if (speed === 1) expect(sim.now).toBe(seconds(60.5))
      if (speed === 'max') expect(sim.now).toBeGreaterThan(seconds(61))
    },
  )

  it.each([0, 0.02, 0.9, 3])(
    'ends a goal at the same virtual time when an event costs %f ms',
    (costMs) => {
      const sim = new FakeSimulation(700, costMs)
      const { pacer } = setUp(sim)
      const results: boolean[] = []
      pacer.runTo({
        deadline: seconds(60),
        reached: () => sim.now >= seconds(10.5),
        every: seconds(1),
        done: (inTime) => void results.push(inTime),
      })
      while (results.length === 0) pacer.slice()
      expect(results).toEqual([true])
      expect(sim.now).toBe(seconds(11))
    },
  )

  it.each([0, 3])('checks a goal after each event when an event costs %f ms', (costMs) => {
    const sim = new FakeSimulation(700, costMs)
    const { pacer } = setUp(sim)
    const results: boolean[] = []
    pacer.runTo({
      deadline: seconds(60),
      reached: () => sim.handled === 1234,
      every: 'event',
      done: (inTime) => void results.push(inTime),
    })
    while (results.length === 0) pacer.slice()
    expect(results).toEqual([true])
    expect(sim.now).toBe(1234 * 700)
  })

  it('fails a goal that is abandoned, or when no event is left', () => {
    const sim = new FakeSimulation(millis(1), 0.1, seconds(20))
    const { pacer } = setUp(sim)
    const results: boolean[] = []
    const never = {
      reached: () => false,
      every: 'event',
      done: (inTime: boolean) => void results.push(inTime),
    } as const
    pacer.runTo({ deadline: seconds(60), ...never })
    pacer.slice()
    pacer.abandon()
    pacer.abandon()
    expect(results).toEqual([false])
    expect(sim.now).toBeLessThan(seconds(1))
    expect(pacer.slice()).toBe(Number.POSITIVE_INFINITY)
    pacer.runTo({ deadline: seconds(30), ...never })
    while (results.length < 2) pacer.slice()
    expect(results).toEqual([false, false])
    expect(sim.now).toBe(seconds(30))
  })

  it('fails a goal at its deadline, or when another goal replaces it', () => {
    const sim = new FakeSimulation(millis(7))
    const { pacer } = setUp(sim)
    const results: string[] = []
    const goal = (name: string, deadline: Micros) => ({
      deadline,
      reached: () => false,
      every: seconds(1),
      done: (inTime: boolean) => void results.push(`${name} ${inTime}`),
    })
    pacer.runTo(goal('first', seconds(3)))
    pacer.runTo(goal('second', seconds(2.5)))
    while (results.length < 2) pacer.slice()
    expect(results).toEqual(['first false', 'second false'])
    expect(sim.now).toBe(seconds(2.5))
  })
})

it('continues after a download where the clock stopped', () => {
  const sim = new FakeSimulation(millis(100))
  const pacer = new Pacer(sim, () => sim.wallMs)
  pacer.speed = 1
  sim.isWaiting = true
  pacer.slice()
  sim.wallMs += 15_000
  sim.isWaiting = false
  pacer.slice()
  expect(sim.now).toBe(0)
  sim.wallMs += 1000
  pacer.slice()
  expect(sim.now).toBe(seconds(1))
})
