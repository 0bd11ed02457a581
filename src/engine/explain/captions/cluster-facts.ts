import type { Deadline } from '../../api/deadline'
import type { PodStats } from '../../api/kubelet-stats'
import type { KubeObject } from '../../api/object'
import type { DetachWait } from '../../api/storage/attachments'
import type { TrafficResponse } from '../../lab/commands/commands'
import type { Diagnosis } from '../../lab/diagnosis/diagnosis'
import type { Outage, Phase } from '../../lab/inspections/history'
import type { QuorumFacts } from '../../lab/quorum'
import type { MachineRole, Power } from '../../lab/state'
import type { Micros } from '../../sim/time'

export interface CaptionMachine {
  readonly role: MachineRole
  readonly power: Power
  /** When the machine's power last changed. */
  readonly since: Micros
  /** Undefined if the machine is in no zone. */
  readonly zone?: string | undefined
}

/** A finished request of a traffic stream, or a finished page load in the user's simulated browser. */
export interface Visit {
  /** Its position among the visits of all streams, in the order in which they began. */
  readonly number: number
  readonly startedAt: Micros
  readonly endedAt: Micros
  readonly responses?: readonly TrafficResponse[]
  /** The first of its responses that failed. Undefined if it succeeded. */
  readonly failure: TrafficResponse | undefined
  /** True for a page load in the user's simulated browser. */
  readonly isLoad?: true
}

/** The physical state of a cluster at the instant of a step. Reading it never affects the run. */
export interface ClusterFacts {
  readonly epochMs: number
  readonly masterCount: number
  readonly hasUntaintedMasters: boolean
  /** The name of the CSI driver that the cluster came with. Undefined if it has none. */
  readonly storageDriver?: string | undefined
  /** Returns the stored objects. */
  objects(): readonly KubeObject[]
  /** Returns the number of workers, and the number of all machines that register a Node. */
  countMachines(): { readonly workers: number; readonly nodes: number }
  /** Undefined if there is no such machine. */
  machine(id: string): CaptionMachine | undefined
  machinesOf(...roles: readonly MachineRole[]): readonly string[]
  /** Returns etcd's members and their links, for `quorumOf`. */
  etcd(): QuorumFacts
  /** Without `onlyId`, it reads every pod. Call it after a command or from `observeAt`, and not during a write. */
  diagnose(onlyId?: string): Diagnosis
  /** Returns the periods that followed the user's actions, such as `waiting for worker-2`, for the timeline. */
  phases(): readonly Phase[]
  outages(): readonly Outage[]
  /** Returns the usage of the running pods, by `namespace/name`. */
  podUsage(): ReadonlyMap<string, PodStats>
  /** Calls `observe` at exactly `time`. A narrator's timers run later, so they can't read facts. */
  observeAt(time: Micros, observe: () => void): void
  isRunning(machine: string, process: string): boolean
  /** Whether a scheduler runs, and holds its leader Lease if it needs one. */
  hasActiveScheduler(): boolean
  /** The evictions that the active taint eviction controller has scheduled. */
  evictions(): Iterable<Deadline>
  /** The active attach/detach controller's waits that end in a forced detach. */
  detachWaits(): readonly DetachWait[]
  /** The next resize by an autoscaler (`namespace/name`). Undefined if it plans none. */
  rescaleForecast(autoscaler: string): { readonly at: Micros } | undefined
}
