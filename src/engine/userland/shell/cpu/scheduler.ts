// Linux's CPU scheduler, as rates. It acts only when work starts or ends, so a busy loop needs no
// events while it runs.
import { type Micros, millis } from '../../../sim/time'
import { groupBy } from '../../../std/group-by'
import { type Claim, divideFairly } from './fair-share'
import { Meter } from './meter'
import { loadDecay, MovingAverages } from './moving-averages'

/** The parent of cgroups that compete for the CPUs together, such as a pod's cgroup. */
export interface ParentCgroup {
  readonly weight: number
  /** The CPUs that the children may use together. Undefined if their own limits ensure that. */
  readonly sharedLimit?: number | undefined
  /** Called when a child has used CPU time at once, or its rate has changed. */
  onUse?(now: Micros): void
}

/** A cgroup with runnable work. Its `demand` is in CPUs, after its limit. */
export interface RunnableGroup extends Claim {
  readonly parent: ParentCgroup
  /** Sets the CPUs that the cgroup's work gets from now on. */
  grant(now: Micros, cpus: number): void
}

/** The part of a machine's CPUs that idle containers leave for work, however many they are. */
const workShareMin = 0.1
/** How far work that is charged at once may run ahead of the machine's spare CPUs. */
const chargeAheadMax: Micros = millis(20)

/** The CPUs of one machine, shared among its cgroups by weight. */
export class CpuScheduler {
  readonly cpus: number
  /** When the machine booted, on the monotonic clock. */
  readonly bootedAt: Micros
  /** The CPU time that the machine has used since it booted. */
  readonly usage: Meter
  readonly load = new MovingAverages(loadDecay)
  readonly #runnable = new Set<RunnableGroup>()
  /** The millicores that daemons and idle containers use. */
  #idleMillis = 0
  /** The CPUs that are granted to runnable work. */
  #granted = 0
  /** When the spare CPUs will have made up for the work that was charged at once. */
  #chargedUntil: Micros = 0

  constructor(cpus: number, bootedAt: Micros) {
    this.cpus = cpus
    this.bootedAt = bootedAt
    this.usage = new Meter(bootedAt)
  }

  /** The CPUs that are left for work. */
  get #capacity(): number {
    return Math.max(this.cpus * workShareMin, this.cpus - this.#idleMillis / 1000)
  }

  /** Adds a constant use of CPU, or removes it if `millicores` is negative. */
  addIdleUse(now: Micros, millicores: number): void {
    this.#idleMillis += millicores
    this.allocate(now)
  }

  /** Divides the CPUs again, because a cgroup's demand or weight has changed. */
  update(now: Micros, cgroup: RunnableGroup): void {
    if (cgroup.demand > 0) this.#runnable.add(cgroup)
    else if (this.#runnable.delete(cgroup)) cgroup.grant(now, 0)
    this.allocate(now)
  }

  /** Whether the machine has spare CPUs for work that is too short to schedule. */
  canCharge(now: Micros): boolean {
    return this.#capacity - this.#granted > 0.01 && this.#chargedUntil - now < chargeAheadMax
  }

  /** Counts CPU time without scheduling it. The caller must have checked `canCharge`. */
  charge(now: Micros, time: Micros): void {
    this.#chargedUntil = Math.max(now, this.#chargedUntil) + time / (this.#capacity - this.#granted)
    this.usage.add(now, time)
  }

  /** Grants each runnable cgroup its CPUs. */
  allocate(now: Micros): void {
    const capacity = this.#capacity
    let demand = 0
    let hasSharedLimit = false
    for (const cgroup of this.#runnable) {
      demand += cgroup.demand
      hasSharedLimit ||= cgroup.parent.sharedLimit !== undefined
    }
    if (demand > capacity || hasSharedLimit) demand = this.#divide(now, capacity)
    else for (const cgroup of this.#runnable) cgroup.grant(now, cgroup.demand)
    this.#granted = Math.min(demand, capacity)
    this.usage.setRate(now, this.cpus - capacity + this.#granted)
    this.load.set(now, this.cpus - capacity + demand)
  }

  /** Divides the CPUs among the parents, then within each. Returns the parents' total demand. */
  #divide(now: Micros, capacity: number): number {
    const childrenOf = groupBy(this.#runnable, ({ parent }) => parent)
    const parents = [...childrenOf].map(([{ weight, sharedLimit }, children]) => {
      const demand = children.reduce((sum, child) => sum + child.demand, 0)
      return { weight, children, demand: Math.min(demand, sharedLimit ?? demand) }
    })
    const parentShares = divideFairly(capacity, parents)
    for (const [index, { children }] of parents.entries()) {
      const shares = divideFairly(parentShares[index] as number, children)
      for (const [child, cgroup] of children.entries()) cgroup.grant(now, shares[child] as number)
    }
    return parents.reduce((sum, { demand }) => sum + demand, 0)
  }
}
