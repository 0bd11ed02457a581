import { podWeightOf } from '../../../sim/cpu-weights'
import type { Clock } from '../../../sim/process'
import type { Micros } from '../../../sim/time'
import { Bandwidth } from '../../../userland/shell/cpu/bandwidth'
import { type Cgroup, type CpuSettings, workLimitOf } from '../../../userland/shell/cpu/cgroup'
import type { CpuScheduler, ParentCgroup } from '../../../userland/shell/cpu/scheduler'
import type { ContainerLimits } from '../cri'
import type { OomCandidate } from './machine-memory'

interface CpuChild extends Pick<CpuSettings, 'limitMillis' | 'idleMillis'> {
  readonly cgroupIfCreated: Cgroup | undefined
}

const unlimited = Number.POSITIVE_INFINITY

/** A pod's cgroup, whose limits hold for all its containers together. `PodContainerManager`. */
export class PodCgroup implements ParentCgroup {
  readonly scheduler: CpuScheduler
  readonly clock: Clock
  /** The running containers in the CPU controller and in the memory controller. */
  cpuChildren: readonly CpuChild[] = []
  memoryChildren: readonly (OomCandidate & { readonly workingSetBytes: number })[] = []
  /** The CPU time that the pod's exited containers used. */
  exitedTime: Micros = 0
  /** The counters of `cpu.stat`. Undefined until the pod has had work under a CPU limit. */
  bandwidth: Bandwidth | undefined
  #limits: ContainerLimits

  constructor(scheduler: CpuScheduler, clock: Clock, limits: ContainerLimits) {
    this.scheduler = scheduler
    this.clock = clock
    this.#limits = limits
  }

  update(limits: ContainerLimits): void {
    this.#limits = limits
    this.scheduler.allocate(this.clock.monotonic())
  }

  get freeBytes(): number {
    const limit = this.memoryLimitBytes
    return this.memoryChildren.reduce((free, child) => free - child.workingSetBytes, limit)
  }

  get memoryLimitBytes(): number {
    return this.#limits.memoryLimitBytes ?? unlimited
  }

  get hasCpuSettings(): boolean {
    return Boolean(this.#limits.cpuRequestMillis || this.#limits.cpuLimitMillis)
  }

  get weight(): number {
    return podWeightOf(this.#limits.cpuRequestMillis ?? 0)
  }

  get sharedLimit(): number | undefined {
    const sum = this.#sum(({ limitMillis }) => limitMillis ?? unlimited)
    return sum > (this.#limits.cpuLimitMillis ?? unlimited) ? this.#workLimit : undefined
  }

  get #workLimit(): number {
    const idleMillis = this.#sum((child) => child.idleMillis)
    return workLimitOf({ limitMillis: this.#limits.cpuLimitMillis, idleMillis })
  }

  onUse(now: Micros): void {
    if (!this.#limits.cpuLimitMillis) return
    const granted = this.#sum((child) => child.cgroupIfCreated?.granted ?? 0)
    const wanted = this.#sum((child) => child.cgroupIfCreated?.wanted ?? 0)
    this.bandwidth ??= new Bandwidth(now)
    this.bandwidth.setLimit(now, this.#workLimit)
    this.bandwidth.charge(now, 0)
    this.bandwidth.use(now, granted, Math.min(wanted, this.scheduler.cpus))
  }

  #sum(amountOf: (child: CpuChild) => number): number {
    return this.cpuChildren.reduce((sum, child) => sum + amountOf(child), 0)
  }
}
