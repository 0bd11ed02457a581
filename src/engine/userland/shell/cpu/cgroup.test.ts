import { describe, expect, it } from 'vitest'
import { containerWeightOf, podWeightOf, quotaOf } from '../../../sim/cpu-weights'
import type { Clock } from '../../../sim/process'
import { Simulation } from '../../../sim/simulation'
import { type Micros, millis, minutes, seconds } from '../../../sim/time'
import { Cgroup, type CpuSettings, newWork } from './cgroup'
import { divideFairly } from './fair-share'
import { Meter } from './meter'
import { CpuScheduler } from './scheduler'

/** Creates a machine with a number of CPUs. Each of its cgroups has a parent of its own by default. */
function machine(cpus: number) {
  const sim = new Simulation({ seed: 1, epochMs: Date.UTC(2026, 0, 1), latencyMicros: 1 })
  let started: Clock | undefined
  const boot = ({ clock }: { readonly clock: Clock }) => {
    started = clock
    return { start: () => {} }
  }
  const spec = { id: 'test', ip: '10.0.0.1', bootMicros: 0 }
  sim.addMachine({ ...spec, boot: (host) => void host.start('test', boot) }).powerOn()
  sim.runUntil(0)
  const scheduler = new CpuScheduler(cpus, 0)
  const cgroup = (settings: Partial<CpuSettings> = {}) => {
    const defaults = { parent: { weight: 1 }, weight: 1, idleMillis: 0 }
    return new Cgroup({ scheduler, clock: started as Clock }, { ...defaults, ...settings }, sim.now)
  }
  /** Runs work to its end, and returns how long it took. */
  const timeOf = (group: Cgroup, time: Micros) => {
    const [work, start] = [newWork(time), sim.now]
    let end = 0
    work.done.onDone(() => {
      end = sim.now
    })
    group.start(work)
    sim.runUntil(start + minutes(1))
    return end - start
  }
  return { sim, scheduler, cgroup, timeOf }
}

const spin = (cgroup: Cgroup, cpus = 1) => cgroup.start(newWork(Number.POSITIVE_INFINITY, cpus))
const rateOf = ({ usage, now }: Cgroup) => usage.recentRate(now)

describe('a CPU limit', () => {
  it('throttles a busy loop in every period, with one simulation event in all', () => {
    const { sim, cgroup } = machine(4)
    const limited = cgroup({ limitMillis: 250 })
    const events = sim.eventsHandled
    spin(limited)
    sim.runUntil(minutes(60))
    const { periods, throttledPeriods, throttledTime } = limited.bandwidth
    expect(sim.eventsHandled - events).toBe(1)
    expect(limited.usage.read(sim.now) / sim.now).toBeCloseTo(0.25, 4)
    expect(periods.read(sim.now)).toBeCloseTo(36_000)
    expect(throttledPeriods.read(sim.now)).toBeCloseTo(36_000, 0)
    expect(throttledTime.read(sim.now) / sim.now).toBeCloseTo(0.75, 4)
    expect(limited.pressure.read(sim.now)[2]).toBeCloseTo(0.75, 3)
  })

  it('delays only work that outlasts the quota', () => {
    const { cgroup, timeOf } = machine(4)
    const limited = cgroup({ limitMillis: 500 })
    expect(timeOf(limited, millis(20))).toBe(millis(20))
    expect(limited.bandwidth.throttledPeriods.read(limited.now)).toBe(0)
    expect(timeOf(limited, millis(100))).toBe(millis(150))
  })

  it('can be raised and removed while work runs', () => {
    const { sim, cgroup } = machine(4)
    const settings = { parent: { weight: 1 }, weight: 1, idleMillis: 0 }
    const resized = cgroup({ ...settings, limitMillis: 100 })
    spin(resized, 2)
    for (const [limitMillis, rate] of [
      [700, 0.7],
      [undefined, 2],
      [5, 0.01],
    ] as const) {
      resized.configure({ ...settings, limitMillis })
      sim.runUntil(sim.now + seconds(20))
      expect(rateOf(resized)).toBeCloseTo(rate)
    }
  })

  it('charges short work at once only while there is quota', () => {
    const limited = machine(4).cgroup({ limitMillis: 100 })
    const charged = Array.from({ length: 7 }, () => limited.charge(millis(1)))
    expect(charged).toEqual([true, true, true, true, true, false, false])
  })
})

describe('a full machine', () => {
  it('is shared among parents by weight, and then within each parent', () => {
    const { sim, scheduler, cgroup } = machine(4)
    const [small, large] = [{ weight: 10 }, { weight: 30 }]
    const groups = [
      cgroup({ parent: small }),
      cgroup({ parent: large, weight: 1 }),
      cgroup({ parent: large, weight: 2 }),
    ]
    for (const group of groups) spin(group, 4)
    sim.runUntil(minutes(15))
    expect(groups.map(rateOf)).toEqual([1, 1, 2])
    expect(scheduler.usage.read(sim.now)).toBe(4 * sim.now)
    const [oneMinute, , fifteenMinutes] = scheduler.load.read(sim.now)
    expect(oneMinute).toBeCloseTo(12)
    expect(fifteenMinutes).toBeCloseTo(12 * (1 - 1 / Math.E), 0)
  })

  it('slows work without a request, and not work within its request', () => {
    const { cgroup, timeOf } = machine(4)
    const withRequest = (millicores: number) =>
      cgroup({ parent: { weight: podWeightOf(millicores) } })
    spin(withRequest(1_000), 8)
    expect(withRequest(0).charge(millis(1))).toBe(false)
    expect(timeOf(withRequest(1_000), millis(100))).toBe(millis(100))
    expect(timeOf(withRequest(0), millis(100))).toBeCloseTo(seconds(1), -1)
  })

  it('passes on what a claim leaves unused', () => {
    const claims = [9, 0.5, 9].map((demand, index) => ({ demand, weight: index + 1 }))
    expect(divideFairly(4.5, claims)).toEqual([1, 0.5, 3])
  })
})

it('a meter reports the recent rate of uneven growth', () => {
  const meter = new Meter(0, 5)
  meter.setRate(minutes(1), 0)
  for (let second = 1; second <= 40; second++) meter.add(minutes(1) + seconds(second), seconds(2))
  expect(meter.recentRate(seconds(100))).toBeCloseTo(2, 0)
  expect(meter.recentRate(seconds(110))).toBe(0)
  expect(meter.read(minutes(9))).toBe(5 * minutes(1) + seconds(80))
})

it('converts requests and limits as the kubelet and runc do', () => {
  const requests = [0, 100, 250, 1_000, 256_000]
  expect(requests.map(containerWeightOf)).toEqual([1, 17, 35, 100, 10_000])
  expect(requests.map(podWeightOf)).toEqual([1, 4, 10, 39, 10_000])
  expect([5, 250].map(quotaOf)).toEqual([1_000, 25_000])
})
