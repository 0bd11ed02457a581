// The CPU controller of cgroup v2.

import { cfsPeriod, quotaOf } from '../../../sim/cpu-weights'
import type { Clock, Timer } from '../../../sim/process'
import { Future } from '../../../sim/task'
import { type Micros, millis } from '../../../sim/time'
import { Bandwidth } from './bandwidth'
import { Meter } from './meter'
import { MovingAverages, pressureDecay } from './moving-averages'
import type { CpuScheduler, ParentCgroup, RunnableGroup } from './scheduler'

export interface CpuSettings {
  readonly parent: ParentCgroup
  /** The cgroup's `cpu.weight`, which counts among the children of its parent. */
  readonly weight: number
  /** The CPU limit in millicores. Undefined if there is none. */
  readonly limitMillis?: number | undefined
  /** The millicores that the cgroup's programs use without any work. The caller schedules them. */
  readonly idleMillis: number
}

/** CPU time that a process or a request needs. */
export interface Work {
  /** Resolves when the work has had its CPU time, or was cancelled. */
  readonly done: Future<void>
  /** The CPU time that the work needs in all. Infinity for a busy loop. */
  readonly time: Micros
  /** The most CPUs that the work can use at once. */
  readonly cpus: number
  /** The CPU time that the work had used when its cgroup last changed. */
  used: Micros
}

export const newWork = (time: Micros, cpus = 1): Work => ({
  done: new Future<void>(),
  time,
  cpus,
  used: 0,
})

/** The longest work that is charged at once, without a timer, if nothing has to wait. */
const chargeMax: Micros = millis(2)

/** A group of processes with a weight and a limit. Its work shares what the scheduler grants. */
export class Cgroup implements RunnableGroup {
  readonly scheduler: CpuScheduler
  readonly usage: Meter
  readonly bandwidth: Bandwidth
  /** The time for which the cgroup's work waited for a CPU. `pressure` averages its rate. */
  readonly stalledTime: Meter
  readonly pressure = new MovingAverages(pressureDecay)
  demand = 0
  readonly #clock: Clock
  #settings: CpuSettings
  #running: readonly Work[] = []
  /** The CPUs that the running work could use without a limit, on a machine of any size. */
  wanted = 0
  granted = 0
  /** Whether the timer and the counters have to be set again, even if the grant stays the same. */
  #hasChanged = false
  #at: Micros
  #timer: Timer | undefined

  /** `startedAt` is the monotonic time since which the cgroup has been idle. */
  constructor(
    { scheduler, clock }: { readonly scheduler: CpuScheduler; readonly clock: Clock },
    settings: CpuSettings,
    startedAt: Micros,
  ) {
    this.scheduler = scheduler
    this.#clock = clock
    this.#settings = settings
    this.#at = startedAt
    this.usage = new Meter(startedAt, settings.idleMillis / 1000)
    this.stalledTime = new Meter(startedAt)
    this.bandwidth = new Bandwidth(startedAt)
    this.bandwidth.setLimit(startedAt, workLimitOf(settings))
  }

  get parent(): ParentCgroup {
    return this.#settings.parent
  }

  get weight(): number {
    return this.#settings.weight
  }

  get isLimited(): boolean {
    return (this.#settings.limitMillis ?? this.parent.sharedLimit) !== undefined
  }

  /** The monotonic time, at which to read the cgroup's meters. */
  get now(): Micros {
    return this.#clock.monotonic()
  }

  get running(): readonly Work[] {
    return this.#running
  }

  configure(settings: CpuSettings): void {
    const { now } = this
    this.#advance(now)
    this.#settings = settings
    this.bandwidth.setLimit(now, workLimitOf(settings))
    this.#reschedule(now)
  }

  /**
   * Counts short work as done at once. Returns false if it would have to wait for the quota or for
   * a CPU, in which case the caller must `start` it.
   */
  charge(time: Micros): boolean {
    const { now, scheduler, bandwidth, parent } = this
    if (parent.sharedLimit !== undefined) return false
    if (time > chargeMax || !scheduler.canCharge(now) || !bandwidth.canCharge(now, time)) {
      return false
    }
    scheduler.charge(now, time)
    bandwidth.charge(now, time)
    this.usage.add(now, time)
    parent.onUse?.(now)
    return true
  }

  start(work: Work): void {
    const { now } = this
    this.#advance(now)
    this.#running = [...this.#running, work]
    this.#reschedule(now)
  }

  /** Ends work early, and resolves it. */
  cancel(work: Work): void {
    if (this.#running.includes(work)) this.#finish((other) => other === work)
  }

  cancelAll(): void {
    if (this.#running.length > 0) this.#finish(() => true)
  }

  /** Returns the CPUs that running work gets now. */
  rateOf({ cpus }: Work): number {
    return (cpus * this.granted) / this.wanted
  }

  /** Returns the CPU time that running work has used so far. */
  usedBy(work: Work): Micros {
    return Math.min(work.time, work.used + this.rateOf(work) * (this.now - this.#at))
  }

  grant(now: Micros, cpus: number): void {
    if (cpus === this.granted && !this.#hasChanged) return
    this.#advance(now)
    this.#hasChanged = false
    this.granted = cpus
    const wanted = Math.min(this.wanted, this.scheduler.cpus)
    const stalled = wanted > 0 ? 1 - cpus / Math.max(cpus, this.wanted) : 0
    this.usage.setRate(now, this.#settings.idleMillis / 1000 + cpus)
    this.stalledTime.setRate(now, stalled)
    this.pressure.set(now, stalled)
    this.parent.onUse?.(now)
    let delay = this.bandwidth.use(now, cpus, wanted)
    for (const work of this.#running) {
      delay = Math.min(delay, (work.time - work.used) / this.rateOf(work))
    }
    this.#timer?.cancel()
    this.#timer = Number.isFinite(delay)
      ? this.#clock.after(Math.max(0, Math.ceil(delay)), () => this.#finish(isComplete), 'cpu.work')
      : undefined
  }

  #advance(now: Micros): void {
    if (now === this.#at) return
    for (const work of this.#running) work.used = this.usedBy(work)
    this.#at = now
  }

  #finish(hasEnded: (work: Work) => boolean): void {
    const { now } = this
    this.#advance(now)
    const ended = this.#running.filter(hasEnded)
    this.#running = this.#running.filter((work) => !hasEnded(work))
    this.#reschedule(now)
    for (const { done } of ended) done.resolve()
  }

  #reschedule(now: Micros): void {
    this.wanted = this.#running.reduce((sum, { cpus }) => sum + cpus, 0)
    this.demand = this.bandwidth.allow(now, this.wanted)
    this.#hasChanged = true
    this.scheduler.update(now, this)
  }
}

const isComplete = ({ time, used }: Work): boolean => time - used < 0.5

/** Returns the CPUs that a limit leaves for work: all but the idle use, and at least half. */
export function workLimitOf(settings: Pick<CpuSettings, 'limitMillis' | 'idleMillis'>): number {
  const { limitMillis, idleMillis } = settings
  if (limitMillis === undefined) return Number.POSITIVE_INFINITY
  const limit = quotaOf(limitMillis) / cfsPeriod
  return Math.max(limit / 2, limit - idleMillis / 1000)
}
