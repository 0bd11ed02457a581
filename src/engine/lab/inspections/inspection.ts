import type { AutoscalerReport } from '../../api/autoscaler-report'
import type { Deadline } from '../../api/deadline'
import type { KubeObject } from '../../api/object'
import type { StepId, StepObject } from '../../sim/causes'
import type { LabCommand } from '../commands/commands'
import type { StoryAnchor } from '../explanations/story'
import type { UserObjectsInspection } from '../runs/user-objects'
import type { ChartFilesRequest, ChartInspection, HelmRequest } from './charts'
import type { ConfigurationInspection, ConfigurationRequest } from './configuration'
import type { GapsInspection, GapsRequest } from './gaps'
import type { HistoryInspection, HistoryRequest, IncidentsInspection } from './history'
import type { ImageInspection, ImageRequest } from './image'
import type { LinesInspection, LinesRequest, SupportInspection, SupportRequest } from './lines'
import type { ScriptsInspection } from './scripts'
import type { ApiRequestsInspection, RaftInspection } from './store-inspection'

/**
 * A request for details that are not part of `LabState`. All times in the results are virtual
 * microseconds.
 */
export type InspectRequest =
  | LinesRequest
  | GapsRequest
  | ConfigurationRequest
  | ImageRequest
  | SupportRequest
  | { readonly kind: 'machine'; readonly machine: string }
  | { readonly kind: 'pod'; readonly namespace: string; readonly name: string }
  /** Requests the controller's decisions about a HorizontalPodAutoscaler. */
  | { readonly kind: 'autoscaler'; readonly namespace: string; readonly name: string }
  /** Requests each node's rules for a Service. */
  | { readonly kind: 'service'; readonly namespace: string; readonly name: string }
  /** Lists the user's latest API requests. */
  | { readonly kind: 'apiRequests' }
  /** Requests the logs and votes of all etcd members. */
  | { readonly kind: 'raft' }
  | ComponentRequest
  /** Requests what controllers have done for an object. */
  | { readonly kind: 'controller'; readonly object: StepObject }
  /** Lists the user's own controllers. */
  | { readonly kind: 'scripts' }
  | LastKnownRequest
  /** Lists the objects and machines that the user has changed, as far back as causes are recorded. */
  | { readonly kind: 'userChanges' }
  /** Lists the objects that the user created, for an export. */
  | { readonly kind: 'userObjects' }
  /** Lists the commands that the page's terminals have run, and the user's objects without defaults. */
  | { readonly kind: 'recording' }
  /** Lists the files in the home directory on the user's computer. */
  | { readonly kind: 'files' }
  | { readonly kind: 'carryOver' }
  | ChartFilesRequest
  | HelmRequest
  | HistoryRequest
  /**
   * Requests Tab completions for the end of `line`, in the shell that was opened under the name
   * `shell`.
   */
  | { readonly kind: 'completion'; readonly shell: string; readonly line: string }
  /** Requests Tab completions in a container's most recently opened shell. */
  | {
      readonly kind: 'completion'
      /** The pod, as `namespace/name`. */
      readonly pod: string
      readonly container: string
      readonly line: string
    }

/** Lists a resource's objects without an API server. During an outage, they are from its start. */
export interface LastKnownRequest {
  readonly kind: 'lastKnown'
  readonly group: string
  readonly resource: string
}

export interface LastKnownList {
  readonly kind: 'lastKnown'
  readonly revision: number
  readonly items: readonly KubeObject[]
}

export interface MachineInspection {
  readonly kind: 'machine'
  readonly machine: string
  readonly processes: readonly ProcessInspection[]
  readonly disk: DiskInspection
  /** The images in the container runtime's store. */
  readonly images: readonly { readonly name: string; readonly bytes: number }[]
  readonly etcd?: EtcdInspection
  /** Undefined unless the machine's Node is Ready and a node lifecycle controller is active. */
  readonly heartbeatDeadline?: Deadline
}

export interface ProcessInspection {
  readonly name: string
  readonly state: 'running' | 'exited' | 'crashed'
  readonly startedAt?: number
  readonly restarts?: number
}

export interface DiskInspection {
  readonly files: number
  /** The number of writes that a power cut could still lose. */
  readonly unsynced: number
}

export interface EtcdInspection {
  /** The IDs of the member and its cluster, in hexadecimal. */
  readonly memberId: string
  readonly clusterId: string
  /** The size of the database file, and the part of it that holds data. */
  readonly dbBytes: number
  readonly dbBytesInUse: number
  readonly quotaBytes: number
  /** The cluster's active alarms, such as `NOSPACE`. */
  readonly alarms: readonly string[]
  /** The cluster's members, as this member knows them. */
  readonly members: readonly {
    readonly id: string
    readonly name: string
    /** The machine at the member's peer URL, or that URL's host if there is none. */
    readonly machine: string
    readonly peerUrls: readonly string[]
    readonly isLearner: boolean
    readonly isStarted: boolean
  }[]
  readonly term: number
  /** The machine that this member voted for in the current term, or '' if it hasn't voted. */
  readonly votedFor: string
  readonly role: 'leader' | 'follower' | 'candidate' | 'pre-candidate' | 'learner'
  readonly leader: string
  readonly commitIndex: number
  readonly appliedIndex: number
  readonly lastIndex: number
  readonly snapshotIndex: number
  readonly revision: number
  readonly compactRevision: number
  readonly keys: number
  /** The machines of the voting members. */
  readonly voters: readonly string[]
  /** The replication progress of each follower. Empty unless this member is the leader. */
  readonly progress: readonly {
    readonly machine: string
    readonly match: number
    readonly next: number
    readonly state: 'probe' | 'replicate' | 'snapshot'
    readonly recentlyActive: boolean
  }[]
}

/** Requests the latest actions of a component on a machine. */
export interface ComponentRequest {
  readonly kind: 'component'
  readonly machine: string
  /** The component's process, or `runtime` for any container runtime. */
  readonly component: string
  /** Whether to include the actions on objects in system namespaces. */
  readonly showSystem: boolean
}

export interface ComponentInspection {
  readonly kind: 'component'
  /** The component's latest actions, newest first. */
  readonly actions: readonly ComponentAction[]
}

export interface ComponentAction {
  readonly step: StepId
  readonly time: number
  readonly sentence: string
}

export interface ControllerInspection {
  readonly kind: 'controller'
  /** The machine of the active controller manager. Undefined if none is active. */
  readonly machine: string | undefined
  /** How long the Lease went without a renewal before it took over. Undefined unless that is recent. */
  readonly pauseMicros: number | undefined
  /** The actors that its `--controllers` flag switches off. */
  readonly disabled: readonly string[]
  /** The latest action of each controller, newest first. */
  readonly actions: readonly ControllerAction[]
}

export interface ControllerAction {
  /** The controller's name in the cause record: `replicaset-controller`. */
  readonly actor: string
  readonly machine: string
  readonly time: number
  /** `wanted 3 pods and saw 1`. Undefined if the controller recorded no decision. */
  readonly saw: string | undefined
  /** `created 2 pods` */
  readonly did: string
  /** What may follow `did`: `, which became Terminating`. */
  readonly effect?: string | undefined
  readonly isRefused: boolean
}

export interface UserChangesInspection {
  readonly kind: 'userChanges'
  /** The latest change is last. */
  readonly changes: readonly UserChange[]
}

/** The user's latest change to one object. A fault counts as a change to its Node or pod. */
export interface UserChange {
  readonly object: StepObject
  /** Where Explain starts for this change. */
  readonly anchor: StoryAnchor
}

export interface FilesInspection {
  readonly kind: 'files'
  readonly files: readonly {
    readonly name: string
    /** The file's content. Set only for a manifest or a Dockerfile that is small enough to edit. */
    readonly text?: string
  }[]
}

export interface CompletionInspection {
  readonly kind: 'completion'
  /** The offset in the line at which the word being completed starts. */
  readonly from: number
  /** The possible completions of the word. */
  readonly words: readonly string[]
}

export interface PodInspection {
  readonly kind: 'pod'
  /** The machine whose container runtime has the pod. Undefined if no machine has it. */
  readonly machine?: string
  readonly containers: readonly ContainerInspection[]
  /** The active scheduler's last decision about the pod. */
  readonly decision?: InspectedDecision
  /** True if the pod is known to have been created with a `nodeName`. */
  readonly isPreassigned?: boolean
}

export interface ContainerInspection {
  readonly name: string
  readonly probes: readonly ProbeInspection[]
  /** The time at which the kubelet will next try to restart the container. */
  readonly backOffUntil?: number
  /** The share of recent CFS periods in which its CPU limit throttled it. Undefined if none. */
  readonly throttledPercent?: number
  /**
   * Set if Kubarium doesn't simulate the container's image, so that its behavior is either
   * described by the user or guessed.
   */
  readonly source?: 'described' | 'guessed'
  /** The last log lines of its latest run. Undefined unless that run has ended with an error. */
  readonly lastOutput?: string
  /** The last log line of its latest run. Undefined if none has been written. */
  readonly lastLine?: string | undefined
  /** The image's instructions. Undefined before the first run, and if the image isn't simulated. */
  readonly image?:
    | {
        readonly entrypoint: readonly string[]
        readonly cmd: readonly string[]
        readonly stopSignal: string
      }
    | undefined
  /** Its use in millicores and bytes. Undefined unless it runs. */
  readonly usage?: { readonly cpu: number; readonly memory: number }
  /** Undefined unless the container really runs, whatever the API reports. */
  readonly contents?: {
    /** The ports that its programs listen on, such as `80` or `53/udp`. */
    readonly ports: readonly string[]
    /** Those of `ports` that accept connections only from the pod itself. */
    readonly loopbackPorts: readonly string[]
    /** Whether it runs a component of Kubernetes, whose ports aren't listed. */
    readonly isComponent: boolean
    /** The latest changes to its own files since its startup, newest first. */
    readonly changes: readonly { readonly path: string; readonly isDeleted: boolean }[]
    /** The newest entries of its volumes on the node's disks, by mount path. */
    readonly mounts: { readonly [path: string]: readonly string[] }
  }
}

export interface ServiceInspection {
  readonly kind: 'service'
  readonly nodeCount: number
  readonly staleCount: number
  /** The first nodes, stale ones first. */
  readonly nodes: readonly NodeRules[]
}

/** A node's copy of the rules of one Service. */
export interface NodeRules {
  readonly machine: string
  /** How the rules compare with the objects in etcd. `unknown` while no etcd member runs. */
  readonly state: 'current' | 'stale' | 'unknown' | 'off'
  readonly hasProxy: boolean
  /** The first addresses that the cluster IP leads to. Undefined if the node has no rule for it. */
  readonly targets?: readonly { readonly ip: string; readonly isStale: boolean }[]
  readonly targetCount: number
}

export interface ProbeInspection {
  readonly type: 'startup' | 'liveness' | 'readiness'
  /**
   * The probe's action, such as `HTTP GET :80/`, `TCP :5432`, `exec cat /tmp/ok` or `gRPC :9000`.
   */
  readonly check: string
  /** The time of the next probe. Undefined while a probe is in progress or none is scheduled. */
  readonly nextAt?: number
  readonly periodMicros: number
  /**
   * The number of consecutive probes with the result in `passing`. The kubelet compares it with
   * `threshold`.
   */
  readonly streak: number
  readonly passing: boolean
  readonly threshold: number
  /** Its results in all runs of the container. Undefined before the first. */
  readonly history?: {
    readonly count: number
    /** A bit for each of the latest 32 results, set for a success. The lowest is the newest. */
    readonly successBits: number
    /** The message of the latest failure. Undefined if there was none. */
    readonly lastFailure: string | undefined
  }
}

export interface InspectedDecision {
  /** The type of NodeResourcesFit's `scoringStrategy`. Undefined if none is configured. */
  readonly scoringStrategy?: string
  /** The machine of the scheduler that decided. */
  readonly machine?: string
  readonly at: number
  readonly node?: string
  /** The message of the FailedScheduling event, if no node fits. */
  readonly message?: string
  readonly nodes: number
  readonly evaluated: number
  readonly feasible: number
  /** How many nodes each filter plugin rejected, in the order the plugins ran. */
  readonly rejectedBy: { readonly [plugin: string]: number }
  readonly rejected: readonly {
    readonly node: string
    readonly plugin: string
    readonly reasons: readonly string[]
  }[]
  /** The nodes' scores, highest first. `points` has each plugin's weighted score. */
  readonly scores: readonly {
    readonly node: string
    readonly total: number
    readonly points: { readonly [plugin: string]: number }
  }[]
  /** The preemption that makes, or has made, room for the pod. */
  readonly preemption?: { readonly node: string; readonly victims: readonly string[] }
}

export interface AutoscalerInspection extends AutoscalerReport {
  readonly kind: 'autoscaler'
}

export type Inspection =
  | LinesInspection
  | GapsInspection
  | SupportInspection
  | ApiRequestsInspection
  | AutoscalerInspection
  | CompletionInspection
  | ComponentInspection
  | ConfigurationInspection
  | ControllerInspection
  | FilesInspection
  | CarryOver
  | ChartInspection
  | HistoryInspection
  | ImageInspection
  | IncidentsInspection
  | LastKnownList
  | ScriptsInspection
  | MachineInspection
  | PodInspection
  | ServiceInspection
  | RaftInspection
  | UserChangesInspection
  | UserObjectsInspection
  | {
      readonly kind: 'recording'
      readonly commands: readonly TerminalCommand[]
      readonly manifests: readonly KubeObject[]
    }

export interface TerminalCommand {
  /** The whole command, after history expansion. */
  readonly line: string
  readonly at: number
  /** The lines that it read from the terminal. */
  readonly input: string
  readonly readsKeys?: true
  readonly interruptedAt?: number
  /** What the page's editor last returned to it. `text` is undefined if the user discarded it. */
  readonly edit?: { readonly text: string | undefined }
}

/** Selects optional details for the lab to send. All are off unless a client enables them. */
export interface Observation {
  /** Includes `MachineState.pods` in the lab's state. */
  readonly pods?: boolean
  /**
   * Publishes the network messages between machines to the `subscribeMessages` listeners, while the
   * clock runs at 0.1 times real time or slower.
   */
  readonly messages?: boolean
}

export type MessageKind = 'raft' | 'etcd' | 'api' | 'watch' | 'probe' | 'traffic' | 'other'

/** One message in flight between two machines. */
export interface LinkMessage {
  readonly id: number
  readonly kind: MessageKind
  /** A label for the user, such as `MsgApp` or `PUT /api/v1/…/pods/web-1/status`. */
  readonly label: string
  readonly from: string
  readonly to: string
  readonly sentAt: number
  readonly arrivesAt: number
  /** Whether the message will be lost instead of delivered. */
  readonly lost: boolean
}

/** The first inputs of a new run, which give it this run's home directory and images. */
export interface CarryOver {
  readonly kind: 'carryOver'
  readonly commands: readonly LabCommand[]
}

export type CompletionRequest = Extract<InspectRequest, { readonly shell: string }>

/** The requests that the cluster answers at once from its own state. */
export type StateRequest = Exclude<
  InspectRequest,
  | CompletionRequest
  | ComponentRequest
  | LastKnownRequest
  | HelmRequest
  | HistoryRequest
  | { kind: 'controller' | 'support' }
>
