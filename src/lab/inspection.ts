/** What the lab can look into beyond the state that it sends by itself. Times: virtual microseconds. */
export type InspectRequest =
  | { readonly kind: 'machine'; readonly machine: string }
  | { readonly kind: 'pod'; readonly namespace: string; readonly name: string }
  /** The home folder of the user's own computer. */
  | { readonly kind: 'files' }
  /** What Tab offers at the end of a line, in a shell that named itself when it was opened. */
  | { readonly kind: 'completion'; readonly shell: string; readonly line: string }
  /** The same in the latest shell of a container. */
  | {
      readonly kind: 'completion'
      /** `namespace/name`. */
      readonly pod: string
      readonly container: string
      readonly line: string
    }

export interface MachineInspection {
  readonly kind: 'machine'
  readonly machine: string
  readonly processes: readonly ProcessInspection[]
  readonly disk: DiskInspection
  /** Images in the container runtime's store. */
  readonly images: readonly { readonly name: string; readonly bytes: number }[]
  readonly etcd?: EtcdInspection
}

export interface ProcessInspection {
  readonly name: string
  readonly state: 'running' | 'exited' | 'crashed'
  readonly startedAt?: number
  readonly restarts?: number
}

export interface DiskInspection {
  readonly files: number
  /** Records that were written and are not yet safe from a power failure. */
  readonly unsynced: number
}

export interface EtcdInspection {
  readonly term: number
  /** Machine that got this member's vote in this term; '' for none. */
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
  /** Machines that vote. */
  readonly voters: readonly string[]
  /** The log's tail, oldest first. */
  readonly log: readonly { readonly index: number; readonly term: number; readonly kind: string }[]
  /** What a leader knows of its followers. */
  readonly progress: readonly {
    readonly machine: string
    readonly match: number
    readonly next: number
    readonly state: 'probe' | 'replicate' | 'snapshot'
    readonly recentlyActive: boolean
  }[]
}

export interface FilesInspection {
  readonly kind: 'files'
  readonly files: readonly {
    readonly name: string
    /** Of a manifest or a Dockerfile that is not too long to edit. */
    readonly text?: string
  }[]
}

export interface CompletionInspection {
  readonly kind: 'completion'
  /** Where the word begins that is completed. */
  readonly from: number
  /** All that it may become. */
  readonly words: readonly string[]
}

export interface PodInspection {
  readonly kind: 'pod'
  /** Machine whose runtime has it; absent when none has. */
  readonly machine?: string
  readonly containers: readonly ContainerInspection[]
  /** The active scheduler's last decision about it. */
  readonly decision?: SchedulingDecision
}

export interface ContainerInspection {
  readonly name: string
  readonly probes: readonly ProbeInspection[]
  /** When the kubelet tries to start it again. */
  readonly backOffUntil?: number
  /** Its program isn't known here: the user described what it does, or it is guessed. */
  readonly source?: 'described' | 'guessed'
}

export interface ProbeInspection {
  readonly type: 'startup' | 'liveness' | 'readiness'
  /** `HTTP GET :80/`, `TCP :5432`, `exec cat /tmp/ok`, `gRPC :9000`. */
  readonly check: string
  /** Absent while one is on its way. */
  readonly nextAt?: number
  readonly periodMicros: number
  /** Results in a row, and which: what the threshold counts. */
  readonly streak: number
  readonly passing: boolean
  readonly threshold: number
}

export interface SchedulingDecision {
  readonly at: number
  readonly node?: string
  /** FailedScheduling's text. */
  readonly message?: string
  readonly nodes: number
  readonly evaluated: number
  readonly feasible: number
  /** By plugin, in the order asked: how many nodes each took out. */
  readonly rejectedBy: { readonly [plugin: string]: number }
  readonly rejected: readonly {
    readonly node: string
    readonly plugin: string
    readonly reasons: readonly string[]
  }[]
  /** Best first; `points` by plugin, weighted. */
  readonly scores: readonly {
    readonly node: string
    readonly total: number
    readonly points: { readonly [plugin: string]: number }
  }[]
  readonly preemption?: { readonly node: string; readonly victims: readonly string[] }
}

export type Inspection = CompletionInspection | FilesInspection | MachineInspection | PodInspection

/** What of the finer truth the lab is asked to send: nothing unless somebody looks. */
export interface Observation {
  /** `MachineState.pods`. */
  readonly pods?: boolean
  /** Messages on the wires, sent to `subscribeMessages` while the speed is at most 1/10. */
  readonly messages?: boolean
}

export type MessageKind = 'raft' | 'etcd' | 'api' | 'watch' | 'probe' | 'traffic' | 'other'

/** One message on its way between two machines. */
export interface WireMessage {
  readonly id: number
  readonly kind: MessageKind
  /** What it is, for people: `MsgApp`, `PUT /api/v1/…/pods/web-1/status`. */
  readonly label: string
  readonly from: string
  readonly to: string
  readonly sentAt: number
  readonly arrivesAt: number
  /** The wire will lose it. */
  readonly lost: boolean
}
