// The resource usage that a runtime reports and a kubelet serves: the CRI's `PodSandboxStats`, and
// the data behind `/stats/summary` and `/metrics/resource`. Times are wall-clock microseconds.

export interface CpuUsage {
  /** The CPU time used since the start. It never decreases. */
  readonly cpuMicros: number
  /** The mean use of the last 10 to 30 seconds, in millicores. Not rounded. */
  readonly cpuMillis: number
}

export interface StatsUsage extends CpuUsage {
  readonly startedAt: number
  readonly workingSetBytes: number
}

/** How often a CPU limit has held a cgroup back. A period is 100 ms. */
export interface Throttling {
  /** The periods in which the cgroup had work. 0 without a limit. */
  readonly periods: number
  readonly throttledPeriods: number
  readonly throttledMicros: number
  /** The share of throttled periods in the last 10 to 30 seconds, from 0 to 100. */
  readonly recentPercent: number
}

export interface ContainerStats extends StatsUsage {
  readonly id: string
  readonly name: string
  readonly throttling: Throttling
}

/** The requests that wait in a container for CPU time. */
export interface RequestQueue {
  readonly count: number
  /** The time that the container needs for them, at its present share of the CPUs. */
  readonly waitMicros: number
  /** What gives it less CPU time than it could use. Undefined if nothing does. */
  readonly heldBy: 'limit' | 'node' | undefined
}

/** A pod's usage. Its CPU time includes that of containers that have exited. */
export interface PodStats extends StatsUsage {
  readonly uid: string
  readonly namespace: string
  readonly name: string
  readonly throttling: Throttling
  /** The longest queue of its containers, which no real runtime reports. Undefined if none has one. */
  readonly queue?: RequestQueue | undefined
  /** The running containers. */
  readonly containers: readonly ContainerStats[]
}

/** The usage of a whole machine, and of its pods that have a running container. */
export interface NodeStats extends StatsUsage {
  /** When the usage was read. */
  readonly at: number
  readonly pods: readonly PodStats[]
}
