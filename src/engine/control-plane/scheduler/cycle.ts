import { hash32, type Random } from '../../sim/random'
import { SchedulingAttempt } from './attempt'
import type { ClusterInfo, PodRejection, Rejection, ScoreStep } from './framework'
import type { NodeInfo, PodInfo } from './node-info'
import type { Profile } from './profile'

/**
 * The weighted scores of the feasible nodes. `points` has a row for each plugin and a column for
 * each node.
 */
export interface NodeScores {
  readonly plugins: readonly string[]
  readonly points: readonly (readonly number[])[]
  /** Each node's total score over all plugins. */
  readonly totals: readonly number[]
}

/**
 * The result of one scheduling cycle: the selected node, or the reasons why no node fits. Combines
 * upstream's `ScheduleResult` and `Diagnosis`.
 */
export interface SchedulingDecision {
  /** The name of the selected node. Undefined if no node fits. */
  readonly node: string | undefined
  /** The PreFilter rejection, if a plugin rejected the pod before any node was filtered. */
  readonly podRejection: (PodRejection & { readonly plugin: string }) | undefined
  /** The error of a plugin that aborted the cycle. */
  readonly error?: string
  /** The number of nodes in the cluster during the cycle. */
  readonly nodes: number
  readonly feasible: readonly NodeInfo[]
  readonly rejected: ReadonlyMap<string, Rejection>
  /** The part of `rejected` that Filter plugins rejected, which is cheaper to read. */
  readonly filtered: readonly (readonly [node: string, rejection: Rejection])[]
  /** Whether filtering stopped early, because enough nodes were feasible. */
  readonly isPartial: boolean
  /** The scores of the feasible nodes. Undefined if fewer than two nodes were feasible. */
  readonly scores: NodeScores | undefined
}

/** The node rejections of one cycle. The map of all rejections is built lazily. */
class Rejections {
  readonly filtered: [node: string, rejection: Rejection][] = []
  others: () => Map<string, Rejection> = () => new Map()
  #all: ReadonlyMap<string, Rejection> | undefined

  get all(): ReadonlyMap<string, Rejection> {
    this.#all ??= new Map([...this.others(), ...this.filtered])
    return this.#all
  }
}

class MutableDecision implements SchedulingDecision {
  readonly nodes: number
  node: string | undefined
  error?: string
  podRejection: SchedulingDecision['podRejection']
  feasible: readonly NodeInfo[] = none
  scores: NodeScores | undefined
  isPartial = false
  readonly rejections = new Rejections()

  constructor(nodes: number) {
    this.nodes = nodes
  }

  get rejected(): ReadonlyMap<string, Rejection> {
    return this.rejections.all
  }

  get filtered(): SchedulingDecision['filtered'] {
    return this.rejections.filtered
  }
}

const none: readonly NodeInfo[] = []

/**
 * Filtering never stops early with fewer feasible nodes than this: upstream's
 * `minFeasibleNodesToFind`.
 */
const feasibleMin = 100
const percentMin = 5

/**
 * Returns how many feasible nodes are enough to stop filtering, which is at least 100. The default
 * `percentageOfNodesToScore` is 50, less one point per 125 nodes, but at least 5.
 */
export function numFeasibleNodesToFind(nodes: number, percentage = 0): number {
  if (nodes < feasibleMin) return nodes
  const percent = percentage || Math.max(percentMin, 50 - Math.floor(nodes / 125))
  return Math.max(feasibleMin, Math.floor((nodes * percent) / 100))
}

/**
 * Filters and scores nodes for one pod at a time: the scheduler's `schedulePod`. Runs synchronously
 * and leaves the cluster state unchanged.
 */
export class SchedulingCycle {
  readonly profile: Profile
  readonly #streamOf: (workload: string) => Random
  /**
   * The index at which the next search starts, so that all nodes are considered over time:
   * upstream's `nextStartNodeIndex`.
   */
  #nextStartNodeIndex = 0

  constructor(profile: Profile, streamOf: (workload: string) => Random) {
    this.profile = profile
    this.#streamOf = streamOf
  }

  /**
   * Returns a pod's random stream. The pods of one workload share a stream, so other workloads
   * don't affect their placement.
   */
  randomFor({ pod }: PodInfo): Random {
    const { namespace, generateName, name } = pod.metadata
    return this.#streamOf(`${namespace}/${generateName ?? name}`)
  }

  decide(pod: PodInfo, cluster: ClusterInfo): SchedulingDecision {
    const decision = new MutableDecision(cluster.nodeList.length)
    if (decision.nodes === 0) return decision
    const attempt = new SchedulingAttempt(this.profile.filters, pod, cluster)
    decision.podRejection = attempt.podRejection
    if (attempt.podRejection) return decision
    const feasible = this.#findFeasibleNodes(attempt, decision)
    if (feasible.length === 0) return decision
    decision.feasible = feasible
    if (feasible.length > 1) decision.scores = this.#scoreNodes(pod, feasible, cluster)
    const chosen = decision.scores ? this.#selectHost(pod, feasible, decision.scores.totals) : 0
    decision.node = feasible[chosen]?.name
    return decision
  }

  #findFeasibleNodes(attempt: SchedulingAttempt, decision: MutableDecision): NodeInfo[] {
    const { rejections } = decision
    const nominated = attempt.nominatedNode()
    if (nominated && attempt.reject(nominated) === undefined) return [nominated]
    const { nodes, others } = attempt.candidates()
    rejections.others = others
    const nodesToFind = numFeasibleNodesToFind(nodes.length, this.profile.percentageOfNodesToScore)
    const feasible: NodeInfo[] = []
    let index = nodes.length > 0 ? this.#nextStartNodeIndex % nodes.length : 0
    let evaluated = 0
    for (; evaluated < nodes.length && feasible.length < nodesToFind; evaluated++) {
      const node = nodes[index] as NodeInfo
      index = index + 1 === nodes.length ? 0 : index + 1
      const rejection = attempt.reject(node)
      if (rejection?.isError) {
        decision.error = `running "${rejection.plugin}" filter plugin: ${rejection.reasons[0]}`
        return []
      }
      if (rejection) rejections.filtered.push([node.name, rejection])
      else feasible.push(node)
    }
    this.#nextStartNodeIndex = index
    decision.isPartial = evaluated < nodes.length
    return feasible
  }

  #scoreNodes(pod: PodInfo, feasible: readonly NodeInfo[], cluster: ClusterInfo): NodeScores {
    const names: string[] = []
    const points: number[][] = []
    const totals = new Array<number>(feasible.length).fill(0)
    for (const plugin of this.profile.scorers) {
      const step = plugin.scoreStep?.(pod, cluster, feasible)
      if (!step) continue
      names.push(plugin.name)
      const row = runScoreStep(step, feasible, plugin.weight ?? 1)
      points.push(row)
      for (let index = 0; index < row.length; index++)
        (totals[index] as number) += row[index] as number
    }
    return { plugins: names, points, totals }
  }

  /**
   * The scheduler's `selectHost`: the index of the highest total, and among equals a random one. The draw
   * is combined with the nodes' names, so the order in which nodes registered doesn't affect it.
   */
  #selectHost(pod: PodInfo, nodes: readonly NodeInfo[], totals: readonly number[]): number {
    const draw = this.randomFor(pod).next32()
    let best = 0
    let highest = Number.NEGATIVE_INFINITY
    let bestRank = -1
    for (let node = 0; node < totals.length; node++) {
      const total = totals[node] as number
      if (total < highest) continue
      const rank = rankOf((nodes[node] as NodeInfo).name, draw)
      if (total === highest && rank <= bestRank) continue
      best = node
      highest = total
      bestRank = rank
    }
    return best
  }
}

/**
 * Hashes a node name with a random draw, to break ties. The result is uniform in 0 … 2³²−1, even
 * for names that differ only in their last character.
 */
function rankOf(name: string, draw: number): number {
  const hash = hash32(name, draw)
  const mixed = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  return Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35) >>> 0
}

/** Scores the nodes with one plugin, and returns the normalized and weighted scores. */
function runScoreStep(step: ScoreStep, nodes: readonly NodeInfo[], weight: number): number[] {
  const { score } = step
  const points = new Array<number>(nodes.length)
  for (let index = 0; index < nodes.length; index++) points[index] = score(nodes[index] as NodeInfo)
  step.normalize?.(points, nodes)
  if (weight === 1) return points
  for (let index = 0; index < points.length; index++)
    points[index] = (points[index] as number) * weight
  return points
}
