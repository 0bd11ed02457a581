// What Kubernetes did to the user's pods, and why. `explain/effects` finds and words it.
import type { StepObject } from '../../sim/causes'

/** The reasons of each type of effect. A comment describes the reason's `detail`, if it has one. */
export interface Reasons {
  added: 'created' | 'count' | 'template' | 'node' | 'schedule' | 'replacement'
  ended:
    | 'deleted'
    /** Through the Eviction API, as in a drain. */
    | 'evicted'
    | 'count'
    | 'template'
    /** A DaemonSet's node is no longer eligible. */
    | 'node'
    /** Its Job has finished, or was suspended. */
    | 'jobStopped'
    /** `missing` if no deletion of the owner led to it, as for a copy from another namespace. */
    | 'ownerGone'
    | 'namespaceGone'
    /** The taint. */
    | 'taint'
    | 'tolerationOver'
    /** The preemptor's workload. Empty if it is unknown. */
    | 'preempted'
    /** What the node was low on. */
    | 'pressure'
    | 'storageLimit'
    /** How long the Node was NotReady. */
    | 'nodeLost'
    | 'nodeGone'
    | 'shutdown'
    | 'succeeded'
    /** The pod's `status.reason`, or its container's reason or exit code. */
    | 'failed'
  restarted: /** The exit code. */
    | 'exit'
    /** The probe's name. */
    | 'probe'
    /** Whose memory had run out: `limit`, `pod` or `node`. Empty if it is unknown. */
    | 'memory'
    | 'podChanged'
    | 'reboot'
  /** An init container that held up its pod has succeeded. The detail is its name. */
  initialized: 'finished'
  /** For `labels`, those that the pod has lost. */
  released: 'labels' | 'orphaned'
  adopted: 'labels'
  /** A Pending pod got a node. The detail is the node, the gate, the claim or the workload that changed. */
  placed:
    | 'nodeAdded'
    | 'uncordoned'
    | 'untainted'
    | 'labelled'
    | 'podEnded'
    | 'podChanged'
    | 'ungated'
    | 'claimChanged'
    | 'other'
  /** A pod became a ready endpoint, or stopped being one. The detail is the Service's key. */
  joined: RouteReason
  left: RouteReason
}

type RouteReason = 'service' | 'selector' | 'labels' | 'readiness' | 'ended'

export type EffectType = keyof Reasons

/** What happened, and why. */
export type Happening<Type extends EffectType = EffectType> = {
  [T in Type]: { readonly type: T; readonly reason: Reasons[T]; readonly detail: string }
}[Type]

/** The same happening for one or more pods. */
export type Effect<Type extends EffectType = EffectType> = Happening<Type> & {
  /** How often it happened. */
  readonly count: number
  /** The names of the first pods. */
  readonly pods: readonly string[]
  /** The objects that the user wrote, such as Deployments. A bare pod is its own workload. */
  readonly workloads: readonly StepObject[]
  /** The kind of the pods' controllers. Empty if they have none, or different kinds. */
  readonly controller: string
  readonly nodes: readonly string[]
}
