// The plugin interfaces: a reduced form of kube-scheduler's scheduling framework.

import type { Node, Pod } from '../../api/generated/core-v1'
import type { SchedulerListers, StorageChange } from './listers'
import type { NodeInfo, PodInfo } from './node-info'
import type { Nominations } from './nominations'
import type { PodQuery, PodTally } from './pod-tally'
import type { TermIndex } from './term-index'

/**
 * A filter plugin's rejection of one node. `unresolvable` means that preemption cannot help:
 * upstream's `UnschedulableAndUnresolvable`. The failure message counts each reason separately.
 */
export interface Rejection {
  readonly plugin: string
  readonly reasons: readonly string[]
  readonly unresolvable: boolean
  /** Whether the plugin failed, which aborts the cycle: upstream's `Error` status. */
  readonly isError?: boolean
}

/** A change in the cluster that may make a rejected pod schedulable. */
export type ClusterChange =
  | {
      readonly type: 'NodeAdd' | 'NodeAllocatable' | 'NodeLabel' | 'NodeTaint' | 'NodeUnschedulable'
      readonly node: Node
    }
  | {
      readonly type:
        | 'AssignedPodAdd'
        | 'AssignedPodLabels'
        | 'AssignedPodScaleDown'
        | 'AssignedPodDelete'
      readonly pod: Pod
    }
  | StorageChange
  | { readonly type: 'Devices' }

export type ClusterEvent = ClusterChange['type']

/**
 * The cluster state that plugins can read. Unlike upstream's per-cycle `Snapshot`, this is the live
 * scheduler cache, which is updated incrementally.
 */
export interface ClusterInfo {
  readonly nodes: ReadonlyMap<string, NodeInfo>
  /** The nodes in the order in which they are filtered: round-robin across zones. */
  readonly nodeList: readonly NodeInfo[]
  /**
   * Returns the number of distinct values of a label among the nodes. A missing label counts as the
   * empty value.
   */
  countLabelValues(label: string): number
  /** Returns the number of nodes that have an image. */
  nodesWithImage(name: string): number
  /** Returns the per-node counts of the placed pods that match a query. */
  tally(query: PodQuery): PodTally
  /** The required anti-affinity terms of placed pods. */
  readonly antiAffinity: TermIndex
  /** The terms of placed pods that raise or lower nodes' scores for other pods. */
  readonly preferences: TermIndex
  /** The nominated nodes of pods that are waiting for their preemption victims to terminate. */
  readonly nominations: Nominations
  readonly listers: SchedulerListers
  /** Undefined until a pod needs devices. */
  readonly devices: DeviceScheduler | undefined
}

/**
 * A plugin's filter for one pod: upstream's `Filter`, bound to the state that `PreFilter` computed.
 */
export interface FilterStep {
  /**
   * The names of the only nodes that can match: upstream's `PreFilterResult.NodeNames`. Undefined
   * means all nodes.
   */
  readonly only?: ReadonlySet<string>
  /** Returns the rejection of a node, or undefined if the node passes. Called without `this`. */
  readonly reject: (node: NodeInfo) => Rejection | undefined
  /**
   * Updates the filter's state as if `other` were added to (`sign` 1) or removed from (−1) the
   * node: upstream's `AddPod` and `RemovePod` extensions.
   */
  addOrRemovePod?(other: PodInfo, node: NodeInfo, sign: 1 | -1): void
}

/** A PreFilter rejection: the pod cannot be scheduled on any node. */
export interface PodRejection {
  readonly reason: string
}

/**
 * A plugin's scoring for one pod: upstream's `Score`, bound to the state that `PreScore` computed.
 */
export interface ScoreStep {
  /**
   * Returns a node's score as an integer, which must be from 0 to 100 unless the step has
   * `normalize`. Called without `this`.
   */
  readonly score: (node: NodeInfo) => number
  /**
   * Scales the scores to 0–100 in place: upstream's `NormalizeScore`. `nodes` is in the same order
   * as the scores.
   */
  normalize?(scores: number[], nodes: readonly NodeInfo[]): void
}

/**
 * A scheduler plugin. `filterStep` (PreFilter) and `scoreStep` (PreScore) run once per scheduling
 * cycle and must have no side effects. Either returns undefined to skip the plugin for that pod,
 * which must be cheap.
 */
export interface SchedulerPlugin {
  readonly name: string
  filterStep?(pod: PodInfo, cluster: ClusterInfo): FilterStep | PodRejection | undefined
  scoreStep?(
    pod: PodInfo,
    cluster: ClusterInfo,
    feasible: readonly NodeInfo[],
  ): ScoreStep | undefined
  readonly weight?: number
  /** The type of a configured `scoringStrategy`, for reports. */
  readonly strategy?: string
  /**
   * The events after which a pod that this plugin rejected is retried: upstream's
   * `EventsToRegister`.
   */
  readonly events: readonly ClusterEvent[]
  /**
   * Returns false if a change of a type in `events` cannot make the pod schedulable: upstream's
   * `QueueingHintFn`. Without this method, every such change requeues the pod.
   */
  queueingHint?(waiting: PodInfo, change: ClusterChange, cluster: ClusterInfo): boolean
}

/** The extension points of the DynamicResources plugin, whose code loads lazily. */
export interface DeviceScheduler {
  filterStep(pod: Pod): FilterStep | PodRejection
  scoreStep(pod: Pod): ScoreStep
  /** Returns the plugin's part of the failure message. */
  postFilter(pod: Pod, filtered: readonly (readonly [node: string, rejection: Rejection])[]): string
}

export const scoreMax = 100

/** Scales scores in place so that the highest is 100, like upstream's `DefaultNormalizeScore`. */
export function normalizeScores(scores: number[]): void {
  let highest = 0
  for (const score of scores) if (score > highest) highest = score
  if (highest === 0) return
  for (let index = 0; index < scores.length; index++) {
    scores[index] = Math.floor(((scores[index] as number) * scoreMax) / highest)
  }
}

/**
 * Scales and reverses scores in place: the highest score becomes 0, and a score of 0 becomes 100.
 */
export function normalizeScoresReversed(scores: number[]): void {
  normalizeScores(scores)
  for (let index = 0; index < scores.length; index++)
    scores[index] = scoreMax - (scores[index] as number)
}
