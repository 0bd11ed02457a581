// The CPU cgroups of a pod and its containers, as the kubelet and runc create them.
import type { CpuUsage, Throttling } from '../../../api/kubelet-stats'
import type { Clock } from '../../../sim/process'
import type { Future } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { Cgroup, type CpuSettings, newWork, type Work } from '../../../userland/shell/cpu/cgroup'
import type { CpuScheduler, ParentCgroup } from '../../../userland/shell/cpu/scheduler'
import { containerWeightOf, podWeightOf } from '../../../userland/shell/cpu/weights'
import type { ContainerLimits } from '../cri'
import type { CpuProfile } from './cpu-profiles'

/** The most requests that wait in a container: `net.core.somaxconn`. Later ones get no response. */
const backlogMax = 4_096
/** The most CPU time that they may need: about what Apache's 150 workers hold in `hpa-example`. */
const backlogTimeMax: Micros = seconds(15)

/** The cgroup that all pods without a CPU request share: `kubepods-besteffort.slice`. */
const bestEffort: ParentCgroup = { weight: podWeightOf(0) }

/** A pod's cgroup. */
export class PodCpu implements ParentCgroup {
  readonly scheduler: CpuScheduler
  readonly clock: Clock
  /** The sum of the CPU requests of the pod's running containers. */
  requestMillis = 0
  /** The CPU time that the pod's exited containers used. */
  exitedTime: Micros = 0

  constructor(scheduler: CpuScheduler, clock: Clock) {
    this.scheduler = scheduler
    this.clock = clock
  }

  get weight(): number {
    return podWeightOf(this.requestMillis)
  }
}

const notThrottled: Throttling = { periods: 0, throttledPeriods: 0, recentPercent: 0 }

/** A container's use of CPU. It has no `Cgroup` object until it has work. */
export class ContainerCpu {
  readonly #pod: PodCpu
  readonly #profile: CpuProfile
  readonly #startedAt: Micros
  #limits: ContainerLimits
  #cgroup: Cgroup | undefined
  /** The requests that have no response yet, oldest first. One for each CPU is running. */
  #requests: Work[] | undefined
  /** The CPU time that `#requests` need in all. */
  #backlogTime: Micros = 0
  #hasEnded = false

  constructor(pod: PodCpu, profile: CpuProfile, limits: ContainerLimits) {
    this.#pod = pod
    this.#profile = profile
    this.#limits = limits
    this.#startedAt = pod.clock.monotonic()
    pod.requestMillis += limits.cpuRequestMillis ?? 0
    if (profile.idleMillis > 0) pod.scheduler.addIdleUse(this.#startedAt, profile.idleMillis)
  }

  get scheduler(): CpuScheduler {
    return this.#pod.scheduler
  }

  /** The CPU time that the image's server needs for an ordinary request. */
  get requestTime(): Micros {
    return this.#profile.requestTime
  }

  get cgroup(): Cgroup {
    this.#cgroup ??= new Cgroup(this.#pod, this.#settings, this.#startedAt)
    return this.#cgroup
  }

  get #settings(): CpuSettings {
    const { cpuRequestMillis = 0, cpuLimitMillis } = this.#limits
    const pod = this.#pod
    return {
      get parent() {
        return pod.requestMillis > 0 ? pod : bestEffort
      },
      weight: containerWeightOf(cpuRequestMillis),
      limitMillis: cpuLimitMillis || undefined,
      idleMillis: this.#profile.idleMillis,
    }
  }

  get usage(): CpuUsage {
    const now = this.#pod.clock.monotonic()
    const { idleMillis } = this.#profile
    const meter = this.#cgroup?.usage
    const time = meter ? meter.read(now) : (idleMillis / 1000) * (now - this.#startedAt)
    const cpuMillis = meter ? meter.recentRate(now) * 1000 : idleMillis
    return { cpuMicros: Math.round(time), cpuMillis }
  }

  get throttling(): Throttling {
    if (!this.#cgroup) return notThrottled
    const { now, bandwidth } = this.#cgroup
    const { periods, throttledPeriods } = bandwidth
    const recentPeriods = periods.recentRate(now)
    const share = recentPeriods > 0 ? throttledPeriods.recentRate(now) / recentPeriods : 0
    return {
      periods: Math.ceil(periods.read(now)),
      throttledPeriods: Math.ceil(throttledPeriods.read(now)),
      recentPercent: Math.min(100, Math.round(share * 100)),
    }
  }

  update(limits: ContainerLimits): void {
    this.#pod.requestMillis += (limits.cpuRequestMillis ?? 0) - (this.#limits.cpuRequestMillis ?? 0)
    this.#limits = limits
    this.#cgroup?.configure(this.#settings)
  }

  /** Whether the backlog is full, so that the container accepts no more connections. */
  get isOverloaded(): boolean {
    return (this.#requests?.length ?? 0) >= backlogMax || this.#backlogTime >= backlogTimeMax
  }

  /**
   * Gives a request its CPU time, after the requests before it. Resolves
   * when the response may be sent. Undefined if it may be sent at once.
   */
  serve(time: Micros): Future<void> | undefined {
    const { cgroup } = this
    this.#requests ??= []
    const requests = this.#requests
    const workers = Math.ceil(cgroup.scheduler.cpus)
    if (this.#hasEnded || (requests.length < workers && cgroup.charge(time))) return undefined
    const work = newWork(time)
    this.#backlogTime += time
    work.done.onDone(() => {
      this.#backlogTime -= time
      requests.splice(requests.indexOf(work), 1)
      const next = requests[workers - 1]
      if (next && !this.#hasEnded) cgroup.start(next)
    })
    if (requests.push(work) <= workers) cgroup.start(work)
    return work.done
  }

  /** Frees the CPUs of an exited container. The requests that it has accepted get their responses. */
  end(): void {
    if (this.#hasEnded) return
    this.#hasEnded = true
    const pod = this.#pod
    pod.exitedTime += this.usage.cpuMicros
    pod.requestMillis -= this.#limits.cpuRequestMillis ?? 0
    const { idleMillis } = this.#profile
    if (idleMillis > 0) pod.scheduler.addIdleUse(pod.clock.monotonic(), -idleMillis)
    this.#cgroup?.cancelAll()
    for (const { done } of [...(this.#requests ?? [])]) done.resolve()
  }
}
