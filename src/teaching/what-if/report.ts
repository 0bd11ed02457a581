// The report of What if?, as plain data.
import type { KubeObject } from '#engine/api/object'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { RunHistory } from '#engine/lab/runs/run'
import type { TrafficState } from '#engine/lab/state'
import type { DataLoss, DataStore } from './databases'

export const experimentKinds = [
  'power-off',
  'zone',
  'drain',
  'upgrade',
  'delete-pod',
  'rollout',
  'bad-image',
  'leader',
  'quorum',
] as const
export type ExperimentKind = (typeof experimentKinds)[number]

export const visitsPerSecond = 2
export const experimentSecondsMax = 600
/** A period with failed visits ends after this long without one. */
export const recoverySeconds = 15
/** The time that each of `Outcome.bars` covers. */
export const barSeconds = 5

/** What each visitor requests. */
export type VisitTarget = Pick<TrafficState, 'from' | 'url' | 'otherUrls'>

/** `NAMESPACE/KIND/NAME`. */
export type WorkloadId = string

/** An object as its user applies it. */
export interface ReportManifest {
  readonly object: KubeObject
  /** The field manager of a server-side apply, such as `helm`. Undefined for a client-side one. */
  readonly manager: string | undefined
}

/** A controller of the app with its ready pods, or a pod without a controller, before any fault. */
export interface TestedWorkload {
  readonly id: WorkloadId
  readonly kind: string
  readonly namespace: string
  readonly name: string
  readonly object: KubeObject | undefined
  /** Undefined if a controller or an operator wrote it. */
  readonly manifest: ReportManifest | undefined
  readonly autoscaler: ReportManifest | undefined
  readonly pods: readonly { readonly name: string; readonly node: string }[]
  /** Whether visits wait for it, call it without waiting, or never reach it. */
  readonly use: 'required' | 'optional' | 'unused'
  /** Whether it is monitoring or an admin tool, or only gets optional calls. */
  readonly isMinor: boolean
  readonly isStandIn: boolean
  /** The guessed call through which visits reach it, as a sentence. Undefined if there is another way. */
  readonly guess: string | undefined
  /** Its Services that are up, as `namespace/name`. */
  readonly services: readonly string[]
  /** The ports on which it has received visits, then the TCP target ports of its Services. */
  readonly ports: readonly number[]
  readonly hasBudget: boolean
}

export interface Untested {
  readonly id: WorkloadId
  /** A predicate: `runs no pod`. Empty if its kind is never tested. */
  readonly reason: string
}

export interface Experiment {
  /** Begins with the kind: `power-off/worker-1`. */
  readonly id: string
  readonly kind: ExperimentKind
  /** The label of its row in the grid: a workload, a machine or a zone. */
  readonly subject: string
  /** A clause that follows "What if": `worker-1 loses power`. */
  readonly title: string
  /** The fault. None of these commands runs the clock. */
  readonly commands: readonly LabCommand[]
  /** The machines that lose power, or are drained. */
  readonly machines: readonly string[]
  /** The workloads that lose a pod. */
  readonly workloads: readonly WorkloadId[]
  /** Set for a zone whose loss only repeats that of its one worker. */
  readonly isRepeat?: boolean
  /** Set if the control plane stops, so that nothing heals. */
  readonly losesQuorum?: boolean
  /** Set if it takes away the only node that runs pods, which no app survives. */
  readonly losesOnlyNode?: boolean
  /** Where the scheduler is steered to put the new pod. Undefined if it isn't steered. */
  readonly placement?: 'another worker' | 'the same worker'
  /** The same experiment with the other placement. Undefined unless that can do harm too. */
  readonly alternative?: Experiment
}

/** The property of a workload that let a fault do harm. */
export type Flaw =
  | 'lost data'
  | 'guessed loss'
  | 'shared directory'
  | 'no controller'
  | 'one pod'
  | 'one node'
  | 'one zone'
  | 'no budget'
  | 'no probe'
  | 'early probe'
  | 'early stop'
  | 'stops first'
  | 'strict budget'
  | 'stuck rollout'
  | 'unready endpoints'
  | 'no recovery'
  | 'dependent'
  | 'other'

/** The harm that one experiment did because of one flaw. */
export interface Finding {
  readonly workload: WorkloadId
  readonly flaw: Flaw
  /**
   * `down`: nothing served. `errors`: some visits failed. `closed`: a ready pod didn't listen.
   * `blocked`: the command didn't finish.
   */
  readonly harm: 'data' | 'down' | 'errors' | 'closed' | 'blocked'
  readonly seconds: number
  /** Whether the workload was still down, or visits still failed, at the end. */
  readonly isLasting?: boolean
  /** In sentences. */
  readonly cause: string
  readonly loss?: DataLoss
}

export interface VisitOutcome {
  readonly sent: number
  readonly failed: number
  /** The visits that succeeded, but only after `slowVisitSeconds`. */
  readonly slow: number
  /** The total length of the periods with failed visits. */
  readonly outageSeconds: number
  /** The seconds for which each Service failed its check, by `namespace/name`. */
  readonly servicesDown: { readonly [service: string]: number }
  /** The seconds for which a pod without power stayed in a Service of each workload. */
  readonly deadEndpoints: { readonly [workload: WorkloadId]: number }
  /** Whether visits succeeded at the end, and all but the minor workloads were up. */
  readonly recovered: boolean
  /** False if a drain or a rollout was blocked or refused. */
  readonly finished: boolean
  /** The workloads whose record was gone afterwards. */
  readonly lostData: readonly WorkloadId[]
  /** The workloads whose record couldn't be read afterwards. */
  readonly unreadData: readonly WorkloadId[]
  readonly findings: readonly Finding[]
  /** The harm that any app on this cluster would have had, each as a sentence. */
  readonly common: readonly string[]
  /** Why all that happened, in sentences. May be empty if nothing did. */
  readonly cause: string
  /** The guesses that the outcome rests on, each as a sentence. */
  readonly guesses: readonly string[]
  /** The shares of failed and of slow visits in each `barSeconds`, from the fault to the end. */
  readonly bars: readonly { readonly failed: number; readonly slow: number }[]
}

export type ChangeKind =
  | 'replicas'
  | 'min replicas'
  | 'spread'
  | 'zone spread'
  | 'probe'
  | 'pre-stop'
  | 'budget'
  | 'toleration'
  | 'volume'
  | 'recreate'
  | 'no surge'
  | 'surge'

/** A change of the manifest of one workload, or of its autoscaler. */
export interface ManifestChange {
  readonly workload: WorkloadId
  readonly kind: ChangeKind
  /** The new number of replicas, or the port on which the workload serves. */
  readonly value?: number
}

export interface ReportRow {
  readonly experiment: Experiment
  /** Undefined until the experiment has ended, and if it has an `error`. */
  readonly outcome?: VisitOutcome | undefined
  /** Why the experiment has no outcome. */
  readonly error?: string | undefined
  /** The placement with the milder outcome. Undefined if only one was tried. */
  readonly milder?: TrialMeasurement
}

export interface TrialMeasurement {
  readonly experiment: Experiment
  readonly outcome: VisitOutcome
}

/** A finding, with the experiment that made it. */
export type FindingEvidence = Finding & TrialMeasurement

/** Changes that helped when a weak spot's worst failure was repeated with them. */
export interface Fix {
  readonly changes: readonly ManifestChange[]
  readonly after: TrialMeasurement
  /** The other failures of the workload that got worse, with all fixes in place. */
  readonly worse: readonly FindingEvidence[]
}

/** The related flaws of one workload. */
export interface WeakSpot {
  /** The same in every report. */
  readonly key: string
  readonly workload: TestedWorkload
  /** The worst first. */
  readonly evidence: readonly [FindingEvidence, ...FindingEvidence[]]
  readonly fix?: Fix | undefined
}

export interface Report {
  readonly phase: 'experiments' | 'fixes' | 'done'
  readonly visit: VisitTarget
  /** The run up to the instant before each fault. */
  readonly start: RunHistory
  readonly workloads: readonly TestedWorkload[]
  readonly workerCount: number
  readonly untested: readonly Untested[]
  readonly stores: readonly DataStore[]
  readonly rows: readonly ReportRow[]
  /** The worst first. */
  readonly weakSpots: readonly WeakSpot[]
  /** The weak spots with all fixes in place. Undefined unless that was measured. */
  readonly remaining?: readonly WeakSpot[] | undefined
  /** What else was left out, in sentences for the report's first lines. */
  readonly omissions: readonly string[]
  readonly notes: readonly string[]
}

export const placementsOf = (row: ReportRow): readonly ReportRow[] =>
  row.milder ? [row, row.milder] : [row]

export const nameOf = (id: WorkloadId): string => id.slice(id.lastIndexOf('/') + 1)

/** Returns a workload's name, with its namespace and kind if another has the same name. */
export function labelOf({ id, name }: TestedWorkload, all: readonly TestedWorkload[]): string {
  return all.some((other) => other.name === name && other.id !== id) ? id : name
}

/** Whether `--only` names an experiment by its kind, its id, or a beginning of that id. */
export const isNamed = ({ id }: Experiment, only: readonly string[]): boolean =>
  only.some((part) => `${id}/`.startsWith(`${part}/`))
