// The history of a run, which the timeline draws. All times are virtual microseconds.

export type HistoryRequest =
  | { readonly kind: 'incidents' }
  /** `workload` is such as `Deployment default/web`. */
  | { readonly kind: 'history'; readonly workload?: string | undefined }

/** A part of an action of the user, up to its result, or a time in which a workload was overloaded. */
export interface Phase {
  /** A few words: `unnoticed`, `waiting for worker-2`. */
  readonly label: string
  /** Whether the label ends with what the app waits for. */
  readonly isWait?: boolean
  readonly tone: 'bad' | 'warn' | 'busy'
  readonly from: number
  /** Undefined while the phase lasts. */
  readonly to?: number | undefined
  /** The id of the overloaded workload. Undefined in an action's phase. */
  readonly workload?: string
}

/** A time in which at least one of the user's workloads had no pod that served. */
export type Outage = Pick<Phase, 'from' | 'to'>

export interface IncidentsInspection {
  readonly kind: 'incidents'
  /** The latest phases, oldest first. Those of overloads can overlap others. */
  readonly phases: readonly Phase[]
  /** The latest outages, oldest first. */
  readonly outages: readonly Outage[]
}

/** The visits of all traffic streams that began in one bucket of time, and have ended. */
export interface VisitBucket {
  readonly at: number
  readonly succeeded: number
  readonly failed: number
  /** The sum of their durations. */
  readonly totalMicros: number
}

export interface WorkloadSample {
  readonly at: number
  readonly ready: number
  readonly wanted: number
  /** The usage of all its pods. Undefined in a cluster with too many pods to measure. */
  readonly cpuMillis?: number
  readonly memoryBytes?: number
  /** The requests that wait for CPU time in them. */
  readonly waitingCount?: number
}

export interface HistoryInspection {
  readonly kind: 'history'
  /** The length of a bucket. It doubles as the run grows. */
  readonly bucketMicros: number
  /** Oldest first, without the empty buckets. */
  readonly visits: readonly VisitBucket[]
  /** The requested workload's, oldest first. Each holds until the next. */
  readonly samples: readonly WorkloadSample[]
}
