// The CPU cgroup of a container, as runc creates it.
import type { CpuUsage } from '../../../api/kubelet-stats'
import { containerWeightOf, podWeightOf } from '../../../sim/cpu-weights'
import type { Future } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { Cgroup, type CpuSettings, newWork, type Work } from '../../../userland/shell/cpu/cgroup'
import type { CpuScheduler, ParentCgroup } from '../../../userland/shell/cpu/scheduler'
import type { ContainerLimits } from '../cri'
import type { CpuProfile } from './cpu-profiles'
import type { PodCgroup } from './pod-cgroup'

/** The most requests that wait in a container: `net.core.somaxconn`. Later ones get no response. */
const backlogMax = 4_096
/** The most CPU time that they may need: about what Apache's 150 workers hold in `hpa-example`. */
const backlogTimeMax: Micros = seconds(15)

/** The cgroup that all pods without a CPU request share: `kubepods-besteffort.slice`. */
const bestEffort: ParentCgroup = { weight: podWeightOf(0) }

/** A container's use of CPU. It has no `Cgroup` object until it has work. */
export class ContainerCpu {
  readonly pod: PodCgroup
  readonly #profile: CpuProfile
  readonly #startedAt: Micros
  #limits: ContainerLimits
  #cgroup: Cgroup | undefined
  /** The requests that have no response yet, oldest first. One for each CPU is running. */
  #requests: Work[] | undefined
  /** The CPU time that `#requests` need in all. */
  #backlogTime: Micros = 0
  #hasEnded = false

  constructor(pod: PodCgroup, profile: CpuProfile, limits: ContainerLimits) {
    this.pod = pod
    this.#profile = profile
    this.#limits = limits
    this.#startedAt = pod.clock.monotonic()
    pod.cpuChildren = pod.cpuChildren.concat(this)
    if (profile.idleMillis > 0) pod.scheduler.addIdleUse(this.#startedAt, profile.idleMillis)
  }

  get scheduler(): CpuScheduler {
    return this.pod.scheduler
  }

  /** The CPU time that the image's server needs for an ordinary request. */
  get requestTime(): Micros {
    return this.#profile.requestTime
  }

  get cgroup(): Cgroup {
    this.#cgroup ??= new Cgroup(this.pod, this.#settings, this.#startedAt)
    return this.#cgroup
  }

  get cgroupIfCreated(): Cgroup | undefined {
    return this.#cgroup
  }

  get limitMillis(): number | undefined {
    return this.#limits.cpuLimitMillis || undefined
  }

  /** The CPU time that the requests without a response need in all. */
  get backlogTime(): Micros {
    return this.#backlogTime
  }

  get idleMillis(): number {
    return this.#profile.idleMillis
  }

  get #settings(): CpuSettings {
    const { cpuRequestMillis = 0 } = this.#limits
    const { pod } = this
    return {
      get parent() {
        return pod.hasCpuSettings ? pod : bestEffort
      },
      weight: containerWeightOf(cpuRequestMillis),
      limitMillis: this.limitMillis,
      idleMillis: this.idleMillis,
    }
  }

  get usage(): CpuUsage {
    const now = this.pod.clock.monotonic()
    const { idleMillis } = this.#profile
    const meter = this.#cgroup?.usage
    const time = meter ? meter.read(now) : (idleMillis / 1000) * (now - this.#startedAt)
    const cpuMillis = meter ? meter.recentRate(now) * 1000 : idleMillis
    return { cpuMicros: Math.round(time), cpuMillis }
  }

  get isThrottled(): boolean {
    if (!this.#cgroup?.wanted) return false
    return this.#cgroup.bandwidth.isThrottled || this.pod.bandwidth?.isThrottled === true
  }

  update(limits: ContainerLimits): void {
    this.#limits = limits
    this.#cgroup?.configure(this.#settings)
  }

  /** The requests that wait for CPU time, or are getting it. */
  get waitingCount(): number {
    return this.#requests?.length ?? 0
  }

  /** Whether the backlog is full, so that the container accepts no more connections. */
  get isOverloaded(): boolean {
    return this.waitingCount >= backlogMax || this.#backlogTime >= backlogTimeMax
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

  /** Frees the CPUs of an exited container. */
  end(): void {
    if (this.#hasEnded) return
    this.#hasEnded = true
    const { pod } = this
    pod.exitedTime += this.usage.cpuMicros
    pod.cpuChildren = pod.cpuChildren.filter((child) => child !== this)
    const { idleMillis } = this.#profile
    if (idleMillis > 0) pod.scheduler.addIdleUse(pod.clock.monotonic(), -idleMillis)
    this.#cgroup?.cancelAll()
    this.#requests = undefined
  }
}
