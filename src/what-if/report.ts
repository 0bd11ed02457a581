// The report of What if?, as plain data.
import type { KubeObject } from '../api/object'
import type { LabCommand } from '../lab/commands/commands'
import type { RunHistory } from '../lab/runs/run'
import { isSystemNamespace } from '../lab/spec/system-namespaces'
import type { TrafficState } from '../lab/state'

export const experimentKinds = [
  'power-off',
  'zone',
  'drain',
  'delete-pod',
  'rollout',
  'leader',
  'quorum',
] as const
export type ExperimentKind = (typeof experimentKinds)[number]

export const visitsPerSecond = 2
export const experimentSecondsMax = 600
/** A period with failed visits ends after this long without one. */
export const recoverySeconds = 15
/** The time that each of `Outcome.failedShares` covers. */
export const barSeconds = 15

/** What each visitor requests. */
export type Visit = Pick<TrafficState, 'from' | 'url' | 'otherUrls'>

/** `NAMESPACE/KIND/NAME`. */
export type WorkloadId = string

/** A controller with its pods, or a pod without a controller, before any fault. */
export interface Workload {
  readonly id: WorkloadId
  readonly kind: string
  readonly namespace: string
  readonly name: string
  readonly object: KubeObject | undefined
  readonly pods: readonly { readonly name: string; readonly node: string }[]
  /** Whether visits wait for it, call it without waiting, or never reach it. */
  readonly use: 'required' | 'optional' | 'unused'
  /** The guessed call through which visits reach it, as a sentence. Undefined if there is another way. */
  readonly guess: string | undefined
  /** The ports on which it has received visits. */
  readonly ports: readonly number[]
  readonly hasAutoscaler: boolean
  readonly hasBudget: boolean
}

export interface Experiment {
  /** Begins with the kind: `power-off/worker-1`. */
  readonly id: string
  readonly kind: ExperimentKind
  /** A clause that follows "What if": `worker-1 loses power`. */
  readonly title: string
  /** The same as a noun: `the loss of worker-1`. */
  readonly event: string
  /** The fault. None of these commands runs the clock. */
  readonly commands: readonly LabCommand[]
  /** The workloads in use that lose a pod. */
  readonly workloads: readonly WorkloadId[]
}

/**
 * How visits failed at a workload. `no pod`: none of its pods served. `dead pod`: a request went to a pod
 * on a machine without power. `starting` and `stopping`: it went to a pod that didn't listen.
 */
export type Symptom = 'no pod' | 'dead pod' | 'starting' | 'stopping'

export interface Culprit {
  readonly workload: WorkloadId
  readonly symptom: Symptom
}

export interface Outcome {
  readonly sent: number
  readonly failed: number
  /** The total length of the periods with failed visits. */
  readonly outageSeconds: number
  /** Whether visits succeeded at the end. */
  readonly recovered: boolean
  /** False if a drain or a rollout was blocked or refused. */
  readonly finished: boolean
  /** The databases whose pod came back with an empty data directory. */
  readonly lostData: readonly WorkloadId[]
  /** Why that happened, in sentences. May be empty if the app survived. */
  readonly cause: string
  /** The guesses that the outcome rests on, each as a sentence. */
  readonly guesses: readonly string[]
  readonly culprits: readonly Culprit[]
  /** The workloads with a pod whose eviction a disruption budget refused to the end. */
  readonly protectedWorkloads: readonly WorkloadId[]
  /** The share of failed visits in each period of `barSeconds`, from the fault to the end. */
  readonly failedShares: readonly number[]
  /** The virtual time at which the experiment ended, and the run's trace hash then. */
  readonly end: { readonly time: number; readonly traceHash: string }
}

export type ChangeKind =
  | 'replicas'
  | 'spread'
  | 'zone spread'
  | 'probe'
  | 'pre-stop'
  | 'budget'
  | 'toleration'
  | 'volume'

/** A change of one workload's manifest. */
export interface Change {
  readonly workload: WorkloadId
  readonly kind: ChangeKind
  /** The new number of replicas, or the port of a probe. */
  readonly value?: number
}

/** Changes that improved a row when its experiment was repeated with them. */
export interface Fix {
  readonly changes: readonly Change[]
  readonly after: Outcome
  /** The other experiments that the changes made worse. */
  readonly worse: readonly {
    readonly title: string
    readonly before: Outcome
    readonly after: Outcome
  }[]
}

export interface Row {
  readonly experiment: Experiment
  /** Undefined until the experiment has ended, and if it has an `error`. */
  readonly outcome?: Outcome | undefined
  /** Why the experiment has no outcome. */
  readonly error?: string | undefined
  readonly fix?: Fix | undefined
}

export interface Report {
  readonly phase: 'experiments' | 'fixes' | 'done'
  readonly visit: Visit
  /** The run up to the instant before each fault. */
  readonly start: RunHistory
  readonly workloads: readonly Workload[]
  /** The worst first, and those that still run last. */
  readonly rows: readonly Row[]
  /** What wasn't tested, and what is unknown, in sentences. */
  readonly notes: readonly string[]
}

export const nameOf = (id: WorkloadId): string => id.slice(id.lastIndexOf('/') + 1)

/** Whether a workload is the user's, and no visit reaches it. */
export const isUntested = ({ use, namespace }: Workload): boolean =>
  use === 'unused' && !isSystemNamespace(namespace)

export function survives({ failed, finished, lostData }: Outcome): boolean {
  return failed === 0 && finished && lostData.length === 0
}

/** Returns a negative number if `a` is worse than `b`. */
export function compareOutcomes(a: Outcome, b: Outcome): number {
  return (
    Number(a.recovered) - Number(b.recovered) ||
    Math.sign(b.lostData.length) - Math.sign(a.lostData.length) ||
    b.failed - a.failed ||
    Number(a.finished) - Number(b.finished)
  )
}

export function sortRows(rows: readonly Row[]): readonly Row[] {
  const groupOf = ({ outcome, error }: Row) =>
    outcome ? (survives(outcome) ? 2 : 0) : error === undefined ? 3 : 1
  return rows.toSorted(
    (a, b) =>
      groupOf(a) - groupOf(b) ||
      (a.outcome && b.outcome ? compareOutcomes(a.outcome, b.outcome) : 0),
  )
}
