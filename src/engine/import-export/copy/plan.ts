// A copy of a real cluster, as plain data: what `planCopy` returns and `applyCopy` carries out.
import type { KubeObject } from '../../api/object'
import type { ApiRequest } from '../../client/request'
import type { LabCommand } from '../../lab/commands/commands'
import type { ClusterSpec } from '../../lab/spec/spec'

/** A list that the caller tried to read from the real cluster, and couldn't. */
export interface UnreadResource {
  /** The plural name, such as `secrets`. */
  readonly resource: string
  readonly namespace?: string | undefined
  readonly reason: string
}

export interface CopyOptions {
  /** The namespaces to copy. Undefined for all that aren't system namespaces. */
  readonly namespaces?: readonly string[] | undefined
  readonly unread?: readonly UnreadResource[] | undefined
  /** The spec fields that no real cluster determines. They default to those of `defaultSpec`. */
  readonly base?: Partial<Pick<ClusterSpec, 'seed' | 'epochMs'>> | undefined
}

/** One statement of the report, with the objects that it applies to. */
export interface CopyNote {
  /** One or two sentences for the user. */
  readonly text: string
  /** Labels such as `Deployment shop/web`. Empty if the note applies to the whole copy. */
  readonly subjects: readonly string[]
}

export interface CopyReport {
  readonly namespaces: readonly string[]
  /** The number of objects of each kind that are copied, Nodes first. */
  readonly copied: readonly { readonly kind: string; readonly count: number }[]
  /** What the copy assumes, or has changed so that it runs in the simulator. */
  readonly guessed: readonly CopyNote[]
  readonly leftOut: readonly CopyNote[]
}

/** The replicas of a workload in the real cluster. A pod without a controller is one, too. */
export interface WorkloadReplicas {
  readonly kind: string
  readonly namespace: string
  readonly name: string
  readonly desired: number
  /** Undefined if the source has no status, like a hand-written manifest. */
  readonly ready: number | undefined
}

/** An object to create, and the path of its collection. */
export interface Creation {
  readonly path: string
  readonly object: KubeObject
}

/** One step of a copy. The requests of a step don't depend on each other. */
export type CopyStep =
  | { readonly type: 'commands'; readonly commands: readonly LabCommand[] }
  | { readonly type: 'create'; readonly creations: readonly Creation[] }
  | { readonly type: 'requests'; readonly requests: readonly ApiRequest[] }
  /** Runs the clock until the ready replicas match, or haven't changed for `stallTimeoutSeconds`. */
  | { readonly type: 'await'; readonly stallTimeoutSeconds: number }

export interface CopyPlan {
  /** The cluster to boot before `applyCopy` is called. */
  readonly spec: ClusterSpec
  readonly steps: readonly CopyStep[]
  readonly workloads: readonly WorkloadReplicas[]
  readonly report: CopyReport
}

export interface CopyProgress {
  /** `creating` counts requests, and `starting` the workloads whose ready replicas match. */
  readonly phase: 'creating' | 'starting'
  readonly done: number
  readonly total: number
}

export interface ReplicaComparison extends WorkloadReplicas {
  readonly readyInCopy: number
  /** Whether `readyInCopy` equals `ready`, or `desired` if the source has no status. */
  readonly isSame: boolean
  /** Whether the copy lacks the workload, because its API server refused it. */
  readonly isMissing?: boolean
}

export interface CopyResult {
  /** The plan's report, corrected for what the simulator's API server refused or dropped. */
  readonly report: CopyReport
  /** Every workload, those that differ first. */
  readonly replicas: readonly ReplicaComparison[]
}
