import type { TrafficResponse } from './commands'

/** Physical truth at one instant. All times are virtual, in microseconds. Fields may be added. */
export interface LabState {
  readonly time: number
  /** Wall clock of virtual time 0, milliseconds since 1970: what timestamps in objects count from. */
  readonly epochMs: number
  readonly speed: number | 'max'
  readonly seed: number
  readonly traceHash: string
  readonly machines: readonly MachineState[]
  readonly etcd: readonly EtcdState[]
  readonly leases: readonly LeaseState[]
  /** Every control-plane machine and worker is Ready and nothing is being started. */
  readonly settled: boolean
  /**
   * What the engine is doing beside real-time play: `booting`, `replaying` an earlier run,
   * `advancing`, `settling`, or idle.
   */
  readonly activity: 'booting' | 'replaying' | 'advancing' | 'settling' | 'playing' | 'paused'
  /** Streams of requests that go on; missing without any. */
  readonly traffic?: readonly TrafficState[]
  /** The cloud around the cluster, where there is one. */
  readonly provider?: ProviderState
}

/** How a stream of requests fares. */
export interface TrafficState {
  readonly name: string
  readonly from: string
  readonly url: string
  readonly perSecond: number
  readonly sent: number
  /** With a status below 500. */
  readonly answered: number
  readonly failed: number
  /** Answers by pod, `namespace/name`. */
  readonly pods: { readonly [pod: string]: number }
  /** The latest minute, oldest first. */
  readonly seconds: readonly TrafficSecond[]
  readonly lastFailure?: { readonly at: number; readonly response: TrafficResponse }
}

export interface TrafficSecond {
  readonly at: number
  readonly answered: number
  readonly failed: number
  /** On average. */
  readonly latencyMicros: number
}

/** What the cloud's console shows. */
export interface ProviderState {
  readonly region: string
  readonly api: ProviderApiState
  readonly instances: readonly InstanceState[]
  readonly balancers: readonly BalancerState[]
  readonly groups: readonly InstanceGroupState[]
  readonly quotas: readonly QuotaState[]
  /** What all of it costs, in thousandths of a dollar. */
  readonly millsPerHour: number
}

/** What an account at the provider has limits for. */
export const quotaNames = ['instances', 'cpus', 'loadBalancers'] as const
export type QuotaName = (typeof quotaNames)[number]

export interface QuotaState {
  readonly name: QuotaName
  readonly used: number
  readonly max: number
}

/** How the cloud answers requests: as it should, with errors, or to very few of them. */
export const providerApiStates = ['ok', 'throttled', 'failing'] as const
export type ProviderApiState = (typeof providerApiStates)[number]

export interface InstanceState {
  readonly id: string
  readonly machine: string
  readonly type: string
  readonly zone?: string
  readonly state: 'pending' | 'running' | 'stopping' | 'stopped'
  /** Of instances that are bought and given back by themselves. */
  readonly group?: string
  readonly millsPerHour: number
}

export interface InstanceGroupState {
  readonly name: string
  /** Of its instances. */
  readonly type: string
  readonly size: number
  readonly min: number
  readonly max: number
}

export interface BalancerState {
  readonly name: string
  /** Where it has one of each family: both, with a comma. */
  readonly ip: string
  /** `namespace/name` of the Service it was made for. */
  readonly service: string
  readonly targets: readonly BalancerTargetState[]
}

export interface BalancerTargetState {
  readonly machine: string
  readonly isHealthy: boolean
}

export type MachineRole = 'master' | 'worker' | 'etcd' | 'load-balancer' | 'client'
export type Power = 'on' | 'booting' | 'shutting-down' | 'off'

export interface MachineState {
  readonly id: string
  readonly role: MachineRole
  readonly power: Power
  readonly ip: string
  readonly zone?: string
  readonly cpu: string
  readonly memory: string
  /** It stands far off: every message to or from it takes so much longer, one way. */
  readonly remoteMicros?: number
  readonly processes: readonly ProcessState[]
  readonly links: readonly LinkState[]
  /** Time of the last change of power. */
  readonly since: number
  /** Images being pulled now. */
  readonly pulls?: readonly PullState[]
  /** What its container runtime really has, while `Observation.pods` is on. */
  readonly pods?: readonly PhysicalPod[]
}

export interface PullState {
  readonly image: string
  readonly startedAt: number
  /** When the last byte will have come, as things stand; absent while the registry is silent. */
  readonly endsAt?: number
}

/** A pod as the machine's runtime knows it, whatever the API server says. */
export interface PhysicalPod {
  readonly uid: string
  readonly namespace: string
  readonly name: string
  readonly ip?: string
  readonly containers: number
  readonly running: number
}

export interface ProcessState {
  readonly name: string
  readonly state: 'running' | 'exited' | 'crashed'
}

/** A one-way wire that is not in order; healthy links are left out. */
export interface LinkState {
  readonly to: string
  readonly state: 'cut' | 'slow'
  readonly extraLatencyMicros?: number
  readonly lossPermille?: number
}

export interface EtcdState {
  readonly machine: string
  readonly term: number
  readonly role: 'leader' | 'follower' | 'candidate' | 'pre-candidate' | 'learner' | 'down'
  /** Machine that this member believes to lead; '' when it knows of none. */
  readonly leader: string
  readonly commitIndex: number
  readonly appliedIndex: number
  readonly revision: number
}

/** Who holds a component's leader lease, as the holder itself believes. */
export interface LeaseState {
  readonly name: string
  readonly holder: string
  readonly machine: string
}

/** One remembered event of the simulation. `cause` is the id of the event that led to it, or 0. */
export interface TraceRecord {
  readonly id: number
  readonly cause: number
  readonly time: number
  readonly machine: string
  readonly process: string
  readonly kind: string
  readonly detail: string
}
