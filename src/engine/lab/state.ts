import type { Deadline } from '../api/deadline'
import type { DetachWait } from '../api/storage/attachments'
import type { NetworkGroups, TrafficResponse } from './commands/commands'
import type { RegistrySetting } from './commands/registries'
import type { Diagnosis } from './diagnosis/diagnosis'
import type { AutoState } from './explanations/auto'
import type { ActionReport } from './explanations/result'
import type { StepStatus } from './lessons/lesson-step'
import type { ClusterRequest } from './spec/cluster-request'
import type { BrowserState } from './traffic/browser'
import type { PortForward } from './traffic/port-forward'
import type { RequestCount } from './traffic/requests'
import type { WebPage } from './traffic/web-page'

/**
 * The actual state of the simulated cluster at one instant, regardless of what the API reports. All
 * times are virtual microseconds. Later versions may add fields.
 */
export interface LabState {
  /**
   * True for a real cluster, whose state is inferred from its API. It has only the time and the
   * machines, whose power is `unknown`. Undefined in the simulator.
   */
  readonly isInferred?: true
  /** When the page attached to a real cluster. Undefined in the simulator, whose time starts at 0. */
  readonly startTime?: number
  readonly time: number
  /**
   * The wall-clock time at virtual time 0, in milliseconds since the Unix epoch. Timestamps in
   * objects count from it.
   */
  readonly epochMs: number
  readonly speed: number | 'max'
  /** The speed that the host reaches. Undefined unless it is too slow for the chosen one. */
  readonly reachedSpeed?: number
  /** What Auto does with a speed of 1. Undefined unless the page has asked for it. */
  readonly auto?: AutoState | undefined
  readonly seed: number
  readonly traceHash: string
  readonly machines: readonly MachineState[]
  readonly etcd: readonly EtcdState[]
  /**
   * The number of etcd members that count for the quorum, including any without a machine.
   * Undefined means one for each entry of `etcd`.
   */
  readonly etcdVoterCount?: number
  readonly leases: readonly LeaseState[]
  /** The latest change of each component's leader. Undefined if there was none. */
  readonly handovers?: readonly Handover[]
  /** Undefined during a replay, and for a real cluster. */
  readonly api?: ApiHealth | undefined
  /**
   * The results of the API load balancer's own health checks (`/readyz`), one for each master.
   * Undefined while the load balancer isn't running.
   */
  readonly apiTargets?: readonly BalancerTargetState[]
  /**
   * The two groups of `splitNetwork`. Every link between them is also listed as cut in `machines`.
   * Undefined if the network isn't split.
   */
  readonly split?: NetworkGroups
  /** Whether every control-plane machine and worker is Ready and nothing is still starting. */
  readonly settled: boolean
  /**
   * The engine's current activity. It is `playing` or `paused` unless it is booting, replaying an
   * earlier run, or running an `advance` or `settle` command.
   */
  readonly activity: 'booting' | 'replaying' | 'advancing' | 'settling' | 'playing' | 'paused'
  /** The running traffic streams. Undefined if there are none. */
  readonly traffic?: readonly TrafficState[]
  /** Undefined while the user's web browser is closed. */
  readonly browser?: BrowserState
  /** The user's running port-forwards. Undefined if there are none. */
  readonly portForwards?: readonly PortForward[]
  /** The namespace of kubectl's current context. Undefined means `default`, and '' unknown. */
  readonly kubectlNamespace?: string
  /** The page that the browser shows. Undefined if it shows an error, or nothing yet. */
  readonly webPage?: WebPage | undefined
  /** Undefined unless the user's latest `minikube start` or `kind create` needs another run. */
  readonly clusterRequest?: ClusterRequest
  /** The failed requests of all streams, including stopped ones. Undefined if there are none. */
  readonly failedRequests?: number
  /** The requests of the last minute, by route and outcome. Undefined if there were none. */
  readonly requests?: readonly RequestCount[]
  /** Undefined during the boot, and until a client has subscribed to the captions. */
  readonly diagnosis?: Diagnosis | undefined
  /** The latest action's progress or result. Undefined before the first action, and for a real cluster. */
  readonly report?: ActionReport | undefined
  /** The id of the latest action, which has no `report` until it has had an effect. Undefined if there is none. */
  readonly latestAction?: number
  /** The workloads whose requests wait for CPU time, the busiest first. Undefined if there are none. */
  readonly bottlenecks?: readonly Bottleneck[]
  /** By `namespace/name`. Undefined if no pod has any, and while there is no `diagnosis`. */
  readonly podFacts?: { readonly [pod: string]: PodFacts }
  /** The resizes that autoscalers will make unless the load changes. Undefined if there are none. */
  readonly rescales?: readonly RescaleState[]
  /** The state of the cloud provider. Undefined unless the cluster runs in a cloud. */
  readonly provider?: ProviderState
  /** The storage backend and its disks. Undefined unless the cluster has the CSI driver. */
  readonly storage?: StorageState
  /** What `setRegistry` has set. Undefined if all registries are up. */
  readonly registries?: readonly RegistrySetting[]
  /** The active attach/detach controller's waits for an unmount. Undefined if there are none. */
  readonly detachWaits?: readonly DetachWait[]
  /** The components' pending deadlines. Undefined if there are none, as in a healthy cluster. */
  readonly deadlines?: readonly Deadline[]
  /** The lesson steps that have begun in this run, in order. Undefined if there are none. */
  readonly steps?: readonly StepStatus[]
}

/** Whether the API responds to requests from the user's computer. */
export type ApiHealth = {
  /** Increases when the cluster is deleted or replaced. Undefined for the run's first cluster. */
  readonly generation?: number
} & (
  | { readonly state: 'starting' }
  | { readonly state: 'answering' }
  /** The API server responds, but the administrator has lost its permissions. */
  | { readonly state: 'forbidden' }
  | { readonly state: 'silent'; readonly since: number; readonly message: string }
)

/** The system that owns the CSI driver's disks: a storage array, or the cloud provider. */
export interface StorageState {
  /** Whether the backend's API returns errors. Attached disks keep working. */
  readonly isFailing: boolean
  /** The time that `slowAttach` adds to each attach. */
  readonly attachDelayMicros: number
  readonly disks: readonly DiskState[]
}

export interface DiskState {
  /** The `spec.csi.volumeHandle` of the disk's PersistentVolume. */
  readonly id: string
  /** The name of the PersistentVolume that the disk was created for, which may be deleted. */
  readonly name: string
  /** The claim that the disk was created for, as `namespace/name`. */
  readonly claim: string
  readonly sizeBytes: number
  readonly usedBytes: number
  /** Undefined if the disk can attach to any machine. */
  readonly zone?: string
  readonly phase: 'creating' | 'available' | 'attaching' | 'attached' | 'detaching'
  /** The machine that holds the disk. Undefined while the disk is `creating` or `available`. */
  readonly machine?: string
  /** The time at which the disk entered its phase. */
  readonly since: number
  /** The time at which the phase ends. Undefined while the disk is `available` or `attached`. */
  readonly endsAt?: number
}

/** What the machines know about a pod, and no API object states. */
export interface PodFacts {
  /** True if its Node isn't Ready or is gone, and one of its containers runs. */
  readonly stillRuns?: boolean | undefined
  /** A probe whose latest result is a failure, with the number of failures in a row. */
  readonly failingProbe?:
    | { readonly type: string; readonly failures: number; readonly threshold: number }
    | undefined
  /** True if a variable or a file differs from its ConfigMap or Secret. */
  readonly hasOldValue?: boolean | undefined
  /** The name of the PodDisruptionBudget that has just refused its eviction. */
  readonly refusingBudget?: string | undefined
}

export interface Bottleneck {
  /** A workload or a bare pod, such as `Deployment default/web`. */
  readonly workload: string
  readonly name: string
  /** The sentences that name it, and say why its requests wait. */
  readonly text: string
  /** The number of waiting requests in each pod that is falling behind, by `namespace/name`. */
  readonly pods: { readonly [pod: string]: number }
}

export interface RescaleState {
  /** The HorizontalPodAutoscaler, as `namespace/name`. */
  readonly autoscaler: string
  readonly from: number
  readonly to: number
  /** The last sync before the autoscaler began to hold the resize back. */
  readonly since: number
  readonly at: number
}

export const recentSeconds = 10

/** The results so far of a traffic stream that `startTraffic` started. */
export interface TrafficState {
  readonly name: string
  readonly from: string
  /** The worker on which the shell of `outside` runs. Undefined for other sources. */
  readonly worker?: string
  readonly url: string
  /** The URLs that are requested together with `url`. Undefined if there are none. */
  readonly otherUrls?: readonly string[] | undefined
  readonly perSecond: number
  /** Undefined if the stream has the default timeout. */
  readonly timeoutSeconds?: number | undefined
  readonly sent: number
  /** The slow requests that still wait. Undefined if there are none, or without `timeoutSeconds`. */
  readonly waiting?: number
  /** The number of requests that got a response with a status below 500. */
  readonly answered: number
  readonly failed: number
  /** The number of successful responses from each pod, keyed by `namespace/name`. */
  readonly pods: { readonly [pod: string]: number }
  /** The number of requests by HTTP status. Those without a response count under `0`. */
  readonly statuses: { readonly [status: string]: number }
  /** The start of the latest response's body. Empty if the latest request had no response. */
  readonly lastBody: string
  /** The requests that ended in the last `recentSeconds`. The page shows these counts. */
  readonly ended: VisitCounts
  /**
   * The requests that began in the last `recentSeconds`, and have ended. Lessons' checks read it.
   * Its share of failures is too low while requests wait for their timeout.
   */
  readonly recent: Pick<TrafficState, 'answered' | 'failed' | 'pods' | 'statuses'> & {
    /** Undefined if no request has succeeded or timed out. */
    readonly latency?: Latency
  }
  /** The traffic stream's results for each second of the last minute, oldest first. */
  readonly seconds: readonly TrafficSecond[]
  /** The first failed request of the latest second that had one. */
  readonly lastFailure?: { readonly at: number; readonly response: TrafficResponse }
}

export type VisitCounts = Pick<TrafficState, 'answered' | 'failed' | 'statuses'>

/** The latency of successful requests, and of those that timed out, which count as their timeout. */
export interface Latency {
  readonly medianMicros: number
  readonly p95Micros: number
}

export interface TrafficSecond {
  readonly at: number
  readonly answered: number
  readonly failed: number
  /** The mean latency of the successful requests in this second. */
  readonly latencyMicros: number
  /** The 95th percentile, as in `Latency`. Undefined if no request has succeeded or timed out. */
  readonly p95Micros?: number
}

/** The cloud provider's resources, as its console would show them. */
export interface ProviderState {
  readonly region: string
  readonly api: ProviderApiState
  readonly instances: readonly InstanceState[]
  readonly balancers: readonly BalancerState[]
  /** The routes from pod CIDRs to machines. */
  readonly routes: readonly { readonly cidr: string; readonly target: string }[]
  readonly groups: readonly InstanceGroupState[]
  readonly quotas: readonly QuotaState[]
  /** The total cost of all resources per hour, in thousandths of a dollar. */
  readonly millsPerHour: number
}

/** The resources for which an account at the cloud provider has a quota. */
export const quotaNames = ['instances', 'cpus', 'loadBalancers', 'diskGib'] as const
export type QuotaName = (typeof quotaNames)[number]

export interface QuotaState {
  readonly name: QuotaName
  readonly used: number
  readonly max: number
}

/**
 * The states of the cloud provider's API: working normally, throttling most requests, or returning
 * errors.
 */
export const providerApiStates = ['ok', 'throttled', 'failing'] as const
export type ProviderApiState = (typeof providerApiStates)[number]

export interface InstanceState {
  readonly id: string
  readonly machine: string
  readonly type: string
  readonly zone?: string
  readonly state: 'pending' | 'running' | 'stopping' | 'stopped'
  /** The name of the instance's group, if it belongs to one that is scaled automatically. */
  readonly group?: string
  readonly millsPerHour: number
}

export interface InstanceGroupState {
  readonly name: string
  /** The instance type of the group's instances. */
  readonly type: string
  readonly size: number
  readonly min: number
  readonly max: number
}

export interface BalancerState {
  readonly name: string
  /** The load balancer's address or DNS name. For dual-stack, both addresses, with a comma. */
  readonly ip: string
  /** The Service that the load balancer was created for, as `namespace/name`. */
  readonly service: string
  readonly targets: readonly BalancerTargetState[]
}

export interface BalancerTargetState {
  readonly machine: string
  readonly isHealthy: boolean
}

export type MachineRole = 'master' | 'worker' | 'etcd' | 'load-balancer' | 'client'
/** A real cluster's API doesn't report power, processes or links, so its machines are `unknown`. */
export type Power = 'on' | 'booting' | 'shutting-down' | 'off' | 'unknown'

export interface MachineState {
  readonly id: string
  readonly role: MachineRole
  /**
   * True for a master that has no taint to keep ordinary pods away, as in minikube and k3s. In
   * the simulator, it describes how the master was installed. Undefined otherwise.
   */
  readonly runsWorkloads?: true
  readonly power: Power
  readonly ip: string
  readonly zone?: string
  readonly cpu: string
  readonly memory: string
  /** How long a sync of the machine's disk takes. Undefined unless `slowDisk` has slowed it. */
  readonly diskLatencyMicros?: number
  /**
   * Extra one-way latency of every message to or from this machine. Set only for a machine at a
   * remote site.
   */
  readonly remoteMicros?: number
  readonly processes: readonly ProcessState[]
  readonly links: readonly LinkState[]
  /** The time at which the machine's power state last changed. */
  readonly since: number
  /**
   * True if the kubelet isn't running and has neither a configuration nor a kubeconfig, as after
   * `kubeadm reset`. Undefined otherwise.
   */
  readonly isReset?: true
  /** The control plane's static pods whose manifests have left their directory. Undefined if none has. */
  readonly movedManifests?: readonly string[]
  /** The image pulls that are in progress on the machine. */
  readonly pulls?: readonly PullState[]
  /**
   * The pods that the machine's container runtime actually has. Set only while `Observation.pods`
   * is enabled.
   */
  readonly pods?: readonly PhysicalPod[]
}

export interface PullState {
  readonly image: string
  readonly startedAt: number
  /**
   * The estimated time at which the pull finishes. Undefined while the registry isn't responding.
   */
  readonly endsAt?: number
}

/** A pod as the machine's container runtime sees it, regardless of what the API server reports. */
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
  /** The sentences about the settings that Kubarium ignores. Undefined if there are none. */
  readonly notice?: string
}

/** A one-way link that has a fault. Healthy links are not reported. */
export interface LinkState {
  readonly to: string
  readonly state: 'cut' | 'slow'
  readonly extraLatencyMicros?: number
  readonly lossPermille?: number
}

export interface EtcdState {
  readonly machine: string
  /** Why the machine's etcd doesn't count for the quorum. Undefined for a voting member. */
  readonly nonVoter?: 'learner' | 'not a member'
  /** True while the NOSPACE alarm is active, and otherwise undefined. */
  readonly isOutOfSpace?: true
  readonly term: number
  readonly role: 'leader' | 'follower' | 'candidate' | 'pre-candidate' | 'learner' | 'down'
  /** The machine that this etcd member considers the leader, or '' if it knows of none. */
  readonly leader: string
  readonly commitIndex: number
  readonly appliedIndex: number
  readonly revision: number
}

/** The holder of a component's leader election lease, according to the holder itself. */
export interface LeaseState {
  readonly name: string
  readonly holder: string
  readonly machine: string
  /** The cloud controllers that the holder's flags switch off. Undefined for other components. */
  readonly disabled?: readonly string[]
}

/** A change of leader from one machine to another, of etcd or of a component with a Lease. */
export interface Handover {
  readonly component: string
  readonly from: string
  /** Undefined while etcd has no leader. */
  readonly to?: { readonly machine: string; readonly at: number }
}

/**
 * One event in the simulation's trace. `cause` is the id of the event that led to it, or 0 if there
 * is none.
 */
export interface TraceRecord {
  readonly id: number
  readonly cause: number
  readonly time: number
  readonly machine: string
  readonly process: string
  readonly kind: string
  readonly detail: string
}
