// What works in a cluster at one instant, what doesn't, and why. `explain/diagnosis` computes it.

import type { TimerSetting } from '../../api/deadline'
import type { StepObject } from '../../sim/causes'
import { type Micros, seconds } from '../../sim/time'
import type { Cause } from './causes'

/**
 * - `ok`: it does what it was asked to.
 * - `waiting`: it doesn't yet, and Kubernetes is on its way.
 * - `stuck`: nothing that Kubernetes will do removes the cause.
 * - `unknown`: the facts are missing.
 */
export type State = 'ok' | 'waiting' | 'stuck' | 'unknown'

export type FieldPath = readonly (string | number)[]

/** Where a cause begins. An object is the one that the user wrote, and not its pod. */
export type Source =
  | { readonly type: 'machine'; readonly machine: string }
  | { readonly type: 'link'; readonly from: string; readonly to: string }
  /** `field` exists in the object: for a missing field, it is the parent. */
  | { readonly type: 'object'; readonly object: StepObject; readonly field: FieldPath }

export type WaitType =
  /** The rest of an Apply. */
  | 'apply'
  /** A machine or one of its components that is starting. */
  | 'boot'
  | 'shutdown'
  | 'quorum'
  | 'election'
  | 'leaseExpiry'
  | 'nodeNotReady'
  /** A kubelet has yet to report that its container runtime is down. */
  | 'runtimeDown'
  | 'nodeTaint'
  | 'podEviction'
  | 'pressureEnd'
  /** The next action of a controller, or a status that has yet to be reported. */
  | 'controller'
  | 'scheduler'
  | 'volume'
  | 'detach'
  | 'pull'
  /** A container that has yet to start, to finish its work as an init container, or to listen. */
  | 'start'
  | 'probeDelay'
  | 'backOff'
  | 'gracePeriod'
  | 'rescale'
  | 'schedule'

export interface Wait {
  readonly type: WaitType
  /** When this wait ends, unless the user acts. Another may follow. Undefined if that is unknown. */
  readonly until?: Micros | undefined
  /** Undefined unless the component that waits has described its timer. */
  readonly timer?: TimerSetting
}

/** A workload's pods. Those that have finished, or that are only stopping, don't count. */
export interface Counts {
  readonly wanted: number
  /** The pods that are Ready in the API, and that really run. */
  readonly ready: number
  /** The pods that aren't ready and aren't lost, whether or not they will ever start. */
  readonly starting: number
  /** How many of those have a container in a crash loop. Undefined if none has. */
  readonly crashing?: number | undefined
  /** The pods on machines that are off, cut off or NotReady, until they are evicted. */
  readonly lost: number
  /** The number of pods that are Ready in the API. Undefined if that is the same as `ready`. */
  readonly reportedReady?: number | undefined
  /** How many of the ready pods have an earlier template. Undefined unless an update is open. */
  readonly old?: number | undefined
}

export interface OddValue {
  /** Such as `the name of Secret logn`, or `shpo in Pod web`. */
  readonly place: string
  /** The value of the other fields, of which there are `count`. */
  readonly expected: string
  readonly count: number
}

/** A state with its reason. */
export interface Verdict {
  readonly state: State
  /** For `ok`, it is undefined or only a remark, such as a load balancer without an address. */
  readonly cause?: Cause | undefined
  /** Undefined if the cause isn't known, or is only a normal step. */
  readonly source?: Source | undefined
  /** Undefined unless the state is `waiting`. */
  readonly wait?: Wait | undefined
  /** True for a Service or a route of which some requests still succeed. */
  readonly isPartial?: true | undefined
  /** True if the cause rests on a guess about a stand-in. */
  readonly isGuess?: true | undefined
  /** The source's value, if it differs from that of several other fields which must agree with it. */
  readonly oddValue?: OddValue
  /** Kubernetes' own message, verbatim. Undefined if it has none. */
  readonly message?: string | undefined
  /** A pod that shows the cause, as `namespace/name`. Undefined if the cause isn't a pod's. */
  readonly pod?: string | undefined
  /** The id of the entry that the cause is inherited from. Undefined if it begins in this one. */
  readonly via?: string | undefined
}

export type EntryType =
  | 'control-plane'
  | 'dns'
  | 'machine'
  /** A Deployment, StatefulSet, DaemonSet, Job, CronJob, or a ReplicaSet or pod without a controller. */
  | 'workload'
  | 'service'
  /** An Ingress, or a route of the Gateway API. */
  | 'route'
  | 'claim'
  | 'autoscaler'
  /** Exists only while the browser's loads fail for it. It is outside the cluster, and holds up no action. */
  | 'port-forward'

export interface Entry extends Verdict {
  /** `control-plane`, `dns`, `machine/worker-1`, or the result of `objectId`. */
  readonly id: string
  readonly type: EntryType
  /** Undefined for the control plane, DNS, machines and a port-forward. */
  readonly object?: StepObject | undefined
  /** Undefined unless the entry is a workload's. */
  readonly counts?: Counts | undefined
  /** Beside `cause`: the mistakes in a workload's manifest, or a missing address. Undefined if none. */
  readonly warnings?: readonly Verdict[]
  /** The image for which a workload runs a stand-in. Undefined if its programs are known. */
  readonly standIn?: string
  /** What a workload's succeeded pod didn't really run, such as `pg_dump`. */
  readonly skippedWork?: string
}

/** The control plane comes first, then DNS, the machines, and the user's objects. */
export interface Diagnosis {
  readonly entries: readonly Entry[]
}

/** Returns `deployment/web`, or `deployment/shop/web` outside the namespace `default`. */
export function objectId({ kind, namespace, name }: StepObject): string {
  const prefix = namespace === '' || namespace === 'default' ? '' : `${namespace}/`
  return `${kind.toLowerCase()}/${prefix}${name}`
}

export const machineId = (machine: string): string => `machine/${machine}`

/** The entries by id. Keyed weakly by the diagnosis, because every card looks itself up. */
const entriesCache = new WeakMap<Diagnosis, ReadonlyMap<string, Entry>>()

/** Undefined if there is no such entry. */
export function entryOf(diagnosis: Diagnosis | undefined, id: string): Entry | undefined {
  if (!diagnosis) return undefined
  const entries = entriesCache.get(diagnosis) ?? new Map(diagnosis.entries.map((e) => [e.id, e]))
  entriesCache.set(diagnosis, entries)
  return entries.get(id)
}

/** Whether the deadlines of some verdicts are too far apart for one countdown. */
export function areStaggered(verdicts: readonly Verdict[]): boolean {
  const ends = verdicts.flatMap(({ wait }) => wait?.until ?? [])
  return Math.max(...ends) - Math.min(...ends) > seconds(2)
}
