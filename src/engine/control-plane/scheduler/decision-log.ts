import type { Micros } from '../../sim/time'
import type { SchedulingDecision } from './cycle'
import type { NodeInfo, PodInfo } from './node-info'
import type { Victims } from './preemption'
import type { Profile } from './profile'

/** The most decisions that the log retains. `nodesMax` limits the nodes that each report lists. */
const decisionsMax = 200
const nodesMax = 100

export interface RejectedNode {
  readonly node: string
  readonly plugin: string
  readonly reasons: readonly string[]
}

export interface ScoredNode {
  readonly node: string
  readonly total: number
  /** The node's weighted score from each plugin. */
  readonly points: { readonly [plugin: string]: number }
}

/**
 * A scheduling decision for display: the nodes that were filtered out, the scores of the feasible
 * nodes, and the selected node.
 */
export interface DecisionReport {
  readonly pod: string
  readonly uid: string
  /** The virtual time of the decision, in microseconds. */
  readonly at: Micros
  readonly node: string | undefined
  /** The message of the FailedScheduling Event. Undefined if a node was selected. */
  readonly message: string | undefined
  /**
   * The number of nodes in the cluster. `evaluated` is how many were checked before enough feasible
   * nodes were found.
   */
  readonly nodes: number
  readonly evaluated: number
  /** The number of nodes that each plugin rejected, in plugin order. */
  readonly rejectedBy: { readonly [plugin: string]: number }
  /** The rejected nodes with their reasons, at most 100. */
  readonly rejected: readonly RejectedNode[]
  readonly feasible: number
  /**
   * The feasible nodes, highest score first, at most 100. If only one node was feasible, it was not
   * scored and has no points.
   */
  readonly scores: readonly ScoredNode[]
  readonly scoringStrategy: string | undefined
  readonly preemption: { readonly node: string; readonly victims: readonly string[] } | undefined
}

interface Entry {
  readonly pod: PodInfo
  readonly profile: Profile
  readonly at: Micros
  readonly decision: SchedulingDecision
  readonly message: string | undefined
  readonly victims: Victims | undefined
}

/** Retains the last decision for each recently processed pod. Reports are built on demand. */
export class DecisionLog {
  readonly #entries = new Map<string, Entry>()

  /** `nominated` is the node that the pod has been given, or still waits for. */
  add(entry: Entry, nominated = entry.decision.node): void {
    const { uid } = entry.pod
    // The attempts after a preemption find its victims terminating or gone, and choose no new ones.
    const earlier = this.#entries.get(uid)?.victims
    const victims = entry.victims ?? (earlier?.node === nominated ? earlier : undefined)
    this.#entries.delete(uid)
    if (this.#entries.size >= decisionsMax) {
      this.#entries.delete(this.#entries.keys().next().value ?? '')
    }
    this.#entries.set(uid, victims ? { ...entry, victims } : entry)
  }

  delete(uid: string): void {
    this.#entries.delete(uid)
  }

  /**
   * Reports the last decision for the pod with this `namespace/name` key. Undefined if the log has
   * none.
   */
  report(key: string): DecisionReport | undefined {
    let found: Entry | undefined
    for (const entry of this.#entries.values()) {
      const { namespace, name } = entry.pod.pod.metadata
      if (`${namespace}/${name}` === key) found = entry
    }
    return found && buildReport(found)
  }

  /** Returns a report for each retained scheduling decision, oldest first. */
  reports(): DecisionReport[] {
    return [...this.#entries.values()].map(buildReport)
  }
}

function buildReport(entry: Entry): DecisionReport {
  const { pod, profile, at, decision, message, victims } = entry
  const { podRejection, rejected, feasible } = decision
  const counts = new Map<string, number>()
  if (podRejection) counts.set(podRejection.plugin, decision.nodes)
  for (const { plugin } of rejected.values()) counts.set(plugin, (counts.get(plugin) ?? 0) + 1)
  const inOrder = profile.filters.flatMap(({ name: plugin }) => {
    const count = counts.get(plugin)
    return count === undefined ? [] : [[plugin, count] as const]
  })
  const { namespace, name } = pod.pod.metadata
  return {
    pod: `${namespace}/${name}`,
    uid: pod.uid,
    at,
    node: decision.node,
    message,
    nodes: decision.nodes,
    evaluated: feasible.length + rejected.size,
    rejectedBy: Object.fromEntries(inOrder),
    rejected: rejectedNodes(decision),
    feasible: feasible.length,
    scores: scoredNodes(decision),
    scoringStrategy: profile.scorers.find(({ strategy }) => strategy)?.strategy,
    preemption: victims && {
      node: victims.node,
      victims: victims.pods.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
    },
  }
}

function rejectedNodes({ rejected }: SchedulingDecision): RejectedNode[] {
  const nodes: RejectedNode[] = []
  for (const [node, { plugin, reasons }] of rejected) {
    if (nodes.length === nodesMax) break
    nodes.push({ node, plugin, reasons })
  }
  return nodes
}

/** Returns the weighted scores of a decision's feasible nodes: the chosen one, then by total. */
export function scoredNodes({ node: chosen, feasible, scores }: SchedulingDecision): ScoredNode[] {
  const scored = feasible.map((node: NodeInfo, index): ScoredNode => {
    const points: { [plugin: string]: number } = {}
    let total = 0
    for (const [row, plugin] of (scores?.plugins ?? []).entries()) {
      const value = scores?.points[row]?.[index] ?? 0
      points[plugin] = value
      total += value
    }
    return { node: node.name, total, points }
  })
  const rank = ({ node, total }: ScoredNode) => total + Number(node === chosen)
  return scored.sort((a, b) => rank(b) - rank(a)).slice(0, nodesMax)
}
