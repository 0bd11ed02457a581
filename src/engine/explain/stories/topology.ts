import type { Micros } from '../../sim/time'

/** The facts about a cluster's machines that stories need, and that no step records. */
export interface Topology {
  /** The name of the simulated machine that represents the user's computer. */
  readonly userMachine: string
  /** The machine of the load balancer in front of the API servers. Undefined if there is none. */
  readonly balancer: string | undefined
  readonly masters: readonly string[]
  readonly hasWorkers: boolean
  /** Whether each API server uses the etcd member on its own machine. */
  readonly isEtcdStacked: boolean
  /** Whether a provider hosts the masters, where no kubelet runs the components as static pods. */
  readonly isHosted: boolean
  /** The one-way latency of a healthy link. */
  readonly latencyMicros: Micros
}
